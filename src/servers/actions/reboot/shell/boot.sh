# Functions that read how a host has booted, and that reboot it.

. ../../../host/shell/login.sh
. ../../../host/shell/output.sh

# The kernel makes a new boot id at each boot. Unlike the time since the boot, it needs no clock to compare.
boot_id() {
  cat /proc/sys/kernel/random/boot_id 2>/dev/null
}

has_systemd() {
  [ -d /run/systemd/system ]
}

# Prints `starting`, `stopping`, or another state of systemd. Prints nothing on a host without systemd.
system_state() {
  ! has_systemd || systemctl is-system-running 2>/dev/null
}

# Prints the path of the program `reboot`. The PATH of other accounts than root can lack its folder.
reboot_program() (
  PATH=$PATH:/usr/sbin:/sbin
  command -v reboot
)

# with_reboot_command PREFIX...: runs the command that reboots this host, after the words of PREFIX.
with_reboot_command() (
  enter_login
  if has_systemd; then "$@" systemctl reboot; else "$@" "$(reboot_program || echo reboot)"; fi
)
