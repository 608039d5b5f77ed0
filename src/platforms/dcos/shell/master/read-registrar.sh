# Prints how the last write of the running Mesos master to its registry has ended, or why the journal does not show that.
# Changes nothing. The messages are the same in Mesos 1.2.3, 1.4.3 and 1.11.0 (src/master/registrar.cpp).
# Each leader writes once after its election, so a complete journal has such a message.

. ../lib/master.sh

most_lines=20000

# Prints a word for the state, and then the message or the reason.
last_write() {
  {
    journalctl -q -r -n "$most_lines" -o cat -u dcos-mesos-master.service "_PID=$mesos_pid" 2>&1
    echo "$?"
  } | awk -v most="$most_lines" -v pid="$mesos_pid" '
    / registrar\.cpp:[0-9]+\] Applied .* attempting to update/ { state = "open" }
    / registrar\.cpp:[0-9]+\] Successfully updated/ { state = "complete" }
    / registrar\.cpp:[0-9]+\] Registrar aborting/ { state = "aborted" }
    { before = last; last = $0 }
    state != "" { exit }
    END {
      if (state != "") print state, last
      else if (last != "0") print "failed journalctl ended with status " last (NR == 2 ? ": " before : "")
      else if (NR > most) print "older the last " most " lines have no write"
      else print "absent the journal has no " (NR == 1 ? "line" : "write") " of process " pid
    }'
}

mesos_pid=$(unit_property MainPID dcos-mesos-master.service) || fail systemctl "$mesos_pid"
line=$(last_write)
case $line in failed*) line=$(last_write) ;; esac
case $line in
  open*)
    sleep 1
    later_line=$(last_write)
    # Only a later message shows that the write has ended. Mesos begins no write before that.
    case $later_line in
      "$line") ;;
      open* | complete*) line=complete ;;
      aborted*) line=aborted ;;
    esac
    ;;
esac
say write "${line%% *}"
say detail "${line#* }"
