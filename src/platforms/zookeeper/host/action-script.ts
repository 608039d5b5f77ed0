// The script of each action. It can be killed at any point and run again.

import { quote } from '../../../remote/quote.js';
import type { FormerAction, FormerList } from '../../../engine/contract/former-action.js';
import { hostFunctions, type HostView, outdatedName, stampName } from './host-view.js';
import { stampedRestart } from './restart-script.js';
import { receivedBytes, serverLog } from './server-log.js';
import { owners, type Ownership } from './ownership.js';
import { connectionFunctions } from './close-connections.js';
import { secondChanges } from './second-server.js';

/**
 * The script of an action. `seed`, `install`, `join` and `update` read base64 lines from standard input: `zoo.cfg`, the text for
 * `dynamicFile`, `myid`, and the stamp. `actionReport` parses the output. `ownership`: of another member, for new
 * files and folders. `dynamicFile`: the file with the server list; null: the list is in `zoo.cfg`.
 */
export function actionScript(
  host: HostView,
  action: Exclude<FormerAction, FormerList>,
  ownership: Ownership,
  dynamicFile: string | null,
): string {
  const opening = scriptStart(host, ownership, dynamicFile, 'isInUse' in action);
  switch (action.kind) {
    case 'stop':
      return `${opening}${action.isLeaving === true ? stopForGood : 'stop_server'}\n`;
    case 'fence':
      // A service manager can wait before it starts a crashed server again.
      return `${opening}${action.isSeed === true ? removeSeed : ''}block_server; disable_server; ! alive || fail still-running "$pid"; stop_server; say did 'no process runs'\n`;
    case 'start':
      return `${opening}enable_server; alive || start_server\n`;
    case 'update':
      return `${opening}${readFiles}${action.noRestart === true ? 'keep_time=yes; write_files' : action.stamp === undefined ? restart : stampedRestart(host, action)}\n`;
    case 'seed':
    case 'install': {
      const start = action.kind === 'seed' ? seed : install(action.leftovers);
      return `${opening}${readFiles}leftovers=${action.leftovers}
${action.leftovers === 'keep' ? '' : prepareDisk}${start}`;
    }
    case 'join':
      return `${opening}${readFiles}leftovers=${action.leftovers}
${action.leftovers === 'keep' ? '' : prepareDisk}${join}`;
  }
}

/** The functions that all scripts for actions have. */
export function scriptStart(
  host: HostView,
  ownership: Ownership,
  dynamicFile: string | null,
  isInUse = false,
): string {
  return `${hostFunctions(host)}dynamic=${quote(dynamicFile ?? '')}\n${owners(ownership)}${changes(host, isInUse)}${secondChanges}`;
}

/** A standalone server has no `myid`, and ignores one. With a server list and without `myid`, it would not start after a reboot. */
const restart =
  '[ -e "$data/myid" ] || put "$data/myid" "$myid"; put_configuration; enable_server; stop_server; start_server';

/** A server that could not be stopped must be able to start again. Without output, a lost connection can't end the script in between. */
const stopForGood = `block_server >/dev/null
(stop_server) || { status=$?; allow_server >/dev/null; exit "$status"; }`;

/**
 * Removes the stamp last: after an interruption, the run still knows that the data are a copy. Without the old configuration, another
 * try starts with a copy of a member's again.
 */
const removeSeed = `stop_server
text=$(remove_data 2>&1 && sync && rm -f "$data/${stampName}" "$data/myid" 2>&1) ||
  fail write "$text"
say did "removed the copied data in $data"
# No command deletes a file in a stopped container.
if [ -n "$copy" ]; then put "$configuration" ''
elif [ -e "$configuration" ]; then
  text=$(mv -f "$configuration" "$configuration.removed" 2>&1) || fail write "$text"
  say did "renamed $configuration to $configuration.removed"
fi
`;

/** Reads the standard input of a script that writes the files of a server. */
export const readFiles = `read -r zoo_cfg; read -r list; read -r myid; read -r stamp
`;

/**
 * Writes the stamp after the wipe and before the first start. So data without this stamp are never from this install, and data
 * with it are never wiped. Removes the old stamp first: an interrupted wipe must not leave it beside half of its data.
 */
const prepareDisk = `if [ "$(cat "$data/${stampName}" 2>/dev/null)" != "$(printf %s "$stamp" | base64 -d)" ]; then
  ! alive || fail installed-otherwise "$pid"
  end_second "$(printf %s "$stamp" | base64 -d)"
  if has_data; then
    # The folder of the first file that was found: the logs can have one of their own.
    [ "$leftovers" = wipe ] || fail leftovers "\${entry%/*}"
    text=$(rm -f "$data/${stampName}" 2>&1 && remove_data 2>&1 && rm -f "$data/myid" 2>&1) ||
      fail write "$text"
    sync
    say did "wiped $data"
  fi
  make_folder "$data" "$data_owner"
  make_folder "$log" "$log_owner"
  for file in "$configuration" \${dynamic:+"$dynamic"}; do
    make_folder "$(dirname "$file")" "$configuration_folder_owner"
  done
  text=$(rm -f "$configuration".dynamic.* 2>&1) || fail write "$text"
  [ -z "$copied" ] || take_copy
  remove_second
  put "$data/${stampName}" "$stamp"
fi
`;

/**
 * A seed that runs already has served no data yet. Unless it receives them right now, it restarts: its files or its host can have been
 * corrected.
 */
const seed = `${receivedBytes}put_configuration
enable_server
if alive; then
  before=$(received); sleep 2; after=$(received)
  if [ "$changed" = yes ] || [ "$((\${after:-0} - \${before:-0}))" -lt 100000 ]; then stop_server; fi
fi
alive || start_server
`;

