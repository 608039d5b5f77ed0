# Puts the programs of DC/OS on the PATH, and sets `cockroach_access`, the option with which the tool
# `cockroach` connects to the database.
#
# Open clusters have no certificates (packages/cockroach in dcos/dcos). In DC/OS Enterprise the tool needs the
# certificate of the database user `root`. The manual names the folder `cockroach` for it until 1.13, and
# `bouncer` since 2.0 (installing/production/upgrading).

# shellcheck disable=SC2034 # The scripts read cockroach_access.
PATH=/opt/mesosphere/bin:$PATH
cockroach_access=--insecure
for certificates in /run/dcos/pki/bouncer /run/dcos/pki/cockroach; do
  [ ! -d "$certificates" ] || cockroach_access="--certs-dir=$certificates"
  [ ! -e "$certificates/client.root.crt" ] || break
done
