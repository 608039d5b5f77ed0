# For a cluster with a certificate authority.

. ./hand-basics.sh

# has_certificates OTHER: this master has the authority of the master OTHER, a certificate for its own address,
# and only certificates that are valid for another week. An old `openssl verify` has status 0 for some failures.
has_certificates() (
  bundle=/run/dcos/pki/CA/ca-bundle.crt
  files=$(sudo find /run/dcos/pki/tls/certs/ -name '*.crt' | grep .) || refuse 'no certificate' || return
  for file in $files; do
    [ "$(sudo openssl verify -CAfile $bundle -untrusted "$file" "$file")" = "$file: OK" ] ||
      refuse "$file is not valid" || return
    sudo openssl x509 -checkend 604800 -noout -in "$file" >/dev/null || refuse "$file expires soon" || return
  done
  for host in "$1" "$(own_ip)"; do
    sudo curl -sS -m 10 --noproxy '*' -o /dev/null --cacert $bundle "https://$host/" ||
      refuse "Admin Router on $host shows no valid certificate" || return
  done
)

certificates() { retry has_certificates "$1"; }
