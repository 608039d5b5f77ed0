# Describes the servers of containers that have no process: by what the engine keeps, or else by the `docker run` of the
# unit that creates the container. Read-only.
#
# The functions share these variables:
#   stopped_container  the line of container_of
#   container_words    its arguments, and its variables as NAME=value, one in a line
#   container_image    its image and its working folder

# shellcheck disable=SC2034 # describe-server.sh uses the variables.

. ./describe-server.sh
. ./list-containers.sh
. ./container-files.sh
: "${image_files?}" # A list: where the usual images have their zoo.cfg.

# run_words UNIT
# Prints the command of the unit, one word in a line. `--name=zk` becomes two words.
run_words() {
  systemctl show -p ExecStart "$1" 2>/dev/null </dev/null | sed -n 's/^.*argv\[\]=\([^;]* run .*\) ; ignore_errors=.*/\1/p' |
    sed -E 's/ (--[a-z-]+)=/ \1 /g' | tr -s ' ' '\n'
}

# values_of PATTERN
# Prints the value of each option in container_words that has such a name.
values_of() { printf '%s\n' "$container_words" | awk -v option="^($1)\$" 'last ~ option { print } { last = $0 }'; }

# planned_container ENGINE NAME
# Prints the line that container_of would print after the command in container_words has run.
planned_container() {
  restart=$(values_of --restart)
  network=$(values_of '--net|--network' | head -n 1)
  ports=$(values_of '-p|--publish' | sed 's|/tcp$||' | awk -F : 'NF > 1 { printf "%s/tcp=%s ", $NF, $(NF - 1) }')
  printf %s "$1|$2|${restart:-no}|${network:-bridge}|$ports"
  {
    values_of '-v|--volume'
    values_of --mount | awk -F , '{
      from = to = ""
      for (i = 1; i <= NF; i++) {
        if (sub(/^(source|src)=/, "", $i)) from = $i
        else if (sub(/^(target|destination|dst)=/, "", $i)) to = $i
      }
      print from ":" to
    }'
  } | while IFS=: read -r place inside _; do
    case $place in /* | '') ;; *) place=$("$1" volume inspect -f '{{.Mountpoint}}' "$place" 2>/dev/null </dev/null) ;; esac
    [ -z "$place" ] || [ -z "$inside" ] || printf %s "|${inside%/}=${place%/}"
  done
}

# read_container ENGINE ID
# Sets the shared variables from the engine. Fails if it has no such container. In a crash loop, `docker run --rm` can
# remove it between the two questions.
read_container() {
  stopped_container=$(echo "$2" | container_of -)
  [ -n "$stopped_container" ] || return 1
  inspected=$("$1" container inspect -f '{{.Config.Image}} {{.Config.WorkingDir}}{{println}}{{range .Args}}{{println .}}{{end}}{{range .Config.Env}}{{println .}}{{end}}' "$2" 2>/dev/null) ||
    return 1
  container_words=$inspected
  container_image=$(printf '%s\n' "$container_words" | head -n 1)
}

# read_unit UNIT
# Sets the shared variables from the unit's container, or from its command if that container does not exist. Sets `created`
# to ENGINE|NAME.
read_unit() {
  container_words=$(run_words "$1")
  set -- "$(printf '%s\n' "$container_words" | sed -nE 's#^(.*/)?(docker|podman)$#\2#p' | head -n 1)" "$(values_of --name | head -n 1)"
  created="$1|$2"
  [ -n "$1" ] && [ -n "$2" ] || return 1
  case $engines in *"$1"*) ;; *) return 1 ;; esac
  ! read_container "$1" "$("$1" container inspect -f '{{.Id}}' "$2" 2>/dev/null </dev/null)" || return 0
  stopped_container=$(planned_container "$1" "$2")
  container_image=$(printf '%s\n' "$container_words" | grep -E 'zookeeper:[^/]*$')
  container_words=$container_words$(echo; values_of --env-file | while IFS= read -r name; do awk 1 "$name" 2>/dev/null; done)
}

