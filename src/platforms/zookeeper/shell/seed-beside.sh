# The action `seed-beside`: starts a second server on the host of a running member, so that it copies the
# data before the member is rebuilt. It has the Java, the options and the account of the member's process,
# but its own ports and folders. No file of the member changes.
# Standard input: see `read_new_files`. Its zoo.cfg lacks the ports, because this script finds free ones.

. ./service.sh
. ./data.sh

: "${needs_client_port?}" # yes for ZooKeeper 3.4, which does not start without one.
: "${enter_folder?}"      # The text of second-server-folders.sh.
: "${supervisor?}"        # The text of second-server-supervisor.sh.

main_class=org.apache.zookeeper.server.quorum.QuorumPeerMain

# Java options that only the member gets: they open a port, write one of its files, or take all memory at
# the start.
member_options='^-(javaagent|agent|Xrunjdwp|Xlog|Xms'
member_options="$member_options|XX:([+]AlwaysPreTouch|Initial(HeapSize|RAM)|OnOutOfMemoryError"
member_options="$member_options|[+]HeapDump|StartFlight)"
member_options="$member_options|D(com.sun.management|log4j|logback"
member_options="$member_options|zookeeper.(admin|audit|client|secureClient)))"

# In memory, data need about three times the size of their snapshot. Kernels before 3.14 do not report the
# available memory, and pass this check. The limit of a container is not read either: if memory runs out,
# the supervisor has made sure that the kernel ends the second server first.
require_memory() {
  size=$(find "$data/version-2/" -name 'snapshot.*' -exec stat -c %s {} + 2>/dev/null | sort -n | tail -n 1)
  needed=$((${size:-0} * 3 / 1048576 + 128))
  free=$(awk '/^MemAvailable:/ { printf "%d", $2 / 1024 }' /proc/meminfo)
  [ "${free:-$needed}" -ge "$needed" ] ||
    fail no-second "it needs $needed MiB of memory, and $free MiB are available"
}

# Raises `port` to the next port that no socket in the member's network uses.
next_free_port() {
  port=$((port + 1))
  if cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null | grep -q "$(printf ':%04X ' "$port")"; then
    next_free_port
  fi
}

print_zoo_cfg() {
  decode "$zoo_cfg"
  port=$((20000 + $$ % 10000))
  next_free_port
  own_quorum_port=$port
  next_free_port
  printf 'server.%s=127.0.0.1:%s:%s:observer\n' "$(decode "$myid")" "$own_quorum_port" "$port"
  # Without a client port, the copy is as well protected as the data of the member.
  if [ "$needs_client_port" = yes ]; then
    next_free_port
    printf 'clientPort=%s\nclientPortAddress=127.0.0.1\n' "$port"
  fi
}

# ZooKeeper before 3.8 logs with log4j. The second server prints only warnings and errors.
print_log4j() {
  printf '%s\n' \
    'log4j.rootLogger=WARN, out' \
    'log4j.appender.out=org.apache.log4j.ConsoleAppender' \
    'log4j.appender.out.layout=org.apache.log4j.SimpleLayout'
}

# The same for ZooKeeper 3.8 and later.
print_logback() {
  printf %s \
    '<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender">' \
    '<encoder><pattern>%level - %msg%n</pattern></encoder></appender>' \
    '<root level="WARN"><appender-ref ref="out"/></root></configuration>'
  echo
}

# Prints one value on each line: the working folder, the umask, the path of Java, and its arguments.
print_command() {
  printf '%s\n' "$(readlink "/proc/$pid/cwd")" "$(awk '/^Umask:/ { print $2 }' "/proc/$pid/status")"
  # After an update of the Java package, the link to the running program ends with " (deleted)".
  printf '%s\n' "${java% (deleted)}" "$second_option"
  printf '%s\n' "$java_arguments" | grep -vE "$member_options"
}

# Prints those variables of the member's process that a server needs, without `member_options`.
print_environment() {
  tr '\0' '\n' <"/proc/$pid/environ" | awk -v excluded="$member_options" '
    /^(CLASSPATH|LD_LIBRARY_PATH|KRB5[A-Z_]*|LANG)=/
    /^(JAVA_TOOL_OPTIONS|_JAVA_OPTIONS|JDK_JAVA_OPTIONS)=/ {
      text = substr($0, 1, index($0, "=")); $0 = substr($0, length(text) + 1)
      for (i = 1; i <= NF; i++) if ($i !~ excluded) text = text " " $i
      print text
    }'
}

# as_file NAME: prints a command that writes the standard input of this function to the file NAME.
as_file() {
  printf 'printf %%s %s | base64 -d >%s || exit\n' "'$(encode)'" "$1"
}

# Prints the script that writes the files of the second server, and starts its supervisor.
print_setup() {
  printf %s "$enter_folder"
  decode "$myid" | as_file myid
  print_zoo_cfg | as_file zoo.cfg
  print_log4j | as_file log4j.properties
  print_logback | as_file logback.xml
  print_command | as_file command
  print_environment | as_file environment
  printf %s "$supervisor" | as_file run.sh
  decode "$stamp" | as_file succession.stamp
  # The second setsid leads a process group, so it starts its command in the background. Unlike `&`, that makes
  # the server ignore no signal. The image of a container can lack setsid.
  # shellcheck disable=SC2016 # The shell of the member's account expands it.
  printf '%s\n' 'exec >server.log 2>&1' \
    'if command -v setsid >/dev/null; then setsid setsid sh "$home/run.sh" </dev/null; else sh "$home/run.sh" & fi'
}

# Runs the script on the standard input with the account of the member, and in its container. Root must not
# write into the data folder here: that account could put a link there, and so make root overwrite any file.
run_as_member() (
  if [ -n "$container_name" ]; then
    "$container_program" exec -i -u "$(stat -c %u:%g "/proc/$pid")" "$container_name" sh
    exit
  fi
  set -- "$(stat -c %U "/proc/$pid")"
  enter_login
  if [ "$(id -un)" = "$1" ]; then
    sh
  elif command -v runuser >/dev/null; then
    runuser -u "$1" -- sh
  else
    su -s /bin/sh "$1"
  fi
)

read_new_files
alive || fail no-second 'the member has ended'
member_pid=$pid

# The second server of an earlier attempt continues if it is copying. Otherwise a new one starts.
if second_alive && [ "$(second_stamp)" = "$(decode "$stamp")" ] && is_copying "$second_pid"; then
  exit 0
fi
end_second ''
remove_second

require_memory
java=$(readlink "/proc/$pid/exe") ||
  fail no-second "$(id -un) can't read the process of the member: set ssh.sudo"
java_arguments=$(tr '\0' '\n' <"/proc/$pid/cmdline" | sed -e 1d -e "/^$main_class\$/q")
case $java_arguments in
  *"$main_class") ;;
  *) fail no-second 'the member runs inside another program' ;;
esac
text=$(print_setup | run_as_member 2>&1 9<&-) || fail no-second "$text"

tries=0
until second_alive; do
  # shellcheck disable=SC2094 # `log_end` only prints the name of the file.
  [ "$tries" -lt 100 ] || fail no-second "$(log_end "$second/server.log" <"$second/server.log")"
  tries=$((tries + 1))
  sleep 0.1
done

# A command such as `pgrep -f QuorumPeerMain` can now find the wrong process, and the run would misread the
# state of the member.
if ! (alive && [ "$pid" = "$member_pid" ]) >/dev/null; then
  end_second ''
  remove_second
  fail no-second \
    'commands.running of the cluster file must find only the member, and finds the second server too'
fi
say did "started a second server in $second, process $second_pid"
