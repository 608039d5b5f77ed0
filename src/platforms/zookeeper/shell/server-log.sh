# Functions that read the log of the server, to explain a failure.

. ./host.sh

: "${journal_unit?}" # The systemd unit of the server. Empty if `commands.start` names none.

# The checks of a gate alone make the server log about 2000 lines in 2 minutes.
max_log_lines=20000

# Sets `text` to what the server logged in the last 2 minutes, and `log_source` to where that was found.
recent_log() {
  log_source='the journal'
  text=
  if [ -n "$container_name" ] && [ "$container_is_recreated" = no ]; then
    log_source="$container_program logs $container_name"
    text=$(exec 2>&1; "$container_program" logs --since 2m --tail "$max_log_lines" "$container_name")
  elif [ -n "$journal_unit" ]; then
    text=$(journalctl -q -u "$journal_unit" --since -2min -n "$max_log_lines" -o cat --no-pager 2>/dev/null)
  fi
  # The newest *.log or *.out in the usual folders.
  file=$(find /var/log/zookeeper "$(dirname "$configuration")/../logs" "$log/../logs" \
    -maxdepth 1 -type f -mmin -2 -name '*.[lo][ou][gt]' -exec ls -t {} + 2>/dev/null | head -n 1)
  # The file counts only if `text` has no line of the server. If a unit runs zkServer.sh, for example, its
  # journal has only the messages of systemd.
  case $text in
    *INFO* | *WARN* | *ERROR* | *Exception* | *Error* | *Unrecognized*) file= ;;
  esac
  if [ -n "$file" ]; then
    log_source=$file
    text=$(tail -n "$max_log_lines" "$file")
  fi
}

# Reads a log, and prints in one line its last 5 different errors since the last start of the server. If
# there is no error, it prints the last 5 different lines. Lines that differ only in numbers count as equal.
#
# It leaves out stack traces, and the server's complaints about connections that read its state. It also
# leaves out "Picked up JAVA_TOOL_OPTIONS", because these options can contain passwords.
last_errors() {
  awk '
    /^[ \t]|Picked up [A-Z_]*OPTIONS/ { next }
    /Len error|session 0x0|ZooKeeperServer not running|Processing [a-z]+ command/ { next }
    /^Started |Starting quorum peer/ { n = errors = 0; split("", last); split("", is_error) }
    {
      key = $0; sub(/^.* - /, "", key); gsub(/[0-9]/, "", key)
      line[++n] = $0; key_of[n] = key; last[key] = n
    }
    /ERROR|FATAL|Exception|Error|Cannot|denied|Un(recognized|supported)/ { is_error[n] = 1; errors++ }
    END {
      for (i = n; i > 0 && count < 5; i--)
        if (last[key_of[i]] == i && (is_error[i] || !errors)) { text = line[i] (count++ ? "; " text : "") }
      print text
    }'
}

# log_end NAME: reads the log with this name from the standard input, and prints a sentence about its end.
log_end() {
  printf '%s ends with: %s' "$1" "$(last_errors | tail -c 1500)"
}

# Prints the end of the server's recent log, or what to check if there is none.
server_log() {
  recent_log
  if [ -z "$text" ]; then
    printf 'no recent log was found; check that the service reads %s' "$configuration"
  else
    printf '%s\n' "$text" | log_end "$log_source"
  fi
}

# refusals HOST: prints the last 3 lines that the server logged when it refused a connection from HOST.
# After a failed TLS handshake, ZooKeeper logs the cipher as NONE.
refusals() {
  recent_log
  for address in $(getent ahosts "$1" | cut -d ' ' -f 1 | sort -u); do
    printf '%s\n' "$text" | grep -vE '^[[:space:]]|Processing [a-z]+ command' | grep -F -A 2 -e "/$address:"
  done |
    grep -E 'ERROR|WARN|Exception| - NONE - ' |
    tail -n 3 |
    awk '{ printf "%s%s", (NR > 1 ? "; " : ""), $0 }'
}
