# Functions that read the state of a second server: the seed that copies the data beside a running member.
# seed-beside.sh starts it, and data.sh ends it.

. ./host.sh

# Its folders are inside those of the member, so that `install` can move its files and needs no copy.
second=$data/succession.seed
# shellcheck disable=SC2034 # Other files use it.
second_log=$log/succession.seed
# This Java option marks its process. Discovery leaves out each process that has it.
second_option=-Dsuccession.seed=$second

# Whether the second server runs. Sets `second_pid`.
second_alive() {
  [ -d "$second" ] || return 1
  # The pattern is joined to -e. As an argument of its own, it would match this grep or another script's.
  # shellcheck disable=SC2062 # The shell must expand the list of files.
  second_pid=$(grep -lszxF "-e$second_option" /proc/[0-9]*/cmdline | tr -dc '0-9\n' | head -n 1)
  [ -n "$second_pid" ]
}

# Prints the epoch of its data, which is 0 or nothing until the copy is complete. A learner writes the epoch
# after the snapshot (Learner.syncWithLeader).
second_epoch() {
  cat "$second/version-2/currentEpoch" 2>/dev/null
}

# Prints the stamp of the stage that started it.
second_stamp() {
  cat "$second/succession.stamp" 2>/dev/null
}
