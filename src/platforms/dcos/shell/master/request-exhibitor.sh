# Sends one GET request to the Exhibitor of this master. The standard input and the output are those of
# request_exhibitor.

. ../lib/exhibitor-request.sh
: "${location?}"      # The URL without its scheme, such as localhost:8181/exhibitor/v1/cluster/status.
: "${limit_seconds?}" # The time limit of the request.

request_exhibitor "$location" "$limit_seconds"
