# Runs a second server for a limited time. seed-beside.sh stores this text as run.sh in the server's folder,
# and starts it with the account of the member.
#
# A killed run can stay unfinished for ever. So after `lifetime_seconds`, this script ends the server and
# deletes its files. It also ends the server when the folder is deleted.

: "${home?}" # dataDir of the second server.
: "${logs?}" # Its dataLogDir.
: "${lifetime_seconds?}"

# If memory runs out, the kernel must end the second server, and not the member.
echo 1000 >/proc/self/oom_score_adj
# The name has the process id, so that a new folder of a later attempt does not keep this script running.
: >"$home/supervisor.$$"

# shellcheck disable=SC2163 # Each line is NAME=VALUE.
while IFS= read -r line; do export "$line"; done <"$home/environment"
{
  read -r folder
  read -r mask
  read -r java
  while IFS= read -r word; do set -- "$@" "$word"; done
} <"$home/command"
# The options of Java can contain passwords.
rm "$home/environment" "$home/command"

# shellcheck disable=SC2164 # The root folder always exists.
cd "$folder" || cd /
[ -z "$mask" ] || umask "$mask"

# This shell becomes the server, and its child watches. In the background, the server would ignore SIGINT and SIGQUIT.
(
  trap '' HUP
  server=$$
  seconds=0
  while [ "$seconds" -lt "$lifetime_seconds" ] && [ -e "$home/supervisor.$$" ]; do
    sleep 1
    seconds=$((seconds + 1))
    # The server would flush its whole snapshot at once, and the member's `fsync` of its log would wait for that.
    for file in "$home/version-2"/snapshot.*; do
      dd if=/dev/null of="$file" conv=nocreat,notrunc,fdatasync 2>/dev/null
    done
    # When the server has ended, another process can get its id.
    kill -0 "$server" 2>/dev/null || server=
  done
  [ -z "$server" ] || kill -9 "$server"
  # The stamp goes first, so that no script trusts half of the copy.
  [ "$seconds" -lt "$lifetime_seconds" ] || rm -rf "$home/succession.stamp" "$home" "$logs"
) &
exec "$java" "-Dlog4j.configuration=file:$home/log4j.properties" "-Dlogback.configurationFile=$home/logback.xml" \
  "$@" "$home/zoo.cfg"
