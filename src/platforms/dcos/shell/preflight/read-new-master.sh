# Prints what the preflight checks on a host that the run will install. The standard input is
# genconf/ip-detect. Changes nothing, and removes its temporary files.
# preflight/read-hosts.ts explains each value.

. ../lib/host-facts.sh
. ../lib/ip-detect.sh
. ../lib/resolvers.sh
: "${install_url?}" # The URL of dcos_install.sh.

# Prints `installed` for each path of an earlier DC/OS. Sets `has_earlier_dcos`.
report_earlier_dcos() {
  has_earlier_dcos=no
  for path in /etc/systemd/system/dcos.target /etc/systemd/system/dcos.target.wants; do
    if [ -e "$path" ]; then
      has_earlier_dcos=yes
      say installed "$path"
    fi
  done
  if [ -n "$(ls -A /opt/mesosphere 2>/dev/null)" ]; then
    has_earlier_dcos=yes
    say installed /opt/mesosphere
  fi
}

# report_installer_checks FILE: downloads dcos_install.sh to FILE, runs only its checks, and removes FILE.
report_installer_checks() {
  curl -fsS -m 15 -o "$1" "$install_url" 2>/dev/null </dev/null
  curl_status=$?
  say curlStatus "$curl_status"
  output=
  status=0
  if [ "$curl_status" -eq 0 ]; then
    # The first check ends the installer if an earlier DC/OS exists (check_all in gen/build_deploy/bash.py in
    # dcos/dcos). It is taken out of the copy then, so that the other checks run too.
    [ "$has_earlier_dcos" = no ] || sed -i 's/^ *check_preexisting_dcos$/:/' "$1"
    output=$(timeout -k 5 60 bash "$1" --preflight-only master 2>&1 </dev/null)
    status=$?
  fi
  rm -f "$1"
  say preflightStatus "$status"
  printf %s "$output" | tail -c 20000 | say64 preflight
}

# Prints `ports`, in hexadecimal, for each TCP or UDP port at which a program listens. Sockets of the units of
# an earlier DC/OS do not count, because the wipe closes them. In /proc/net, field 4 is the state (0A: TCP
# that listens, 07: UDP), and field 10 is the inode of the socket.
report_listening_ports() {
  {
    grep -lE '/dcos-[^/]*[.]service' /proc/[0-9]*/cgroup 2>/dev/null | sed 's/cgroup$/fd/' |
      xargs -r ls -l 2>/dev/null | sed -n 's/.*socket:\[\([0-9]*\)\]$/dcos \1/p'
    cat /proc/net/tcp /proc/net/tcp6 /proc/net/udp /proc/net/udp6 2>/dev/null
  } | awk '
    $1 == "dcos" { own[$2] = 1 }
    ($4 == "0A" || $4 == "07") && !($10 in own) { sub(/.*:/, "", $2); print "ports=" $2 }
  ' | sort -u
}

# Prints `noexec` if no program can run in /var/lib/dcos, or in the nearest folder above it that exists.
report_noexec() {
  folder=/var/lib/dcos
  until [ -d "$folder/" ]; do
    folder=${folder%/*}
  done
  if program=$(mktemp "$folder/succession.XXXXXX" 2>/dev/null); then
    printf '#!/bin/sh\n' >"$program"
    chmod 700 "$program"
    "$program" 2>/dev/null || say noexec "$folder"
    rm -f "$program"
  fi
}

report_host_facts
report_earlier_dcos
file=$(mktemp) || exit 20
cat >"$file"
say detected "$(detect_address "$file" | tail -c 300)"
report_installer_checks "$file"
report_listening_ports
report_noexec
sed -n "s/^nameserver[[:space:]]*\\($cluster_resolvers\\).*/clusterResolvers=\\1/p" \
  /etc/resolv.conf 2>/dev/null
exit 0
