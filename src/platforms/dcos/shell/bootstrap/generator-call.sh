# Calls the generator, and keeps the bootstrap CA running.
#
# At every call, also with --version, the generator of DC/OS 2.x kills the bootstrap CA. If the call succeeds
# and genconf/ca exists, it starts a new CA as its background child (dcos_generate_config.sh.in in dcos/dcos).
# A new master gets the certificate of its Exhibitor from this CA.

# call_generator FILE ARGUMENT...: runs the generator in the current folder, and returns its status.
call_generator() {
  # With this variable, the generator would return at once and go on in the background.
  unset DCOS_INSTALLER_DAEMONIZE
  export HOME="${HOME:-/root}"
  if [ ! -d genconf/ca ]; then
    bash "$@" </dev/null
    return
  fi
  in_own_scope call bash "$@"
  generator_status=$?
  # A generator that fails, for example on an invalid config.yaml, has killed the CA and starts no new one.
  [ "$generator_status" -eq 0 ] || in_own_scope repair bash "$1" --version >/dev/null 2>&1
  return "$generator_status"
}

# in_own_scope NAME COMMAND...: runs the command in a systemd scope, which lasts as long as any child of the
# command. In the control group of this script, the CA would end with our unit or with the SSH session.
in_own_scope() {
  scope=bootstrap-ca-$1-$(date +%s)-$$.scope
  shift
  # Where systemd refuses a scope, the generator must still run. A later check finds a CA that has ended.
  if systemd-run --quiet --scope true >/dev/null 2>&1 </dev/null; then
    set -- systemd-run --quiet --scope --unit="$scope" --description='DC/OS generator and bootstrap CA' "$@"
  fi
  # An operator who stops our unit wants to stop a generator that hangs.
  trap 'systemctl stop --no-block "$scope"; exit 143' TERM
  setsid "$@" </dev/null &
  wait "$!"
  scope_status=$?
  trap - TERM
  return "$scope_status"
}
