# Sends one request to the bootstrap CA, and prints `curlStatus` and `httpStatus`. Changes nothing.
#
# The standard input is the body of the request. It has the preshared key, which other users of the host could
# read in an argument. curl sends it only to a server with a certificate of the given root.

. ../../../../servers/host/shell/output.sh
: "${url?}"  # The URL to which Exhibitor will send its request.
: "${root?}" # The root certificate of the CA, as PEM.

root_file=$(mktemp) || fail 'mktemp failed'
printf '%s\n' "$root" >"$root_file"
# The client of DC/OS uses no proxy either.
http_status=$(curl -q -s -m 10 --noproxy '*' --cacert "$root_file" -H 'Content-Type: application/json' \
  --data-binary @- -o /dev/null -w '%{http_code}' --url "$url")
say curlStatus "$?"
say httpStatus "${http_status:-0}"
rm -f "$root_file"
