# Decides whether Podman starts a container after a reboot. Podman has no daemon: podman-restart.service
# starts the containers that its filter selects. In Podman 4.3 that is only the restart policy `always`. The
# later filter should-start-on-boot adds `unless-stopped`.

# podman_enabled ID
podman_enabled() {
  restart_policy=$(podman inspect -f '{{.HostConfig.RestartPolicy.Name}}' "$1")
  case $restart_policy in '' | no) return 1 ;; esac
  systemctl is-enabled --quiet podman-restart.service 2>/dev/null || return 1
  case $(systemctl show -p ExecStart podman-restart.service 2>/dev/null) in
    *"restart-policy=$restart_policy"*) true ;;
    *should-start-on-boot*) [ "$restart_policy" != on-failure ] ;;
    *restart-policy=*) false ;;
    # An operator's own command can start any container.
    *) true ;;
  esac
}

# podman_disable ID NAME
# Before Podman 5.1, `podman update` has no --restart. That matters only if a reboot starts the container.
podman_disable() {
  podman update --restart no "$2" >/dev/null 2>&1 && return 0
  if podman_enabled "$1"; then
    printf '%s\n' "this podman can't change the restart policy of $2: create it again with --restart no, or run systemctl disable podman-restart.service"
    exit 1
  fi
}
