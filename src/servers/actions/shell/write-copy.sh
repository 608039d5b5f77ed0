# Writes a zoo.cfg that only a container has. host.sh has made `configuration` a copy of it.

. ../../member/shell/host.sh

# container_field TEMPLATE
container_field() {
  "$container_program" container inspect -f "$1" "$container_name"
}

# zoo.cfg can contain passwords, so other accounts must not read the kept file.
keep_copy() {
  draft=$(mktemp "$kept_configuration.XXXXXX") || return 1
  if cat "$configuration" >"$draft" && mv -fT "$draft" "$kept_configuration"; then return 0; fi
  rm -f "$draft"
  return 1
}

# Bitnami's image writes java.env, with the heap size, and its JAAS file only together with a missing zoo.cfg. So a
# container that gets zoo.cfg before its first start would lack them. A temporary container writes them instead. It
# has the same image and variables, but no network and no data, and starts no server: the entry point runs its
# set-up if any argument is /run.sh. With the id 1, that set-up would wait for a quorum.
write_bitnami_files() (
  # The other mounts can have passwords that variables name.
  set --
  while IFS='=' read -r mount place; do
    case $data_in_container/ in "$mount"/*) continue ;; esac
    case $log_in_container/ in "$mount"/*) continue ;; esac
    case $mount in /opt/bitnami/zookeeper/logs) ;; /*) set -- "$@" -v "$place:$mount:ro" ;; esac
  done <<END
$container_mounts
END
  container_field '{{range .Config.Env}}{{println .}}{{end}}' | grep -E '^[A-Za-z_][A-Za-z0-9_]*=' >"$copy/variables"
  # shellcheck disable=SC2016 # The shell in the container expands it.
  "$container_program" run --rm --network none --log-driver none --user "$user" --entrypoint sh \
    --env-file "$copy/variables" -e ZOO_SERVER_ID=2 "$@" "$(container_field '{{.Image}}')" -c '
      [ -x "$1" ] || exit 0
      "$1" true /run.sh >&2 && cd "$2" && set -- || exit
      for file in *; do [ "$file" = zoo.cfg ] || [ ! -f "$file" ] || [ ! -w "$file" ] || set -- "$@" "$file"; done
      [ $# = 0 ] || tar -cf - "$@"' \
    sh /opt/bitnami/scripts/zookeeper/entrypoint.sh "${path_in_container%/*}" </dev/null >"$copy/archive" 2>"$copy/errors" ||
    { tail -n 3 "$copy/errors"; exit 1; }
  [ ! -s "$copy/archive" ] || unpack_archive
)

unpack_archive() {
  "$container_program" cp - "$container_name:${path_in_container%/*}/" <"$copy/archive"
}

# Copies the changed zoo.cfg into the container.
write_copy() {
  [ -n "$copy" ] || return 0
  if ! user=$(container_field '{{.Config.User}}'); then
    [ "$container_is_recreated" = yes ] && keep_copy
    return
  fi
  [ ! -e "$kept_configuration" ] || keep_copy || return 1
  case $container_has_file:$path_in_container in no:/opt/bitnami/*) write_bitnami_files || return 1 ;; esac
  # `docker cp -a` fails for a user that /etc/passwd of the image lacks, such as Bitnami's 1001.
  case $container_program:$user in
    docker:[0-9]*)
      case $user in *:[0-9]*) group=${user#*:} ;; *) group=0 ;; esac
      tar -cf - --numeric-owner --owner="${user%:*}" --group="$group" -C "${configuration%/*}" "${configuration##*/}" >"$copy/archive" &&
        unpack_archive
      ;;
    *) "$container_program" cp -a "$configuration" "$container_name:$path_in_container" ;;
  esac && sync
}
