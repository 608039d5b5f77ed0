# Lets the Java of the running server check files. The caller sets `pid`. For the standard input, see run-java.sh.

. ./as-server.sh
: "${run_java?}" # The text of run-java.sh.

find_account || fail "can't act as the account of the server"
# shellcheck disable=SC2154 # The caller sets it.
java=$(readlink "/proc/$pid/exe")
case $java in */java) ;; *) java=java ;; esac
as_server "$run_java" "$java"
