# Functions that run a command of the operator, or start a server, as a plain `ssh HOST sudo sh -c COMMAND` would.
# Nothing that a script has set reaches such a command. Call them in a subshell, and never with `&`: the shell
# makes a background command ignore SIGINT and SIGQUIT, and all programs below it inherit that.
#
# Our scripts need `LC_ALL=C` and `no_proxy=*`, but a package manager or a server must get neither. `ssh` itself runs in
# the operator's locale, because `SendEnv` would carry another one to the host. So `sudo` can refuse in another
# language, and Succession then shows its message without an explanation.

# Gives this shell the variables, the umask and the working folder that remote/shell/leave-login.sh has recorded.
# It can overwrite any variable of the script, so keep what you need afterwards in the arguments.
enter_login() {
  # The lock of lock.sh must end with the script, also if the command leaves a daemon.
  exec 9<&-
  set +u
  [ -n "$succession_login" ] || return 0
  set -- "$succession_login"
  # With `command`, a variable that is read-only does not end the shell.
  command eval "$1" 2>/dev/null
  cd "$PWD" 2>/dev/null || :
  # A word in the value of a variable can look like a name. To unset that too does no harm.
  set -f
  for succession_word in $(export -p); do
    case ${succession_word%%=*} in
      '' | [0-9]* | *[!A-Za-z0-9_]*) ;;
      *) command unset "${succession_word%%=*}" 2>/dev/null ;;
    esac
  done
  set +f
  command eval "$1" 2>/dev/null
  return 0
}

# become_command TEXT: replaces this shell by one that runs TEXT. TEXT can contain secrets, and all accounts can
# read the arguments of a process. So it travels in the environment.
become_command() {
  enter_login
  export succession_command="$1"
  exec sh -c 'eval "unset succession_command; $succession_command"'
}
