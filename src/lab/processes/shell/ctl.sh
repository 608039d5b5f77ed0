# shellcheck shell=bash
# The lab's replacement for `systemctl`: controls the server of one host by orders to the lab's daemon.
# Without a daemon no server runs, so `stop` does nothing and `start` fails.

: "${address?}"        # The host's address in the ensemble.
: "${daemon_address?}" # Where the daemon listens.
: "${daemon_port?}"    # Its port.
: "${daemon_pid?}"     # Its process, to tell a daemon that hangs from one that has ended.
: "${token?}"          # The daemon accepts only orders that begin with it.

set -u
home=${0%/*}
verb=${1:-}

send_order() {
  if ! { exec 3<>"/dev/tcp/$daemon_address/$daemon_port"; } 2>/dev/null; then
    if kill -0 "$daemon_pid" 2>/dev/null; then echo "the lab's daemon accepts no connection" >&2; exit 2; fi
    case $verb in
      stop | kill) exit 0 ;;
      running) exit 1 ;;
    esac
    echo 'the lab is down' >&2; exit 2
  fi
  printf '%s\n' "$token $verb $address" >&3
  read -r -t 60 verdict text <&3 || { echo "the lab's daemon does not answer" >&2; exit 2; }
  if [ "$verdict" != ok ]; then echo "$text" >&2; exit 1; fi
  if [ -n "$text" ]; then echo "$text"; fi
}

case $verb in
  start | stop | kill | pause | continue | running) send_order ;;
  enable) touch "$home/enabled" ;;
  disable) rm -f "$home/enabled" ;;
  *) echo "usage: ctl start|stop|kill|pause|continue|running|enable|disable" >&2; exit 64 ;;
esac
