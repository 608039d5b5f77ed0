# Prints `authority`, the certificates of the cluster's authority, and `name` and `pem` for the certificate of
# each component on this master. Read-only. It reads no private key.

. ../../../../servers/host/shell/output.sh
: "${certificates?}" # The folder with the certificates of the components.

# shellcheck disable=SC2002 # A missing file must give an empty value. With `<`, say64 would not run.
cat /run/dcos/pki/CA/ca-bundle.crt 2>/dev/null | say64 authority
for file in "$certificates"/*.crt; do
  [ -f "$file" ] || continue
  say name "$(basename "$file")"
  say64 pem <"$file"
done
