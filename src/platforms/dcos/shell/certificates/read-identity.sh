# Prints the SHA-256 of each file that must be equal on all masters, or an empty value for a missing file. So
# the secret stays on the host. Also prints `authority`, the certificates of the cluster's authority.
# Read-only.

. ../../../../servers/host/shell/output.sh
: "${cluster_id_file?}" # The file with the id of the cluster.
: "${secret_file?}"     # The file with the secret of dcos-oauth.
: "${bundle_file?}"     # The file with the certificates of the authority.

digest_of() {
  if [ -f "$1" ]; then
    sha256sum <"$1" | cut -d' ' -f1
  fi
}

say clusterId "$(digest_of "$cluster_id_file")"
say secret "$(digest_of "$secret_file")"
say bundle "$(digest_of "$bundle_file")"
# shellcheck disable=SC2002 # A missing file must give an empty value. With `<`, say64 would not run.
cat "$bundle_file" 2>/dev/null | say64 authority
