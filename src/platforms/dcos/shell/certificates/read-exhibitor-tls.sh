# Prints each `file` in the folder with Exhibitor's certificates, the `root` that Exhibitor trusts, and what
# the configuration of this host says about TLS. Read-only.

. ../../../../servers/host/shell/output.sh
: "${certificates?}" # The folder with Exhibitor's certificates.

if [ -e "$certificates" ]; then say hasFolder yes; else say hasFolder no; fi
for path in "$certificates"/*.pem "$certificates"/*.jks; do
  [ ! -s "$path" ] || say file "${path##*/}"
done
head -c 100000 "$certificates/root-cert.pem" 2>/dev/null | say64 root
say isEnabled "$(sed -n 's/^EXHIBITOR_TLS_ENABLED=//p' /opt/mesosphere/etc/exhibitor 2>/dev/null)"
say isRequired "$(sed -n 's/^EXHIBITOR_TLS_REQUIRED=//p' /opt/mesosphere/etc/exhibitor 2>/dev/null)"
