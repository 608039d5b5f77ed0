# Asks the Java of the running server which heap these options give it. Read-only. That Java loads no data, and ends at once.

. ../../member/shell/host.sh
. ../../member/shell/as-server.sh

: "${heap_options?}" # The options that choose the size of the heap and the garbage collector, separated by blanks.

alive || fail 'it does not run'
find_account || fail "can't act as the account of the server"
java=$(readlink "/proc/$pid/exe")
case $java in */java) ;; *) java=java ;; esac
# shellcheck disable=SC2016,SC2086 # The inner shell expands it. Each option becomes one argument.
as_server 'unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS; exec "$@"' "$java" -XX:+UnlockExperimentalVMOptions \
  $heap_options -Xms8m -XX:-UsePerfData -XX:+PrintFlagsFinal -version 2>/dev/null </dev/null |
  awk '$2 == "MaxHeapSize" || $2 == "UseG1GC" || $2 == "G1HeapRegionSize" { print $2 "=" $4 }'
