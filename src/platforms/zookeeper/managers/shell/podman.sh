# Decides whether Podman starts a container after a reboot. Podman has no daemon: podman-restart.service
# starts the containers that have a restart policy.

# podman_enabled ID
podman_enabled() {
  case $(podman inspect -f '{{.HostConfig.RestartPolicy.Name}}' "$1") in
    '' | no) false ;;
    *) systemctl is-enabled --quiet podman-restart.service 2>/dev/null ;;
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
