# Writes the name of the run onto a host, unless another recovery has written its own.

. ./claim.sh

: "${takes_over?}" # The names of the unfinished recoveries that this one replaces, separated by blanks.

claimed_by=$(cat "$claim_file" 2>/dev/null)
case " $run $takes_over " in
  *" ${claimed_by:-$run} "*) ;;
  *) fail other-recovery "$claimed_by" ;;
esac
make_folder "$data" "$data_owner"
make_folder "$log" "$log_owner"
write_file "$claim_file" "$(echo "$run" | encode)"
