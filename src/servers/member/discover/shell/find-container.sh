# Reads the container of a server from Docker or Podman. Read-only.

# container_of CGROUP_FILE
# Finds the container by its id of 64 digits in /proc/PID/cgroup, and prints one line:
#   PROGRAM|NAME|RESTART_POLICY|NETWORK|PUBLISHED_PORTS|MOUNT|MOUNT...
# For example: docker|zk|always|bridge|2181/tcp=2181 2888/tcp=2888 |/data=/srv/zk/data
# A mount is PATH_IN_THE_CONTAINER=PATH_ON_THE_HOST. Prints nothing if neither program knows the container.
container_of() {
  container=$(sed -n 's/.*\([0-9a-f]\{64\}\).*/\1/p' "$1" 2>/dev/null | head -n 1)
  [ -n "$container" ] || return 0
  for program in docker podman; do
    command -v "$program" >/dev/null 2>&1 || continue
    # shellcheck disable=SC2016 # The variables belong to the Go template.
    found=$("$program" inspect -f '{{.Name}}|{{.HostConfig.RestartPolicy.Name}}|{{.HostConfig.NetworkMode}}|{{range $port, $places := .HostConfig.PortBindings}}{{range $places}}{{$port}}={{.HostPort}} {{end}}{{end}}{{range .Mounts}}|{{.Destination}}={{.Source}}{{end}}' "$container" 2>/dev/null) || continue
    printf '%s\n' "$program|${found#/}"
    return 0
  done
}

# lacks_unit UNIT
# Whether the label PODMAN_SYSTEMD_UNIT names no unit of the system. podman-compose gives each container this label, but
# its unit is optional, and an instance of a template. Fails if systemd gives no answer.
lacks_unit() {
  command -v systemctl >/dev/null 2>&1 || return 0
  case $1:$(systemctl show -p LoadState,ActiveState,UnitFileState "$1" 2>/dev/null) in
    *=activ* | *=enabled*) return 1 ;;
    *LoadState=not-found* | podman-compose@*LoadState=*) return 0 ;;
    *) return 1 ;;
  esac
}

# starter_of CONTAINER
# Takes the line of container_of. Prints what creates or starts the container again, besides its restart
# policy:
#   unit UNIT      this systemd unit runs the container; Podman can have written it
#   compose UNIT   this unit starts the containers of the container's Compose folder
#   again PROGRAM  an orchestrator or a supervisor starts the container again
#   removed        the container was created with --rm, and nothing creates it again
starter_of() {
  [ -n "$1" ] || return 0
  program=${1%%|*}
  name=${1#*|}
  name=${name%%|*}
  details=$("$program" inspect -f '{{json .HostConfig}}{{json .Config.Labels}}' "$name" 2>/dev/null)
  label() { printf '%s\n' "$details" | sed -n "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p"; }

  # First, the labels of the container.
  case $details in
    *'"com.docker.swarm.'*) echo 'again Docker Swarm'; return ;;
    *'"io.kubernetes.'*) echo 'again Kubernetes'; return ;;
    *'"com.hashicorp.nomad.'*) echo 'again Nomad'; return ;;
    *'"com.amazonaws.ecs.'*) echo 'again Amazon ECS'; return ;;
    *'"PODMAN_SYSTEMD_UNIT":'*)
      labelled=$(label PODMAN_SYSTEMD_UNIT)
      if ! lacks_unit "$labelled"; then echo "unit $labelled"; return; fi
      if systemctl --user show -p ActiveState,UnitFileState "$labelled" 2>/dev/null | grep -qE '=(activ|enabled)'; then
        echo "again the user unit $labelled"; return
      fi ;;
  esac

  # Second, a `docker run` or `docker start` that waits for the container. Its parent can be a supervisor. It
  # can also be the main process of a unit, or the child of a unit's script.
  # shellcheck disable=SC2013 # The loop reads numbers.
  for client in $(grep -lsaE '^[^ ]*(docker|podman)' /proc/[0-9]*/cmdline | tr -dc '0-9\n'); do
    tr '\0' ' ' 2>/dev/null <"/proc/$client/cmdline" |
      grep -qE "^[^ ]*(docker|podman) (.* )?(run .*--name[= ]|start (.* )?)$name " || continue
    above=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$client/status" 2>/dev/null)
    parent=$(cat "/proc/$above/comm" 2>/dev/null)
    case $parent in supervisord | runsv | monit | s6-supervise) echo "again $parent"; return ;; esac
    unit=$(sed -n 's|.*/\([^/]*\.service\).*|\1|p' "/proc/$client/cgroup" | head -n 1)
    main=$(systemctl show -p MainPID "${unit:-none}" 2>/dev/null)
    case ${main#MainPID=}:$(readlink "/proc/$above/exe") in
      "$client":* | "$above":*sh) echo "unit $unit"; return ;;
    esac
  done

  # Third, an active or enabled unit whose ExecStart names the container, or runs Compose in the container's
  # folder. A unit of Compose does not count if it is disabled, never restarts, and no other unit pulls it
  # in: nothing starts such a unit again.
  found=$(systemctl show -p Id,ActiveState,UnitFileState,Restart,ExecStart,WorkingDirectory,WantedBy,RequiredBy,BoundBy,TriggeredBy '*.service' 2>/dev/null |
    awk -v RS= -v name="$name" -v folder="$(label 'com\.docker\.compose\.project\.working_dir')" '
      !/ExecStart=[^\n]*(docker|podman)/ || !/ActiveState=a|UnitFileState=enabled/ { next }
      { unit = $0; sub(/^(.*\n)?Id=/, "", unit); sub(/\n.*/, "", unit) }
      $0 ~ "(run [^\n]*--name[= ]|start ([^\n]* )?)" name " " { print "unit " unit; exit }
      folder == "" || !/compose( [^\n]*)? (up|(re)?start)[ ;&]/ { next }
      /UnitFileState=disabled/ && /Restart=no/ && !/By=[^\n]/ { next }
      {
        count = split($0, words, /[\n =!;"\047]+/)
        for (i = 1; i <= count; i++) {
          sub(/\/([^\/]*[.]ya?ml)?$/, "", words[i])
          if (words[i] == folder) { print "compose " unit; exit }
        }
      }')
  if [ -n "$found" ]; then printf '%s\n' "$found"
  else case $details in *'"AutoRemove":true'*) echo removed ;; esac
  fi
}
