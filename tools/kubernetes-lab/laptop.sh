#!/bin/bash
# Runs a command that reaches the API server, but no pod: laptop.sh succession status
exec "$(dirname "$0")/in.sh" nsenter --net=/run/netns/laptop "$@"
