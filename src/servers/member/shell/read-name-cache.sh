# Prints how long the running server keeps the address of a name, and since when. Read-only. `nameCacheSchema` in
# dns-cache.ts explains each key. The caller sets `pid`, which is empty without a process.

. ./host.sh

now=$(date +%s)
[ ! -e "$data/myid" ] || say idAge "$((now - $(stat -L -c %Y "$data/myid")))"
if [ -n "$pid" ]; then
  read_process
  say processAge "$((now - ${process_start:-$now}))"
  java_home=$(readlink "/proc/$pid/exe")
  java_home=/proc/$pid/root${java_home%/bin/java}
  own_file=
  case $process_words in
    *-Djava.security.properties=*)
      own_file=$(printf '%s\n' "$process_words" | sed -n 's/^-Djava\.security\.properties==*//p' | tail -n 1)
      ;;
  esac
  # A JRE 8 has the file in lib, a JDK 8 in jre/lib, and later versions in conf.
  sed -n 's/^[[:space:]]*networkaddress\.cache\.ttl[[:space:]]*[=:][[:space:]]*\(-*[0-9][0-9]*\).*/cacheSetting=\1/p' \
    "$java_home/lib/security/java.security" "$java_home/jre/lib/security/java.security" \
    "$java_home/conf/security/java.security" "/proc/$pid/root/${own_file:-none}" || :
fi 2>/dev/null
