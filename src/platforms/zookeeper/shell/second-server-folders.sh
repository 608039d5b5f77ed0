# Creates the folders of a second server, and enters the one for its files. seed-beside.sh runs this with the
# account of the member, in its container if it has one.

: "${home?}" # dataDir of the second server.
: "${logs?}" # Its dataLogDir.

umask 077
mkdir -p "$home/version-2" "$logs/version-2" && cd "$home" || exit
