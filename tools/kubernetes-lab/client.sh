#!/bin/bash
# Runs a command that resolves the names of pods and reaches them, as a client in the cluster does.
. "$(dirname "$0")/common.sh"
echo "nameserver $NODE_IP" >"$STATE/resolv.conf"
# shellcheck disable=SC2016 # For the inner shell.
exec "$HERE/in.sh" unshare --mount sh -c 'mount --bind "$0" /etc/resolv.conf && exec "$@"' "$STATE/resolv.conf" "$@"
