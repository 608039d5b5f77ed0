#!/bin/bash
# Calls install.sh and image.sh, unless the same scripts have filled KUBE_WORK already. Several callers can run at once.
. "$(dirname "$0")/common.sh"
mkdir -p "$KUBE_WORK"
exec 9>"$KUBE_WORK/lock"
flock 9
recipe=$(cat "$HERE"/{install,image,start-server}.sh | sha256sum)
[[ $(cat "$KUBE_WORK/recipe" 2>/dev/null) != "$recipe" ]] || exit 0
"$HERE/install.sh"
"$HERE/image.sh"
echo "$recipe" >"$KUBE_WORK/recipe"
