# Prints the epochs, the snapshots and the logs of a server, and the end of one log. Read-only, and needs no Java.
# `listingSchema` in read-disk.ts explains each key. The caller sets `data` and `log` to the folders on the host.
# shellcheck disable=SC2154 # The caller sets them.

. ../../../hosts/shell/output.sh
. ./used-bytes.sh

: "${subfolder?}"  # `.` for the server's own data, or the folder of a backup below dataDir and dataLogDir.
: "${log_number?}" # The log whose end is printed: 1 is the newest.
: "${tail_bytes?}" # How much of that log is printed.

snapshot_folder=$data/$subfolder/version-2
log_folder=$log/$subfolder/version-2

# list_files FOLDER PATTERN: prints ZXID SIZE BLOCKS BLOCK_SIZE MTIME NAME of each file, the highest zxid first.
list_files() {
  [ -d "$1" ] || return 0
  listing=$(find "$1/" -maxdepth 1 -type f -name "$2" -exec stat -c '%s %b %B %Y %n' {} + 2>&1) || {
    echo "$listing"
    return 1
  }
  printf '%s\n' "$listing" | sed 's| /.*/| |' |
    awk 'NF == 5 && $5 ~ /^(log\.[0-9a-f]+|snapshot\.[0-9a-f]+(\.gz|\.snappy)?)$/ {
      split($5, parts, "."); printf "%16s %s\n", parts[2], $0 }' | LC_ALL=C sort -r
}

# A complete snapshot ends with the string "/" (FileSnap.isValidSnapshot). A compressed one can't be checked here.
is_complete() {
  case $1 in
    *.gz | *.snappy) [ -s "$snapshot_folder/$1" ] ;;
    *) [ "$(tail -c 5 "$snapshot_folder/$1" | base64)" = AAAAAS8= ] ;;
  esac
}

for epoch_file in currentEpoch acceptedEpoch; do
  [ ! -e "$snapshot_folder/$epoch_file" ] || say "$epoch_file" "$(head -c 40 "$snapshot_folder/$epoch_file")"
done
snapshot_list=$(list_files "$snapshot_folder" 'snapshot.*') || fail "can't list $snapshot_folder" "$snapshot_list"
log_list=$(list_files "$log_folder" 'log.*') || fail "can't list $log_folder" "$log_list"
printf '%s\n%s\n' "$snapshot_list" "$log_list" | awk 'NF { print "file=" $2, $3, $4, $5, $6 }'

complete_count=0
for snapshot_name in $(printf '%s\n' "$snapshot_list" | awk '{ print $6 }'); do
  is_complete "$snapshot_name" || continue
  say complete "$snapshot_name"
  complete_count=$((complete_count + 1))
  [ "$complete_count" -lt 2 ] || break
done

log_name=$(printf '%s\n' "$log_list" | awk -v wanted="$log_number" 'NR == wanted { print $6 }')
if [ -n "$log_name" ]; then
  [ -r "$log_folder/$log_name" ] || fail "can't read $log_folder/$log_name"
  log_end=$(used_bytes "$log_folder/$log_name") || fail "can't read $log_folder/$log_name"
  tail_start=$((log_end > tail_bytes ? log_end - tail_bytes : 0))
  say logEnd "$log_end"
  say tail "$(tail -c "+$((tail_start + 1))" "$log_folder/$log_name" 2>/dev/null |
    head -c "$((log_end - tail_start))" | base64 | tr -d '\n')"
fi
say dataFolder "$data"
say logFolder "$log"