# find_settings USUAL_FILE...
# Sets `settings_path` and `settings_text` to the zoo.cfg of the container and its text in Base64. Images of Kafka have such a
# file too, with neither a server list nor a volume for its data.
find_settings() {
  for settings_path in $(printf '%s\n' "$container_words" | grep -E '^/[^ ]*\.(cfg|properties)$') "$@"; do
    settings_text=$(container_file "$stopped_container" "$settings_path" | head -c 200000 | base64 | tr -d '\n')
    text=$(echo "$settings_text" | base64 -d)
    if printf '%s\n' "$text" | grep -qaE '^[[:space:]]*(server\.|dynamicConfigFile)' ||
      mounted_path "$stopped_container" "$(printf '%s\n' "$text" | sed -n 's/^dataDir=//p' | tail -n 1)" >/dev/null; then
      return 0
    fi
  done
  return 1
}

# Prints texts that can name the release, the most certain first: the jars on the class path, the home folder in the
# official image, Bitnami's variable, the jars in Confluent's image, and the tag. Confluent's tags are not those of ZooKeeper.
container_releases() {
  printf '%s\n' "$container_words" | tr : '\n' | grep -E '^/.*(\.jar|/\*)$' | while IFS= read -r name; do
    mounted_path "$stopped_container" "$name" || echo "$name"
  done | jar_versions ''
  printf '%s\n' "${container_image#* }" | sed -nE 's/.*zookeeper-(3\.[0-9]+\.[0-9]+).*/\1/p'
  case $1 in
    /opt/bitnami/*) printf '%s\n' "$container_words" | sed -nE 's/^(APP|BITNAMI_IMAGE)_VERSION=(3\.[0-9]+\.[0-9]+).*/\2/p' ;;
    /etc/kafka/*) container_archive "$stopped_container" /usr/share/java/kafka | tar -tf - 2>/dev/null | jar_versions '' ;;
  esac
  printf '%s\n' "$container_image" | sed -nE 's#^([^ ]*/)?zookeeper:(3\.[0-9]+\.[0-9]+).*#\2#p'
}

# describe_container STARTER
# Prints the keys of describe-server.sh. It skips those about services and scripts of the host, which take most of the time.
describe_container() {
  eval "find_settings $image_files" || return 1
  is_wanted "$(mounted_path "$stopped_container" "$settings_path")" || return 0
  name=${stopped_container#*|}
  set -- "$1" "$settings_path" "${name%%|*}"
  case $1 in 'unit '*) unit=${1#* } ;; *) unit= ;; esac
  id=0 script=
  say pid 0
  for key in user umask output arguments javaEnv ownNetwork zkServer beganAt; do say "$key" ''; done
  say_unit
  say_service_file
  say_installer
  say_owner_signs 0
  say definedBy "$3"
  say isContainer yes
  say container "$stopped_container"
  say containerStarter "$1"
  case $container_image in *' /'*) say folder "${container_image#* }" ;; *) say folder / ;; esac
  say configuration "$2"
  say text "$settings_text"
  printf '%s\n' "$container_words" | grep -E '^[A-Za-z_][A-Za-z0-9_]*=' | tr '\n' '\0' | say64 environment
  say version "$(container_releases "$2" | head -n 1)"
}

# Describes each server, and prints a `trace` for what can have one but shows no zoo.cfg. See `ServerTrace` in ../traces.ts.
describe_containers() {
  engines=$(container_engines)
  of_units=
  for creator in $(container_units); do
    if read_unit "$creator"; then
      of_units="$of_units $created "
      ! describe_container "unit $creator" || continue
    fi
    say trace "unit $creator"
  done
  for engine in $engines; do
    candidates=$(likely_containers "$engine") || say trace "silent-engine $engine"
    for candidate in $candidates; do
      read_container "$engine" "$candidate" || continue
      name=${stopped_container#*|}
      existing=${name%%|*}
      case $of_units in *" $engine|$existing "*) continue ;; esac
      describe_container "$(starter_of "$stopped_container")" || say trace "container $engine $existing"
    done
  done
  case $engines in *docker*) ;; *) [ ! -d /var/lib/docker ] || say trace 'stopped-engine docker' ;; esac
}
