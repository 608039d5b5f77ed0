# Sends requests to the Exhibitor of this master.

: "${certificates?}" # The folder with the client certificate.

# request_exhibitor LOCATION SECONDS: sends one GET request, over TLS if the master has a client certificate.
# LOCATION is the URL without its scheme. Prints the answer, and its HTTP status in the last line.
#
# The standard input is a configuration file for curl, with the password if Exhibitor has one. As an argument,
# other users of the host could read the password.
request_exhibitor() {
  if [ -e "$certificates/client-key.pem" ]; then
    set -- -m "$2" --cacert "$certificates/root-cert.pem" --cert "$certificates/client-cert.pem" \
      --key "$certificates/client-key.pem" "https://$1"
  else
    set -- -m "$2" "http://$1"
  fi
  curl -q -sS -K - --noproxy '*' -w '\n%{http_code}' "$@"
}
