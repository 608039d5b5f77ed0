# Starts a detached action, unless an earlier call has started it. Standard input has two lines of base64: the
# script of the action, and the input of that script.

. ./detached-unit.sh
: "${runner?}" # The text of detached-run.sh with its input, in base64.

# put FILE BASE64: writes a file of the action. Because of the rename, the unit never reads half a file.
put() {
  text=$({ printf %s "$2" | base64 -d >"$folder/$1.$$" && mv -f "$folder/$1.$$" "$folder/$1"; } 2>&1) ||
    fail "$text"
}

# start_unit OPTION...
start_unit() {
  systemd-run --unit="$unit" --remain-after-exit "$@" /bin/sh "$folder/run" 2>&1 </dev/null
}

{ read -r script && read -r input; } || fail 'the script was not received completely'
if ! [ -e "$folder/begun" ] && ! unit_runs; then
  # shellcheck disable=SC2174 # The umask gives the parent folders the same mode.
  text=$(mkdir -p -m 0700 "$folder" 2>&1) || fail "$text"
  put script "$script"
  put input "$input"
  put login "$(printf %s "${succession_login-}" | base64)"
  put run "$runner"
  text=$(chmod 0700 "$folder/run" "$folder/script" 2>&1 && sync) || fail "$text"
  # The unit of an earlier attempt that never began would keep the name.
  systemctl reset-failed "$unit.service" >/dev/null 2>&1
  # Without the property, each program of the unit ignores SIGPIPE. The systemd-run of CentOS 7 can refuse it.
  text=$(start_unit --property=IgnoreSIGPIPE=no) || text=$(start_unit)
  started=$?
  # Waits up to 5 s for `begun`. Before systemd 220, systemd-run does not wait for the start. And when two
  # calls start the action at the same time, systemd-run fails for one of them although the action runs.
  tries=0
  while ! [ -e "$folder/begun" ] && [ "$tries" -lt 25 ]; do
    sleep 0.2
    tries=$((tries + 1))
  done
  [ -e "$folder/begun" ] || [ "$started" -eq 0 ] || fail "systemd-run: $text"
fi
