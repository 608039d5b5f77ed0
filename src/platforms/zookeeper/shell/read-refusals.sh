# Prints what this member logged when it refused a connection from a seed. Read-only.

. ../../../servers/member/shell/server-log.sh

: "${seed_address?}"

say refusals "$(refusals "$seed_address")"
