# Functions that read the log of the server, to explain a failure.

. ./host.sh
. ../../host/shell/log-errors.sh

: "${journal_unit?}" # The systemd unit of the server. Empty if `commands.start` names none.

# The checks of a gate alone make the server log about 2000 lines in 2 minutes.
max_log_lines=20000

# is_other_log PATH: whether the name is that of a log of garbage collections, of requests, or of a client.
is_other_log() {
  case ${1##*/} in gc[-._]* | *[-._]gc[-._]* | *audit* | *trace* | *client*) true ;; *) false ;; esac
}

# Prints the logs that the running server has open, and its standard output, as links in /proc. These also lead into a
# container, and to a deleted file. A file that the present start has not written to is left out.
open_logs() {
  [ -n "${pid-}" ] || return 0
  since=$(($(started_at "$pid") - 2))
  {
    find "/proc/$pid/fd/" -perm -200 \( -lname '*.log' -o -lname '*.out' -o -lname '*.log (deleted)' \)
    printf '%s\n' "/proc/$pid/fd/1" "/proc/$pid/fd/2"
  } | while IFS= read -r link; do
    [ -f "$link" ] && ! is_other_log "$(readlink "$link")" && stat -L -c '%d:%i %Y %n' "$link"
  done | awk -v since="$since" '$2 >= since && !seen[$1]++ { print $3 }'
}

# Prints the files and folders for logs that the unit and the scripts of the server name, and the usual ones.
log_places() {
  printf '%s\n' /var/log/zookeeper /var/log/supervisor "$(dirname "$configuration")/../logs" "$log/../logs"
  {
    [ -z "$journal_unit" ] || systemctl cat "$journal_unit"
    cat "$(dirname "$configuration")/java.env" "$(dirname "$configuration")/zookeeper-env.sh"
  } | sed -nE 's/^[^#]*(LOG_DIR=|zookeeper\.log\.dir=|Standard(Output|Error)=[a-z]+:)"?(\/[^ "$]*).*/\3/p'
}

# closed_logs MINUTES: prints the newest *.log and the newest *.out of a server in those places. A folder can also have the
# logs of Kafka. A file that is 5 minutes older than the other one is from an earlier start.
closed_logs() {
  log_places | while IFS= read -r place; do
    find -H "$place" -maxdepth 1 -type f -mmin "-$1" \( -name '*.log' -o -name '*.out' \) -exec stat -c '%Y %n' {} +
  done | sort -rn | head -n 50 | while read -r changed file; do
    ! is_other_log "$file" || continue
    case ${file##*/} in
      *zookeeper* | zk*) ;;
      *) tail -n 2000 "$file" | grep -qE 'QuorumPeer|QuorumCnxManager|ZooKeeperServer|\[myid' || continue ;;
    esac
    printf '%s %s %s\n' "$changed" "${file##*.}" "$file"
  done | awk 'NR == 1 { newest = $1 } $1 > newest - 300 && !seen[$2]++ { sub(/^[^ ]* [^ ]* /, ""); print }'
}

# recent_log MINUTES: sets `text` to what the server logged in that time, and `log_source` to where that was found.
recent_log() {
  log_source='the journal'
  text=
  if [ -n "$container_name" ] && [ "$container_is_recreated" = no ]; then
    log_source="$container_program logs $container_name"
    text=$(exec 2>&1; "$container_program" logs --since "$1"m --tail "$max_log_lines" "$container_name")
  elif [ -n "$journal_unit" ]; then
    text=$(journalctl -q -u "$journal_unit" --since "-$1min" -n "$max_log_lines" -o cat --no-pager 2>/dev/null)
  fi
  files=$(open_logs 2>/dev/null)
  # If a unit runs zkServer.sh, its journal has only the messages of systemd.
  case $files:$text in
    :*INFO* | :*WARN* | :*ERROR* | :*Exception* | :*Error* | :*Unrecognized*) ;;
    :*) files=$(closed_logs "$1" 2>/dev/null) ;;
  esac
  [ -n "$text" ] || log_source=
  while IFS= read -r file; do
    [ -n "$file" ] || continue
    log_source=${log_source:+$log_source and }$(readlink -f "$file" || echo "$file")
    text=${text:+$text
$next_log
}$(tail -n "$max_log_lines" "$file" 2>/dev/null)
  done <<END
$files
END
}

# Reads a log, and leaves out stack traces, lines that can contain secrets, and the server's remarks on
# connections that read its state.
plain_lines() {
  grep -vxF -e "$next_log" | grep -vE '^([[:space:]]|$)|Picked up [A-Z_]*OPTIONS|[Pp]assword|First digest mismatch' |
    grep -vE 'Len error|session 0x0|ZooKeeperServer not running|Processing [a-z]+ command' | uniq
}

# log_end NAME: reads the log with this name from the standard input, and prints a sentence with its last 5
# errors. If no line looks like an error, the sentence has the last 5 lines.
log_end() {
  whole_log=$(cat)
  lines=$(printf '%s\n' "$whole_log" | log_errors)
  [ -n "$lines" ] || lines=$(printf '%s\n' "$whole_log" | plain_lines)
  lines=$(printf '%s\n' "$lines" | tail -n 5 | sed 's/ | /; /g' | awk '{ printf "%s%s", (NR > 1 ? "; " : ""), $0 }' | tail -c 1500)
  if [ -n "$lines" ]; then printf '%s ends with: %s' "$1" "$lines"; else printf '%s has no error' "$1"; fi
}

# Prints the end of the server's recent log, or what to check if there is none.
server_log() {
  recent_log 2
  if [ -z "$text" ]; then
    printf 'no recent log was found; check that the service reads %s' "$configuration"
  else
    printf '%s\n' "$text" | log_end "$log_source"
  fi
}

# refusals HOST: prints the last 3 lines that the server logged when it refused a connection from HOST.
# After a failed TLS handshake, ZooKeeper logs the cipher as NONE.
refusals() {
  recent_log 2
  for address in $(getent ahosts "$1" | cut -d ' ' -f 1 | sort -u); do
    printf '%s\n' "$text" | grep -vE '^[[:space:]]|Processing [a-z]+ command' | grep -F -A 2 -e "/$address:"
  done |
    grep -E 'ERROR|WARN|Exception| - NONE - ' |
    tail -n 3 |
    awk '{ printf "%s%s", (NR > 1 ? "; " : ""), $0 }'
}
