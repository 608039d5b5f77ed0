# Decides whether a script in /etc/init.d runs after a reboot. Debian has update-rc.d, Red Hat has chkconfig.

# enable_script NAME
enable_script() {
  if command -v update-rc.d >/dev/null; then update-rc.d "$1" enable; else chkconfig "$1" on; fi
}

# disable_script NAME
disable_script() {
  if command -v update-rc.d >/dev/null; then update-rc.d "$1" disable; else chkconfig "$1" off; fi
}
