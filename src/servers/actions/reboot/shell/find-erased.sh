# Finds the files of a server that a reboot would delete, or would leave on a disk that is not mounted. Read-only.

. ./boot.sh

# say_erased ROLE PATH: prints `erased` if PATH would be missing after a reboot. erased-files.ts explains the fields.
# A third argument is the source of a mount on the way to PATH, and is followed instead.
say_erased() {
  places_of "${3:-$2}" | while IFS= read -r place; do
    cause=$(cause_of "$place")
    if [ -n "$cause" ]; then
      say erased "$(printf '%s\t' "$1" "$2" "$place")$cause"
      break
    fi
    # A bind mount or an image file is lost with its source.
    [ "$#" -gt 2 ] || mounts_of "$place" | while read -r _ _ point; do
      source=$(fstab_line "$point" | cut -f 1)
      case $source in /dev/* | //*) ;; /*) say_erased "$1" "$2" "$source" ;; esac
    done
  done
}

# places_of PATH: prints each link on the way to PATH, and then its real path. The server needs all of them.
places_of() (
  real='' rest=$1/ links=0
  while [ -n "$rest" ] && [ "$links" -lt 40 ]; do
    name=${rest%%/*}
    rest=${rest#*/}
    case $name in
      '' | .) ;;
      ..) real=${real%/*} ;;
      *)
        if [ -L "$real/$name" ]; then
          printf '%s\n' "$real/$name"
          links=$((links + 1))
          rest=$(readlink "$real/$name")/$rest
          case $rest in /*) real='' ;; esac
        else
          real=$real/$name
        fi
        ;;
    esac
  done
  printf '%s\n' "$real"
)

# cause_of PLACE: prints why a reboot loses PLACE, a tab, and the folder or file that is responsible. Otherwise nothing.
cause_of() {
  # Whether a boot empties /tmp depends on the release of the system, which the command of --while-stopped can change.
  for folder in /tmp /run /var/run; do
    case $1 in "$folder"/*) printf 'temporary\t%s' "$folder" && return ;; esac
  done
  folder=$1
  while [ -L "$folder" ] || [ ! -e "$folder" ]; do folder=$(dirname "$folder"); done
  case $(stat -f -c %T "$folder" 2>/dev/null) in
    tmpfs | ramfs) printf 'memory\t%s' "$(mounts_of "$1" | tail -n 1 | cut -d ' ' -f 3-)" && return ;;
  esac
  rule_for "$1" | grep . || unmounted_on "$1"
}

# Prints `TYPE PATTERN FILE` for each rule with which systemd-tmpfiles deletes at a boot (tmpfiles.d(5)). A file in
# an earlier folder hides those of the same name.
# shellcheck disable=SC2016 # The fields are those of awk.
removing_rules() {
  names=/
  for file in /etc/tmpfiles.d/*.conf /usr/local/lib/tmpfiles.d/*.conf /usr/lib/tmpfiles.d/*.conf; do
    case $names in *"/${file##*/}/"*) continue ;; esac
    names=$names${file##*/}/
    [ ! -f "$file" ] || [ ! -r "$file" ] || printf '%s\0' "$file"
  done | xargs -0 awk '$1 ~ /^[DRr][^A-Za-z]*$/ { gsub(/"|\/+$/, "", $2); print substr($1, 1, 1), $2, FILENAME }' /dev/null
}
rules=$(removing_rules)

# rule_for PLACE: `D` empties a folder, `R` deletes a tree, and `r` deletes a file.
rule_for() {
  printf '%s\n' "$rules" | while read -r type pattern file; do
    # shellcheck disable=SC2254 # It is a pattern.
    case $type:$1 in
      [DR]:$pattern/* | [Rr]:$pattern) printf 'rule\t%s' "$file" && break ;;
    esac
  done
}

# mounts_of PLACE: prints `TYPE DEVICE POINT` for each mount on the way to PLACE, except that of the root folder.
mounts_of() {
  awk '{ for (i = 7; $i != "-" && i < NF; i++); point = $5; gsub(/\\040/, " ", point); print $(i + 1), $(i + 2), point }' \
    /proc/self/mountinfo | while read -r type device point; do
    case $1/ in "$point"/*) printf '%s\n' "$type $device $point" ;; esac
  done
}

# unmounted_on PLACE: like `cause_of`, for the first mount on the way that a boot does not bring back.
unmounted_on() {
  mounts_of "$1" | while read -r type device point; do
    case $type:$device in
      *:/dev/ram[0-9]* | *:/dev/zram[0-9]*) printf 'memory\t%s' "$point" && break ;;
      # An automounter mounts what is below it, and ZFS has its own list of mounts.
      autofs:*) break ;;
      zfs:*) continue ;;
    esac
    ! is_mounted_at_boot "$point" || continue
    # Without systemd, nothing shows whether the manager of a container has made the mount.
    if ! has_systemd && grep -qsz '^container=' /proc/1/environ; then type=container-mount; else type=mount; fi
    printf '%s\t%s' "$type" "$point"
    break
  done
}

# fstab_line POINT: prints the source and the options of the line for this mount point, with a tab between them.
fstab_line() {
  awk '$1 !~ /^#/ && $2 ~ /^\// { line = $1 "\t" $2 "\t" $4; gsub(/\\040/, " ", line); print line }' /etc/fstab 2>/dev/null |
    while IFS=$(printf '\t') read -r source listed options; do
      [ "$(readlink -f "$listed")" != "$1" ] || printf '%s\t%s\n' "$source" "$options"
    done | tail -n 1
}

# is_mounted_at_boot POINT: by a line of /etc/fstab, or by what systemd knows:
# - An active mount without a start time is older than systemd. The initial RAM disk or the manager of a container
#   has made it.
# - systemd keeps the unit of a line that was deleted from /etc/fstab.
# - Of the units in /run, only those of generators return.
# - Any other unit counts if a further unit starts it.
is_mounted_at_boot() {
  line=$(fstab_line "$1" | cut -f 2- | sed 's/.*/,&,/')
  case $line in
    '' | *,noauto,*) ;;
    *) return 0 ;;
  esac
  has_systemd || return 1
  systemctl show -p ActiveState -p ActiveEnterTimestampMonotonic -p FragmentPath -p SourcePath \
    -p WantedBy -p RequiredBy -p TriggeredBy "$1" 2>/dev/null | awk -F = -v line="$line" '
    { unit[$1] = $2 }
    END {
      if (unit["ActiveState"] == "active" && unit["ActiveEnterTimestampMonotonic"] == "0") exit 0
      if (unit["SourcePath"] == "/etc/fstab" && line == "") exit 1
      if (unit["FragmentPath"] == "" || unit["FragmentPath"] ~ /^\/run\/systemd\/(transient|system)\//) exit 1
      exit unit["WantedBy"] unit["RequiredBy"] unit["TriggeredBy"] == ""
    }'
}
