# Prints `mode` and `publicKey` of the key of the operator's certificate authority, or nothing if the host has
# no key. The private key stays on the host. Read-only.

. ../../../../servers/host/shell/output.sh
: "${key_file?}" # The path of the key.

[ -e "$key_file" ] || exit 0
openssl=$(command -v openssl) || openssl=/opt/mesosphere/bin/openssl
[ -x "$openssl" ] || fail 'there is no openssl'
say mode "$(stat -L -c '%a %u' "$key_file")"
# With the empty passphrase, OpenSSL fails on an encrypted key instead of asking.
"$openssl" pkey -in "$key_file" -passin pass: -pubout 2>/dev/null </dev/null | say64 publicKey
