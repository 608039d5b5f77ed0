# Decides whether a script in /etc/init.d runs after a reboot. Debian has update-rc.d, Red Hat has chkconfig.
# A script that was only copied to the host has no links in the run levels. update-rc.d can't switch such a script.

# has_links NAME
# openSUSE and Red Hat have these folders below /etc/init.d and /etc/rc.d.
has_links() {
  for link in /etc/rc?.d/[SK][0-9][0-9]"$1" /etc/*.d/rc?.d/[SK][0-9][0-9]"$1"; do
    [ ! -e "$link" ] || return 0
  done
  return 1
}

# enable_script NAME
enable_script() {
  if command -v update-rc.d >/dev/null; then
    { has_links "$1" || update-rc.d "$1" defaults; } && update-rc.d "$1" enable
  else
    { has_links "$1" || chkconfig --add "$1"; } && chkconfig "$1" on
  fi
}

# disable_script NAME
disable_script() {
  has_links "$1" || return 0
  if command -v update-rc.d >/dev/null; then update-rc.d "$1" disable; else chkconfig "$1" off; fi
}
