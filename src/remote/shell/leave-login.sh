# The start of each shell that a transport opens: records the state of the login, and then sets what the scripts of
# Succession need. `enter_login` in servers/host/shell/login.sh returns to the recorded state.
#
# Keep each statement on one line, and use no single quotes: see receive-command.sh.

# shellcheck disable=SC2034 # login.sh and detached-start.sh read it.
succession_login=$(printf "umask "; umask; export -p)
# /etc/environment can name a proxy, but the hosts must reach each other without it.
no_proxy="*"
# Scripts read the messages of programs.
LC_ALL=C
export no_proxy LC_ALL
