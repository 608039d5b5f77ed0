# Lets Java check the files of a server. The caller sets `pid`, which is empty for a stopped server. For the standard
# input, see run-java.sh.

. ../../../member/shell/as-server.sh
: "${run_java?}" # The text of run-java.sh.

# shellcheck disable=SC2154 # The caller sets it.
if [ -n "$pid" ]; then
  find_account || fail "can't act as the account of the server"
  java=$(readlink "/proc/$pid/exe")
  case $java in */java) ;; *) java=java ;; esac
  as_server "$run_java" "$java"
else
  # No process tells the server's Java and account. The second Java is that of DC/OS.
  java=$(command -v java || command -v /opt/mesosphere/bin/java) || fail 'no java is in the PATH'
  sh -c "$run_java" sh "$java"
fi
