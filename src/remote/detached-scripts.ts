// The shell scripts that start, find, await and remove a detached action on its host.

import { base64, quote } from './quote.js';
import { shellFile, shellScript } from './shell-file.js';

const activeUnits = shellFile(new URL('./shell/active-units.sh', import.meta.url));

/** Holds one folder for each unit, readable by root only. */
export const stateRoot = '/var/lib/succession';

/** Only the end of each output is returned. */
const tailBytes = 64 * 1024;

/**
 * The functions that each script starts with. They need systemd 219 and coreutils 8.22, as CentOS 7 has them.
 * - `unit_runs`: whether the unit's main process runs. Ends the script with status 20 when systemd can't tell.
 * - `report STATE`: prints the state, and the end of both outputs in base64.
 * - `look`: true while the action runs. Otherwise prints the report and ends the script.
 */
function opening(root: string, unit: string): string {
  return `set -u
umask 077
unit=${quote(unit)}
folder=${quote(`${root}/${unit}`)}
fail() { printf 'state=failed\\ndetail=%s\\n' "$(printf %s "$1" | tr '\\n' ' ')"; exit 20; }
unit_runs() {
  text=$(systemctl show -p ActiveState -p SubState "$unit.service" 2>&1) || fail "$text"
  case $text in
    *ActiveState=activating* | *SubState=running* | *SubState=stop*) return 0 ;;
    *ActiveState=*) return 1 ;;
    *) fail "systemctl show says: $text" ;;
  esac
}
tail_of() { tail -c ${tailBytes} "$folder/$1" 2>/dev/null | base64 | tr -d '\\n'; }
report() {
  printf 'state=%s\\nstatus=%s\\nstdout=%s\\nstderr=%s\\n' \\
    "$1" "$(cat "$folder/status" 2>/dev/null)" "$(tail_of stdout)" "$(tail_of stderr)"
}
# A second start that came too late could have written the input again.
ended() { rm -f "$folder/input"; report ended; exit 0; }
look() {
  if [ -e "$folder/status" ]; then ended; fi
  [ $((tick % 10)) -eq 0 ] || return 0
  if unit_runs; then return 0; fi
  if [ -e "$folder/status" ]; then ended; fi
  [ -e "$folder" ] || { report absent; exit 0; }
  [ -e "$folder/begun" ] || { report not-begun; exit 0; }
  rm -f "$folder/input"
  report cut-off; exit 0
}
await() {
  tick=0
  while [ "$tick" -lt "$1" ]; do look; sleep 0.2; tick=$((tick + 1)); done
  report running
}
`;
}

/** Waits for the end on the host, at most `waitMs`. */
export function awaitScript(root: string, unit: string, waitMs: number): string {
  return `${opening(root, unit)}await ${Math.max(1, Math.round(waitMs / 200))}\n`;
}

/**
 * Starts the action unless it was started before, then waits. Reads the action's script and its input from the standard
 * input, one base64 line each.
 */
export function startScript(root: string, unit: string, waitMs: number): string {
  return `${opening(root, unit)}read -r script && read -r input || fail 'the script was not received completely'
if ! [ -e "$folder/begun" ] && ! unit_runs; then
  text=$(mkdir -p -m 0700 "$folder" 2>&1) || fail "$text"
  put() {
    text=$({ printf %s "$2" | base64 -d >"$folder/$1.$$" && mv -f "$folder/$1.$$" "$folder/$1"; } 2>&1) || fail "$text"
  }
  put script "$script"; put input "$input"
  put run ${quote(base64(runner(root, unit)))}
  text=$(chmod 0700 "$folder/run" "$folder/script" 2>&1 && sync) || fail "$text"
  # An earlier attempt that never started would keep the name.
  systemctl reset-failed "$unit.service" >/dev/null 2>&1
  text=$(systemd-run --unit="$unit" --remain-after-exit /bin/sh "$folder/run" 2>&1 </dev/null)
  started=$?
  # Before version 220 systemd-run does not wait for the start. After a lost race the name is taken.
  tries=0
  while ! [ -e "$folder/begun" ] && [ "$tries" -lt 25 ]; do sleep 0.2; tries=$((tries + 1)); done
  [ -e "$folder/begun" ] || [ "$started" -eq 0 ] || fail "systemd-run: $text"
fi
await ${Math.max(1, Math.round(waitMs / 200))}
`;
}

/** The script of the unit. `begun` can be created only once in a folder. `status` is written last, by a rename. */
function runner(root: string, unit: string): string {
  return `# Written by Succession: runs the script beside it once, and keeps what came of it.
cd ${quote(`${root}/${unit}`)} || exit 1
mkdir begun || exit 0
(umask 022; cd / && exec /bin/sh ${quote(`${root}/${unit}/script`)}) <input >stdout 2>stderr
echo $? >status.new
rm -f input
sync
mv -f status.new status
`;
}

/** Removes the files of an action that has ended. Daemons that it started without systemd end too. */
export function forgetScript(root: string, unit: string): string {
  return `${opening(root, unit)}if unit_runs; then echo state=running; exit 0; fi
systemctl stop "$unit.service" >/dev/null 2>&1
systemctl reset-failed "$unit.service" >/dev/null 2>&1
text=$(rm -rf "$folder" 2>&1) || fail "$text"
echo state=gone
`;
}

/** Prints the names of all detached actions that run, one a line. */
export const activeUnitsScript = shellScript(activeUnits({}));
