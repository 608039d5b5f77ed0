# Prints `package`, the id of the active configuration, and the files in which it can differ from genconf/.
# Read-only.

. ../lib/http-status.sh
: "${detect_files?}" # The scripts such as bin/detect_ip, relative to /opt/mesosphere, with spaces between
                     # them.
: "${upgrade_url?}"  # A URL that this master must be able to download; empty if none is to be tried.

package_folder=$(readlink -f /opt/mesosphere/active/dcos-config 2>/dev/null)
say package "${package_folder##*/}"
for file in etc/master_list etc/user.config.yaml etc/dcos-version.json $detect_files; do
  [ ! -e "/opt/mesosphere/$file" ] || head -c 1000000 "/opt/mesosphere/$file" | say64 "${file#*/}"
done
[ -z "$upgrade_url" ] || report_http_status "$upgrade_url"
