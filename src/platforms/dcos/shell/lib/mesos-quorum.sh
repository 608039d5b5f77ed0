# has_mesos_quorum LIST: true if Mesos listens on a quorum of this server list (`1:10.0.0.1,2:10.0.0.2`). Any answer
# counts, also that of TLS. curl's exit status 7 is "can't connect", and 28 is "time is over".
has_mesos_quorum() {
  balance=0
  for entry in $(printf %s "$1" | tr , ' '); do
    curl -q -s --noproxy '*' -m 2 -o /dev/null "http://${entry#*:}:5050/health" </dev/null
    case $? in
      7 | 28) balance=$((balance - 1)) ;;
      *) balance=$((balance + 1)) ;;
    esac
  done
  [ "$balance" -gt 0 ]
}
