#!/usr/bin/env bash
# shellcheck shell=bash
# slow-follower.sh ADDRESS FOLDER=ADDRESS...: runs before the stop of the server at ADDRESS. If that server serves, the first
# other follower of the list is paused for 2 s, and the stop comes 1.5 s into that pause.

mode_of() {
  { exec 3<>"/dev/tcp/$1/2181"; } 2>/dev/null || return 0
  printf srvr >&3
  timeout 1 sed -n 's/^Mode: //p' <&3 2>/dev/null
}

own=$1
shift
[ -n "$(mode_of "$own")" ] || exit 0
for host do
  if [ "${host##*=}" = "$own" ] || [ "$(mode_of "${host##*=}")" != follower ]; then continue; fi
  "${host%=*}/ctl" pause >/dev/null || continue
  # File descriptor 9 is the lock of the calling script.
  (sleep 2; "${host%=*}/ctl" continue) >/dev/null 2>&1 </dev/null 9<&- &
  echo paused >>"${host%=*}/../../slowed"
  sleep 1.5
  break
done
