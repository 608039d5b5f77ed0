// Shell text that finds the files of a server on its host.

import { quote } from '../../../remote/quote.js';
import type { ContainerName } from '../host-keys.js';

/**
 * The start of a command that runs in the container. `account`: as a word of a shell. The command then also
 * gets the standard input.
 */
export function execIn({ program, name }: ContainerName, account?: string): string {
  return account === undefined
    ? `${program} exec ${quote(name)}`
    : `${program} exec -i -u ${account} ${quote(name)}`;
}

/**
 * For a server outside of containers:
 * - `on_host PATH` prints the path on the host. Exit status 1: only the container has it.
 * - `copy`: a folder with a copy of `zoo.cfg`, if only the container has that file. `configuration` is in it.
 * - `read_copy` copies the file again. `write_copy` writes it back.
 * - `found_pid`: the process of a container at the start of the script, 0 if it is stopped. Empty: unknown.
 */
export const hostFiles = `copy= found_pid=
on_host() { printf %s "$1"; }
read_copy() { :; }
write_copy() { :; }
`;

/**
 * {@link hostFiles} for a server in a container. The official image has no volume for `zoo.cfg`. Copies also
 * work for a stopped container. A file in a mounted folder is changed on the host, because that can be done
 * atomically.
 *
 * `container_root` prints the folder of a running container. A file is read there in a fraction of the time
 * of `docker cp`. Status 1: a link in the path would lead to a file of the host, or the host has other
 * numbers for the accounts.
 */
export function containerFiles({ program, name, mounts }: ContainerName): string {
  const format = '{{.State.Pid}}{{range .Mounts}}{{println}}{{.Destination}}={{.Source}}{{end}}';
  const known =
    mounts === undefined
      ? `$(${program} inspect -f '${format}' ${quote(name)} 2>/dev/null)`
      : quote(mounts.join('\n'));
  const file = `${quote(`${name}:`)}"$inside"`;
  return `copy=
mounts=${known}
found_pid=${mounts === undefined ? '${mounts%%[!0-9]*}' : ''}
on_host() {
  found=$1
  longest=0
  while IFS== read -r mount place; do
    case $1/ in "$mount"/*) ;; *) continue ;; esac
    if [ "\${#mount}" -gt "$longest" ]; then longest=\${#mount}; found=$place\${1#"$mount"}; fi
  done <<END
$mounts
END
  printf %s "$found"
  [ "$longest" -gt 0 ]
}
container_root() {
  root=/proc/\${found_pid:-0}/root
  read -r _ first _ 2>/dev/null <"\${root%/root}/uid_map" && [ "$first" = 0 ] || return 1
  above=$inside
  while [ -n "$above" ]; do
    [ ! -L "$root$above" ] || return 1
    above=\${above%/*}
  done
  printf %s "$root"
}
read_copy() {
  [ -n "$copy" ] || return 0
  rm -f "$configuration"
  ! root=$(container_root) || ! cp -a "$root$inside" "$configuration" 2>/dev/null || return 0
  text=$(${program} cp -a ${file} "$configuration" 2>&1) || case $text in
    *'o such '* | *'ould not find'* | *'not be found'*) ;;
    *) fail configuration "$text" ;;
  esac
}
write_copy() { [ -z "$copy" ] || { ${program} cp -a "$configuration" ${file} && sync; }; }
data=$(on_host "$data")
log=$(on_host "$log")
inside=$configuration
configuration=$(on_host "$inside") || {
  copy=$(mktemp -d) || fail write 'no temporary folder'
  trap 'rm -rf "$copy"' EXIT
  configuration=$copy$inside
  mkdir -p "$(dirname "$configuration")"
  read_copy
}
`;
}