/**
 * A seed stops before its files change: a running server with another id than its files would be in no known state. The operator's own
 * tool can have changed all of them already. Data that are kept
 * get the stamp after the files: a stamp without them would be in no known state either.
 */
const install = (leftovers: 'refuse' | 'wipe' | 'keep'): string => `${stopOther}
put_configuration
${leftovers === 'keep' ? `put "$data/${stampName}" "$stamp"` : ''}
enable_server
if [ "$changed" = yes ]; then stop_server; fi
alive || start_server
`;

const stopOther = `if alive && {
  [ "$(cat "$data/myid" 2>/dev/null)" != "$(printf %s "$myid" | base64 -d)" ] ||
    [ "$(cat "$data/${outdatedName}" 2>/dev/null)" = "$(process_name "$pid")" ]
}; then stop_server; fi`;

/**
 * A running server keeps its list up to date. A stopped one would start with its last list. If that does not contain the server,
 * the server ends at once ("My id … not in the peer list"; seen on 3.8.0).
 */
const join = `if ! alive; then
  text=$(rm -f "$configuration".dynamic.* 2>&1) || fail write "$text"
  put_configuration
fi
enable_server
alive || start_server
`;

/**
 * Shell functions that change a host. The output of commands goes to a file, because a daemon can keep it open. Each script has
 * its own names for temporary files: on a busy disk the rename of a killed script can still finish.
 */
function changes(host: HostView, isInUse: boolean): string {
  const { start, stop, enable, disable } = host.commands;
  return `${serverLog(host)}${isInUse ? connectionFunctions([host.ports.quorumPort, host.ports.clientPort]) : ''}changed=no
reader=
# After a lost connection an earlier script can still run. Two scripts would undo each other's actions. The lock ends with the
# script: the commands do not inherit it.
place=$data
until [ -d "$place" ]; do place=$(dirname "$place"); done
if command -v flock >/dev/null 2>&1 && [ -r "$place" ]; then
  exec 9<"$place"
  flock -w 100 9 || fail busy "$place"
  read_copy
fi
attempt() {
  output=$(mktemp) || fail write 'no temporary file'
  # The command can hold secret values of variables, and all accounts can read the arguments of processes.
  command=$2 sh -c 'text=$command; unset command; eval "$text"' >"$output" 2>&1 </dev/null 9<&-
  status=$?
  text=$(tail -c 1000 "$output"); rm -f "$output"
  [ "$status" -eq 0 ] && return 0
  if [ "$1" = start ] && [ -z "$text" ]; then text=$(server_log); fi
  fail "$1" "status $status: $text"
}
write_id() { put "$data/myid" "$(printf '%s\n' "$1" | base64 | tr -d '\n')"; }
block_server() {
  if alive; then reader=$(process_name "$pid"); fi
  read_id
  case $id in '' | *"$mark") ;; *) write_id "$id$mark" ;; esac
  reader=
}
allow_server() {
  read_id
  case $id in *"$mark") write_id "\${id%"$mark"}" ;; esac
}
enable_server() {
  allow_server
  attempt enable ${quote(enable)}
  say did 'enabled across reboots'
}
disable_server() { attempt disable ${quote(disable)}; say did 'disabled across reboots'; }
stop_server() {
  ${isInUse ? 'close_at_end' : ''}
  attempt stop ${quote(stop)}
  ! alive || fail still-running "$pid"
  say did 'stopped'
}
start_server() {
  attempt start ${quote(start)}
  alive || fail not-running "$(server_log)"
  say did "started, process $pid"
}
put() {
  target=$(readlink -f "$1") || fail write "no folder for $1"
  rm -f "$target".succession.*
  if [ -e "$target" ] && [ "$(base64 "$target" 2>/dev/null | tr -d '\\n')" = "$2" ]; then return 0; fi
  temporary="$target.succession.$$"
  # The copy of an existing file must not be readable by other accounts.
  text=$( { [ ! -e "$target" ] || umask 077; printf %s "$2" | base64 -d >"$temporary"; } 2>&1) || fail write "$text"
  if [ -e "$target" ]; then
    chmod --reference="$target" "$temporary"
    chown --reference="$target" "$temporary" 2>/dev/null
  else own "$temporary" "\${3:-}"
  fi
  # A running server with other observers still has the voters in its file.
  if [ -n "\${keep_time:-}" ] && [ -e "$target" ]; then touch -r "$target" "$temporary"; fi
  if [ -n "$reader" ]; then printf %s "$reader" >"$data/${outdatedName}"; fi
  text=$(sync "$temporary" 2>&1 && mv -f "$temporary" "$target" 2>&1 && sync "$(dirname "$target")" 2>&1) ||
    fail write "$text"
  if [ "$1" = "$configuration" ]; then text=$(write_copy 2>&1) || fail write "$text"; fi
  changed=yes
  say did "wrote \${1#"$copy"}"
}
# A link to another disk stays.
remove_data() {
  for folder in "$data/version-2" "$log/version-2"; do
    rm -rf "$folder"/* && { [ -L "$folder" ] || rm -rf "$folder"; } || return 1
  done
  rm -f "$data/initialize"
}
write_files() {
  [ -z "$dynamic" ] || put "$dynamic" "$list" "$configuration_owner"
  put "$configuration" "$zoo_cfg" "$configuration_owner"
  put "$data/myid" "$myid"
}
# A process reads the files only when it starts. So the name of a running process is saved before they change.
put_configuration() {
  changed=no
  if alive; then reader=$(process_name "$pid"); fi
  write_files
  reader=
}
`;
}
