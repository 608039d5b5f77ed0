# Functions for scripts that handle a ZooKeeper server. `status` and each gate run them on every host, so
# they prefer the shell's own commands to new processes.

. ./output.sh

# has_data
# Succeeds if the disk has a snapshot, a transaction log or an epoch file. The caller sets the variables
# `data` and `log` to the server's dataDir and dataLogDir.
has_data() {
  # shellcheck disable=SC2154 # The caller sets them.
  for entry in "$data/version-2"/* "$log/version-2"/*; do [ ! -f "$entry" ] || return 0; done
  return 1
}

# has_file FOLDER KIND
# Succeeds if FOLDER has a snapshot or a transaction log. KIND is `snapshot` or `log`.
has_file() {
  for entry in "$1/version-2/$2".*; do
    [ ! -f "$entry" ] || return 0
  done
  return 1
}

# process_name PID
# Prints BOOT_ID/PID/START, or nothing if the process is gone. Linux uses a process id again, but no later
# process gets this name. START is field 22 of /proc/PID/stat, in ticks since the boot.
process_name() {
  line='' boot=''
  { while read -r text; do line=$text; done <"/proc/$1/stat"; read -r boot </proc/sys/kernel/random/boot_id; } 2>/dev/null
  [ -n "$line" ] || return 0
  name=$boot/$1
  # Field 2 is the program's name in parentheses, and can contain spaces. After it, field 22 is word 20.
  # shellcheck disable=SC2086 # Splits the fields.
  set -- ${line##*) }
  printf %s "$name/${20}"
}

# started_at PID
# Prints the first whole second after the process began, counted from 1970. So a file that was written before has a lower time.
# Each error of the reading leads to a later second: a delay before `date`, a `date` without fractions, and 0.02 s for the ticks.
started_at() {
  read -r since_boot _ </proc/uptime
  process_name "$1" | awk -F / -v up="$since_boot" -v now="$(date +%s.%N)" '{
    if (now !~ /\.[0-9]+$/) now = int(now) + 1
    printf "%.0f", int(now - up + $3 / 100 + 0.02) + 1
  }'
}

# java_started_at PID
# Like `started_at`, but for the second thread, which Java starts at once. Before that, the process can have been a script that
# writes files. Prints nothing for a process with one thread.
java_started_at() {
  second_thread=
  for thread in "/proc/$1/task/"*; do
    thread=${thread##*/}
    [ "$thread" -le "$1" ] || [ "$thread" -gt "${second_thread:-$thread}" ] || second_thread=$thread
  done 2>/dev/null
  [ -z "$second_thread" ] || started_at "$second_thread"
}

# read_process
# Reads the process `pid`, unless this shell has done that. Sets `process_words` to its command line and
# `process_variables` to its environment, with one entry on each line, and `process_start` as `started_at` prints it.
# shellcheck disable=SC2034,SC2154 # The caller sets `pid`, and uses the results.
read_process() {
  [ "${process_read-}" != "$pid" ] || return 0
  process_read=$pid
  process_words=$(tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline")
  process_variables=$(tr '\0' '\n' 2>/dev/null <"/proc/$pid/environ")
  process_start=$(started_at "$pid")
}

# epoch_in FILE
# Prints the first bytes of currentEpoch or acceptedEpoch. Fails if the file can't be read.
epoch_in() {
  { read -r epoch_text && epoch_text=; } 2>/dev/null <"$1"
  # ZooKeeper writes a number without a line break.
  case ${epoch_text-} in '' | *[!0-9]*) head -c 40 "$1" ;; *) printf %.40s "$epoch_text" ;; esac
}

# account_of PATH
# Prints the owner of PATH. For an account without a name, as in many containers, that is its number.
account_of() { stat -c '%U %u' "$1" 2>/dev/null | { read -r name number; [ "$name" != UNKNOWN ] || name=$number; printf %s "$name"; }; }

# show KEY FILE
# Prints the first line of FILE as the value of KEY. The value is empty if FILE does not exist. If FILE can't
# be read, the script fails.
show() {
  [ -e "$2" ] || { say "$1" ''; return; }
  # Only `cat` can tell an empty file from an error.
  text=
  IFS= read -r text 2>/dev/null <"$2" || [ -n "$text" ] || text=$(cat "$2" 2>&1) || fail "$1" "$text"
  say "$1" "${text%%'
'*}"
}
