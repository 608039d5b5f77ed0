# The files of this folder are printed in a checklist, without comments, and a person pastes them into an interactive bash.
# So they have no `exit`, no `set`, no tab, no here-document, and no `!` before a word. A function with variables of its own
# has its body in round brackets. A function that the checklist names ends with OK and status 0, or with STOP and status 1.
#
# The operator sets URL, under strict security TOKEN, and can set WAIT, the seconds for which a check is repeated.

no() { echo "$*"; return 1; }
ended() { if [ "$1" = 0 ]; then echo OK; else no "STOP: $2"; fi; }

# retry COMMAND...: COMMAND prints why it fails.
retry() (
  end=$(($(date +%s) + ${WAIT:-300})) last=
  until why=$("$@" 2>&1); do
    why=$(printf %s "$why" | tr '\n' ' ' | cut -c 1-600); [ "$(date +%s)" -lt "$end" ] || no "STOP: $why" || return
    [ "$why" = "$last" ] || echo "waiting: $why" >&2; last=$why; sleep 1
  done; echo OK
)

zk() { echo "$2" | curl -s -m 3 --noproxy '*' "telnet://$1:2181"; }

# Secrets reach curl on its standard input: other users could read an argument.
web() { echo "${TOKEN:+header = \"Authorization: token=$TOKEN\"}" |
  curl -fsS -m 20 --noproxy '*' -K - ${TOKEN:+--cacert /run/dcos/pki/CA/ca-bundle.crt} "http${TOKEN:+s}://$1"; }

# exhibitor HOST PATH [METHOD]: with the password and the client certificate of this master, as in lib/early-start.sh.
exhibitor() (
  d=/var/lib/dcos/exhibitor-tls-artifacts; sudo test -e $d/client-key.pem || d=
  sudo sed -n '/^admin:/ { s/^admin: *//; s/\\\(.\)/\1/g; s/ *,.*//; s/[\\"]/\\&/g; s/.*/user = "admin:&"/p; }' \
    /opt/mesosphere/etc/exhibitor_realm 2>/dev/null | sudo curl -fsS -m 5 --noproxy '*' -K - -X "${3:-GET}" \
    ${d:+--cacert $d/root-cert.pem --cert $d/client-cert.pem --key $d/client-key.pem} "http${d:+s}://$1:8181/exhibitor/v1/$2"
)
has_list() { exhibitor "$1" config/get-state | grep -q "\"serversSpec\" *: *\"$2\"" || no "Exhibitor on $1 does not report $2"; }

# metrics PORT HOST...: prints lines `HOST NAME:VALUE`. Mesos escapes the slashes in the names.
metrics() (p=$1; shift; for m; do { web "$m:$p/metrics/snapshot" 2>/dev/null; echo; } | tr -d '\\ "{}' | tr , '\n' | sed "s/^/$m /"; done)

# fetch LIST: downloads the upgrade script. The bootstrap node still serves those of all earlier lists.
# shellcheck disable=SC2015 # Each of the failures has this message.
fetch() {
  curl -fsS -m 60 -o dcos_node_upgrade.sh "${URL:-}" &&
    curl -fsS -m 60 "${URL%/upgrade/*}/packages/dcos-config/$(grep -o 'dcos-config--setup_[0-9a-f]*' dcos_node_upgrade.sh | head -n 1).tar.xz" |
    tar -xJO --wildcards '*etc/exhibitor' | grep -qxF "EXHIBITOR_STATICENSEMBLE=$1" || no "STOP: URL gives no script for the masters $1"
}

# stage NUMBER OLD NEW: the server lists are written as `1:10.0.0.1,2:10.0.0.2`.
stage() { STAGE='' BACK='' OLD=$2 NEW=$3; fetch "$NEW" && STAGE=$1 && echo OK; }
hosts() { echo "$OLD,$NEW" | tr , '\n' | awk -F: 'seen[$2]++ == 0 { print $2 }'; }

# on STEP HOST: refuses a line that was pasted into the wrong shell. Prints nothing otherwise.
on() {
  [ "${1%.*}" = "${STAGE:-}" ] || no "STOP: first run the line 'stage ${1%.*}' in this shell" || return
  { /opt/mesosphere/bin/detect_ip || PATH=$PATH:/sbin ip -o addr; } 2>/dev/null | grep -qwF "$2" || no "STOP: this line is for $2"
}
undo() { [ "${BACK:-}" = yes ] || no 'STOP: this line gives the stage up. To do that, type BACK=yes' || return; on "$@"; }
me() { /opt/mesosphere/bin/detect_ip; }
