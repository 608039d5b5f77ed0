# Prints whether the JAAS file of the running server has logins with a password. Read-only. No password leaves the host.

. ../../../servers/member/shell/host.sh

: "${jaas_file?}" # The path as the server sees it, which can be in a container.

alive || fail 'it does not run'
case $jaas_file in
  /*) jaas_path=/proc/$pid/root$jaas_file ;;
  *) jaas_path=/proc/$pid/cwd/$jaas_file ;;
esac
[ -f "$jaas_path" ] || fail 'the JAAS file is missing'
grep -Eq 'DigestLoginModule|user_[^[:space:]=]+[[:space:]]*=' "$jaas_path"
case $? in
  0) say hasPasswords yes ;;
  1) say hasPasswords no ;;
  *) fail 'the JAAS file is unreadable' ;;
esac
