# Writes the stamp from which the run knows that this master has restarted. Safe to repeat.

. ../lib/master.sh
: "${stamp?}" # Names the run and the stage.

output=$({ printf %s "$stamp" >"$stamp_file" && sync; } 2>&1) || fail write "$output"
