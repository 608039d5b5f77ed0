# Functions that read the log of the server, to explain a failure.

. ./host.sh
. ../../../servers/host/shell/log-errors.sh

: "${journal_unit?}" # The systemd unit of the server. Empty if `commands.start` names none.

# The checks of a gate alone make the server log about 2000 lines in 2 minutes.
max_log_lines=20000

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
  # The newest *.log or *.out in the usual folders.
  file=$(find /var/log/zookeeper "$(dirname "$configuration")/../logs" "$log/../logs" \
    -maxdepth 1 -type f -mmin "-$1" -name '*.[lo][ou][gt]' -exec ls -t {} + 2>/dev/null | head -n 1)
  # The file counts only if `text` has no line of the server. If a unit runs zkServer.sh, for example, its
  # journal has only the messages of systemd.
  case $text in
    *INFO* | *WARN* | *ERROR* | *Exception* | *Error* | *Unrecognized*) file= ;;
  esac
  if [ -n "$file" ]; then
    log_source=$(readlink -f "$file") || log_source=$file
    text=$(tail -n "$max_log_lines" "$file")
  fi
}

# Reads a log, and leaves out stack traces, lines that can contain secrets, and the server's remarks on
# connections that read its state.
plain_lines() {
  grep -vE '^([[:space:]]|$)|Picked up [A-Z_]*OPTIONS|[Pp]assword|First digest mismatch' |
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
