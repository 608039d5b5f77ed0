# Prints what decides whether a server can start again. Read-only. `serverSchema` in read-server.ts explains
# each key. The caller sets `data` and `log` to the folders on the host, and `pid`, which is empty without a process.

# shellcheck disable=SC2154 # The caller sets them.

. ./as-server.sh
. ../../host/shell/space.sh
: "${try_access?}"   # The text of try-access.sh.
: "${server_paths?}" # The arguments of try-access.sh, as the server sees them.

disk_lines() {
  [ ! -d "$1/version-2" ] || say disk "$(space_of "$(readlink -f "$1/version-2")")"
  say_backups "$1"
}

say_epoch() {
  [ ! -e "$data/version-2/$1" ] || say "$1" "$(epoch_in "$data/version-2/$1" 2>/dev/null || echo unreadable)"
}

say_data_files() {
  find -L "$data/version-2/" "$log/version-2/" -maxdepth 1 -type f -exec stat -L -c '%s %n' {} + 2>/dev/null | awk '
    { name = $NF; sub(/.*\//, "", name) }
    seen[name]++ { next }
    name ~ /^log\./ { logs++ }
    name ~ /^snapshot\./ { snapshots++; all += $1; if ($1 > largest) largest = $1 }
    END { printf "logs=%d\nsnapshots=%d\nsnapshotBytes=%.0f\nallSnapshotBytes=%.0f\n", logs, snapshots, largest, all }'
}

# Several servers can share a network, so only the server's own sockets count. If none is known, all count: `pid`
# can be a program that has started the server. The state 0A is LISTEN, and field 10 is the inode.
say_listeners() {
  {
    case $process_words in *.QuorumPeerMain*) find "/proc/$pid/fd/" -lname 'socket:*' -exec readlink {} + ;; esac
    cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6"
  } | awk '
    /^socket:/ { isOwn[$1] = 1 }
    $4 == "0A" { line = "listens=" $2 "\n"; all = all line; if (("socket:[" $10 "]") in isOwn) own = own line }
    END { printf "%s", (own == "" ? all : own) }'
}

say_process() {
  say account "$(account_of "/proc/$pid")"
  say pid "$pid"
  state=
  while read -r field letter _; do [ "$field" != State: ] || { state=$letter; break; }; done <"/proc/$pid/status"
  say state "$state"
  say folder "$(readlink "/proc/$pid/cwd")"
  {
    # Java also takes options from these two variables. The command line overrides them.
    case $process_variables in
      *_OPTIONS=*) printf '%s\n' "$process_variables" | sed -n 's/^\(JAVA_TOOL\|JDK_JAVA\)_OPTIONS=//p' | tr ' ' '\n' ;;
    esac
    printf '%s\n' "$process_words"
    # This one overrides the command line.
    case $process_variables in
      *_JAVA_OPTIONS=*) printf '%s\n' "$process_variables" | sed -n 's/^_JAVA_OPTIONS=//p' | tr ' ' '\n' ;;
    esac
  } | grep -E '^-(D|X|javaagent:)' | say64 options
  # The link of a file that is open for writing has the mode 300.
  find "/proc/$pid/fd/" -lname '*/version-2/log.*' -perm -200 -exec readlink {} + | while IFS= read -r name; do
    if [ -e "$log/version-2/${name##*/}" ]; then say openLog "found $name"; else say openLog "lost $name"; fi
  done
  say_listeners
}

# A server writes acceptedEpoch anew after each election, so that file shows the account of a stopped one. The start
# of a container often corrects the owners, and its accounts are not those of the host.
try_stopped() {
  if [ -n "${container_name-}" ] || [ ! -f "$data/version-2/acceptedEpoch" ]; then return 0; fi
  former_account=$(account_of "$data/version-2/acceptedEpoch")
  find_named_account "$former_account" || return 0
  say formerAccount "$former_account"
  as_account "$try_access" "$data" "$log" </dev/null 2>/dev/null || :
}

of_disk=$(disk_lines "$data")
printf '%s\n' "$of_disk"
[ "$log" = "$data" ] || of_disk=$(disk_lines "$log")
printf '%s\n' "$of_disk"
# ZooKeeper raises acceptedEpoch before currentEpoch. In this order, an election in between is no contradiction.
say_epoch currentEpoch
say_epoch acceptedEpoch
say_data_files
say user "$(id -un)"
if [ -n "$pid" ]; then
  read_process
  of_process=$(
    say_process 2>/dev/null
    if find_account; then eval "as_server \"\$try_access\" $server_paths" </dev/null 2>/dev/null; fi
  )
  # A server that has ended meanwhile has left only a part of these facts. It counts as stopped. With the mount
  # option hidepid, /proc lacks the processes of other accounts anyway.
  if [ -d "/proc/$pid" ] || [ ! -r /proc/1/cmdline ]; then printf '%s\n' "$of_process"; else try_stopped; fi
else try_stopped
fi
