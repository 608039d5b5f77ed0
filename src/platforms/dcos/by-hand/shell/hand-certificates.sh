# For a cluster with a certificate authority.

. ./hand-basics.sh

# certificates OTHER: this master has the authority of the master OTHER, a certificate for its own address, and only
# certificates that are valid for another week. The status of an old `openssl verify` is 0 for some failures.
certificates() (
  ca=/run/dcos/pki/CA/ca-bundle.crt; files=$(sudo find /run/dcos/pki/tls/certs/ -name '*.crt' | grep .) || no 'STOP: no certificate' || return
  for f in $files; do [ "$(sudo openssl verify -CAfile $ca -untrusted "$f" "$f")" = "$f: OK" ] &&
    sudo openssl x509 -checkend 604800 -noout -in "$f" >/dev/null || no "STOP: $f is not valid, or expires soon" || return; done
  for m in "$1" "$(me)"; do out=$(retry sudo curl -sS -m 9 --noproxy '*' -o /dev/null --cacert $ca "https://$m/") || no "$out" || return; done; echo OK
)
