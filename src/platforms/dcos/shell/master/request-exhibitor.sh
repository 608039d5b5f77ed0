# Sends one GET request to the Exhibitor of this master, over TLS if the master has a client certificate.
# Prints the answer, and its HTTP status in the last line. Read-only.
#
# The standard input is a configuration file for curl, with the password if Exhibitor has one. As an argument,
# other users of the host could read the password.

: "${location?}"      # The URL without its scheme, such as localhost:8181/exhibitor/v1/cluster/status.
: "${limit_seconds?}" # The time limit of the request.
: "${certificates?}"  # The folder with the client certificate.

set -- -sS -K - -m "$limit_seconds" -w '\n%{http_code}'
[ -e "$certificates/client-key.pem" ] || exec curl "$@" "http://$location"
exec curl "$@" --cacert "$certificates/root-cert.pem" --cert "$certificates/client-cert.pem" \
  --key "$certificates/client-key.pem" "https://$location"
