# Prints `dump`: the database of users and permissions (IAM) as SQL, compressed and in base64. The dump
# contains password hashes, so it is never written to a file on the master. Read-only.

. ../../../../servers/host/shell/output.sh

bin=/opt/mesosphere/bin

dump() {
  # iam-database-backup exists since 1.12.
  if [ -x "$bin/iam-database-backup" ]; then
    "$bin/dcos-shell" iam-database-backup
  else
    "$bin/dcos-shell" cockroach dump --certs-dir=/run/dcos/pki/cockroach --host="$("$bin/detect_ip")" iam
  fi
}

folder=$(mktemp -d) || fail 'no temporary folder can be created'
printf 'dump='
# A pipeline has the status of its last command, so the status of the dump goes through a file.
{
  dump 2>"$folder/errors" </dev/null
  echo "$?" >"$folder/status"
} | gzip -c | base64 | tr -d '\n'
echo
status=$(cat "$folder/status")
errors=$(tail -c 300 "$folder/errors")
rm -rf "$folder"
[ "$status" = 0 ] || fail "the dump ended with status $status: $errors"
