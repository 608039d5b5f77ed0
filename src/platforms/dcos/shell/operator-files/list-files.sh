# Lists what the operator has added to this host. Prints no content. Read-only.
# operator-files/read-files.ts explains each value.

. ../lib/master.sh
: "${own_address?}" # The address of this host.
: "${patterns?}"    # Files and folders with files to copy, as patterns of the shell (a list).

most_files=2000

# report_references DIGEST FILE: prints the paths that FILE mentions and that exist on this host, but for
# logs and for what DC/OS or the kernel provide. A word that is no existing path can be a secret, and stays here.
report_references() {
  grep -av '^[[:space:]]*[#;]' "$2" | grep -aoE "(^|[-=:,@\"' ])/[A-Za-z0-9_./+-]+" |
    sed 's,^[^/]*/*,/,; s,/*$,,' | sort -u | while IFS= read -r mentioned; do
    [ -e "$mentioned" ] || continue
    case $mentioned/ in
      /opt/mesosphere/* | /run/* | /var/run/* | /var/log/* | /proc/* | /sys/* | /dev/*) continue ;;
      /var/lib/dcos/ | /var/lib/dcos/marathon/ | /var/lib/dcos/metronome/) continue ;;
      /var/lib/dcos/*)
        entry=${mentioned#/var/lib/dcos/}
        ! is_dcos_state "${entry%%/*}" || continue
        ;;
    esac
    say references "$1 $mentioned"
  done
}

report_file() {
  digest=$(sha256sum <"$1") || fail "can't read $1"
  digest=${digest%% *}
  names_host=no
  ! grep -aqwF -e "$own_address" -e "${own_name:-$own_address}" "$1" || names_host=yes
  say files "$digest $(stat -L -c %s "$1") $names_host $1"
  case $1 in
    /var/lib/dcos/pki/*) ;;
    *) report_references "$digest" "$1" ;;
  esac
}

# find_in_places TYPE: links count as what they lead to, so the type `l` finds only links that lead nowhere.
find_in_places() {
  file_type=$1
  eval "set -- $patterns"
  for pattern do
    for place in $pattern; do
      case $place in
        /etc/mesosphere/roles | /etc/mesosphere/setup-flags | /etc/mesosphere/setup-packages) ;;
        /etc/mesosphere/manual_host_users) ;;
        *) find -L "$place" -maxdepth 4 -type "$file_type" ! -name '*.succession-new' ! -name "$hold_drop_in" 2>/dev/null ;;
      esac
    done
  done
}

report_others() {
  [ ! -e /etc/mesosphere/manual_host_users ] || say others 'users /etc/mesosphere/manual_host_users'
  # pkgpanda fills this folder with links, and writes one file itself.
  find /opt/mesosphere/etc/ -type f ! -name dcos-service-configuration.json 2>/dev/null |
    head -n 100 | sed 's/^/others=package /'
  for path in /etc/systemd/system/dcos-*; do
    case ${path##*/} in
      dcos-setup.service | dcos-download.service | dcos-link-env.service | *.unit.new) ;;
      *) [ ! -f "$path" ] || [ -L "/etc/systemd/system/dcos.target.wants/${path##*/}" ] || say others "unit $path" ;;
    esac
  done
  for path in /var/lib/dcos/*; do
    case ${path##*/} in
      marathon | metronome | telegraf | pki | exhibitor-tls-artifacts | succession.* | succession-backup | lost+found) continue ;;
    esac
    if is_dcos_state "${path##*/}"; then
      find "$path" -maxdepth 2 -type l -xtype d ! -lname '/opt/mesosphere/*' ! -lname '/var/lib/dcos/*' \
        -lname '/*' 2>/dev/null | head -n 100 | sed 's/^/others=link /'
    elif [ -e "$path" ]; then
      say others "unknown $path"
    fi
  done
  for path in /var/lib/dcos/marathon/* /var/lib/dcos/metronome/*; do
    case ${path##*/} in
      environment | environment.ip.marathon | *.succession-new) ;;
      *) [ ! -e "$path" ] || say others "unknown $path" ;;
    esac
  done
}

# A name without a dot, such as `master`, is too often an ordinary word.
own_name=$(grep -sF . /proc/sys/kernel/hostname)
if has_dcos && [ -e /var/lib/dcos/cluster-id ]; then say isIntact yes; else say isIntact no; fi
found=$(find_in_places f | head -n $((most_files + 1)))
[ "$(printf '%s\n' "$found" | wc -l)" -le "$most_files" ] ||
  fail "there are more than $most_files files in $patterns"
printf '%s\n' "$found" | while IFS= read -r path; do
  [ ! -f "$path" ] || report_file "$path"
done || exit 20
find_in_places l | head -n "$most_files" | sed 's/^/brokenLinks=/'
report_others
exit 0
