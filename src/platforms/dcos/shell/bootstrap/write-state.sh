# Stores the result of the task `configure`, so that the generator need not run again after a crash. The
# standard input is JSON, as one line of base64. Safe to repeat.

. ../lib/bootstrap.sh
: "${state_folder?}" # The folder for the state and the backups of runs.
: "${state_file?}"   # The path of the task's state, in that folder.

read -r encoded || fail 'the state is not complete'
errors=$({
  umask 077 && mkdir -p "$state_folder" && printf '%s' "$encoded" | base64 -d >"$state_file.$$"
} 2>&1) || fail "$errors"
replace_file "$state_file.$$" "$state_file"
