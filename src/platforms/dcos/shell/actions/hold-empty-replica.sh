# Lets the Mesos master of this host wait for a quorum of the others, unless they run already. Safe to repeat.
# Both files end with the next boot, and the drop-in does nothing without the script.

. ../lib/master.sh
. ../lib/mesos-quorum.sh
: "${list?}"         # The server list, as `1:10.0.0.1,2:10.0.0.2`. Empty: the one that the master has on disk.
: "${await_voters?}" # The text of await-voters.sh.

script=/run/succession-await-voters
drop_ins=/run/systemd/system/dcos-mesos-master.service.d

write_files() {
  umask 022
  mkdir -p "$drop_ins" &&
    printf '[Service]\nExecStartPre=/bin/sh -c "[ ! -e %s ] || exec /bin/sh %s %s"\n' "$script" "$script" "$list" \
      >"$drop_ins/succession.conf" &&
    printf %s "$await_voters" >"$script.new" && mv "$script.new" "$script" && systemctl daemon-reload
}

rm -f "$script" "$script.since"
[ -n "$list" ] || list=$(list_on_disk)
case $list in '' | *[!0-9.:,]*) fail "it has the server list '$list'" ;; esac
[ "$(unit_property SubState dcos-mesos-master.service)" != running ] || exit 0
! has_mesos_quorum "$list" || exit 0
output=$(write_files 2>&1) || fail "can't write $drop_ins" "$output"
say did "its empty Mesos master will start after a quorum of the others, by $drop_ins/succession.conf"
