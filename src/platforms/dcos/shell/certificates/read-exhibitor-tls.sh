# Prints whether Exhibitor on this host has certificates, whether its configuration enables TLS, and whether
# the host reaches the bootstrap CA. Read-only.

. ../../../hosts/shell/output.sh
: "${certificates?}" # The folder with Exhibitor's certificates.
: "${ca_url?}"       # The URL of the bootstrap CA; empty if none is to be tried.

if [ -e "$certificates/client-key.pem" ]; then say hasCertificates yes; else say hasCertificates no; fi
say isEnabled "$(sed -n 's/^EXHIBITOR_TLS_ENABLED=//p' /opt/mesosphere/etc/exhibitor 2>/dev/null)"
if [ -n "$ca_url" ]; then
  # -k: only the installer can verify the certificate of the CA. Any answer is enough here.
  curl -ksS -m 10 -o /dev/null "$ca_url" 2>/dev/null </dev/null
  say curlStatus "$?"
fi
