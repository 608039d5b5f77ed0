// Scripts that read and change `genconf/` on the bootstrap node.

import { earlierConfigCopyName } from '../../../compat/stored/bootstrap-node.js';
import { quote } from '../../../remote/quote.js';
import { outputFunctions } from '../../hosts/shell-report.js';
import type { DcosCluster } from '../cluster-file.js';

export type BootstrapFolder = DcosCluster['bootstrap'];

/** The folder on the bootstrap node for the state and the backups of runs. Only root can read them. */
export const stateFolder = '/var/lib/succession';

/** `put NEW FILE` writes NEW to the disk and renames it to FILE, so that FILE is always complete. */
const opening = `${outputFunctions}sum() { sha256sum <"$1" | cut -c 1-64; }
put() { errors=$( { sync "$1" && mv -f "$1" "$2" && sync "$(dirname "$2")"; } 2>&1 ) || fail "$errors"; }
`;

/** Goes to the generator's folder, and defines `config` and the functions above. */
export function inFolder({ directory }: BootstrapFolder): string {
  return `${opening}cd ${quote(directory)} 2>/dev/null || fail ${quote(`there is no folder ${directory}`)}
config=$(readlink -f genconf/config.yaml) && [ -r "$config" ] || fail ${quote(`there is no ${directory}/genconf/config.yaml`)}
[ "$(wc -c <"$config")" -le 1000000 ] || fail 'genconf/config.yaml is larger than 1 MB'
`;
}

/** Prints `text` of config.yaml, and the values of {@link tagScript}. */
export function genconfScript(folder: BootstrapFolder): string {
  return `${tagScript(folder)}say64 text <"$config"
`;
}

/**
 * Prints `tag`, the file name of the generator's Docker image, and `unpacked`, whether that file exists. The first lines of
 * the generator contain the name (`dcos_generate_config.sh.in` in dcos/dcos).
 */
export function tagScript(folder: BootstrapFolder): string {
  return `${inFolder(folder)}tag=$(head -c 20000 ${quote(`./${folder.generator}`)} 2>/dev/null |
  grep -aom1 'dcos-genconf[.][0-9a-f]*-[0-9a-f]*[.]tar' | head -n 1)
say tag "$tag"
if [ -n "$tag" ] && [ -e "$tag" ]; then say unpacked yes; else say unpacked no; fi
`;
}

/** The name of a task's copy of config.yaml, beside the file. */
export function backupName(taskId: string): string {
  return `config.yaml.succession-${taskId}`;
}

/** Prints `sha` and `text` of config.yaml, and if they exist: `state` of this task, `earlier`, the copy of the task `before`. */
export function readScript(folder: BootstrapFolder, taskId: string, before: string): string {
  return `${inFolder(folder)}say sha "$(sum "$config")"
say64 text <"$config"
state=${quote(`${stateFolder}/${taskId}.json`)}
if [ -r "$state" ]; then say64 state <"$state"; fi
earlier=genconf/${quote(backupName(before))}
[ -r "$earlier" ] || earlier=genconf/${quote(earlierConfigCopyName(before))}
if [ -r "$earlier" ]; then say64 earlier <"$earlier"; fi
`;
}

/** Copies config.yaml for this task, if there is no copy yet. Prints `backup`, the sha256 of the copy. */
export function backupScript(folder: BootstrapFolder, taskId: string): string {
  return `${inFolder(folder)}${copyConfig(taskId)}say backup "$(sum "$backup")"
`;
}

/** Prints `backup`, the sha256 of the copy, if it exists. */
export function findBackupScript(folder: BootstrapFolder, taskId: string): string {
  return `${inFolder(folder)}backup=genconf/${quote(backupName(taskId))}
if [ -r "$backup" ]; then say backup "$(sum "$backup")"; fi
`;
}

function copyConfig(taskId: string): string {
  return `backup=genconf/${quote(backupName(taskId))}
if ! [ -e "$backup" ]; then
  errors=$( { umask 077; cp "$config" "$backup.$$" && chmod 0600 "$backup.$$"; } 2>&1 ) || fail "config.yaml can't be copied: $errors"
  put "$backup.$$" "$backup"
fi
`;
}

/** Replaces config.yaml by the text from standard input (base64), if the file still has the sha256 `readSha`. */
export function writeScript(
  folder: BootstrapFolder,
  taskId: string,
  readSha: string,
  newSha: string,
): string {
  const changed = "fail 'another program changed genconf/config.yaml at the same time'";
  return `${inFolder(folder)}read -r text || fail 'the new text is not complete'
now=$(sum "$config")
if [ "$now" = ${quote(newSha)} ]; then say did 'not changed'; exit 0; fi
[ "$now" = ${quote(readSha)} ] || ${changed}
${copyConfig(taskId)}new="$config.new.$$"
errors=$( { (umask 077; printf '%s' "$text" | base64 -d >"$new") && chmod --reference="$config" "$new"; } 2>&1) || fail "$errors"
chown --reference="$config" "$new" 2>/dev/null
[ "$(sum "$new")" = ${quote(newSha)} ] || { rm -f "$new"; fail 'the new text is not complete'; }
[ "$(sum "$config")" = ${quote(readSha)} ] || { rm -f "$new"; ${changed}; }
put "$new" "$config"
say did "changed; the former text is in $backup"
`;
}

/** Writes the JSON from standard input (base64) as this task's state. */
export function rememberScript(taskId: string): string {
  return `${opening}read -r text || fail 'the state is not complete'
state=${quote(`${stateFolder}/${taskId}.json`)}
errors=$( { umask 077; mkdir -p ${quote(stateFolder)} && printf '%s' "$text" | base64 -d >"$state.$$"; } 2>&1 ) || fail "$errors"
put "$state.$$" "$state"
`;
}

/** Copies of the `dcos_install.sh` that were served before. The generator overwrites it. */
export const installCopies: string = `${stateFolder}/*.dcos_install.sh`;

/**
 * Runs the generator. Then prints `generatedFrom`, the sha256 of config.yaml if it did not change meanwhile, and `installer`: `new`
 * if the generator wrote dcos_install.sh, otherwise `old`. With `DCOS_INSTALLER_DAEMONIZE` it would return at once.
 */
export function generateScript(
  { directory, generator }: BootstrapFolder,
  taskId: string,
  version: string,
): string {
  return `set -u
cd ${quote(directory)} || exit 90
copy=${quote(`${stateFolder}/${taskId}.dcos_install.sh`)}
if [ -e genconf/serve/dcos_install.sh ] && ! [ -e "$copy" ]; then
  mkdir -p ${quote(stateFolder)} && cp genconf/serve/dcos_install.sh "$copy.new" && mv -f "$copy.new" "$copy"
fi
unset DCOS_INSTALLER_DAEMONIZE
export HOME="\${HOME:-/root}"
marker=$(mktemp) || exit 91
before=$(sha256sum <genconf/config.yaml | cut -c 1-64)
bash ${quote(generator)} --generate-node-upgrade-script ${quote(version)} </dev/null
status=$?
after=$(sha256sum <genconf/config.yaml | cut -c 1-64)
age=old
if [ genconf/serve/dcos_install.sh -nt "$marker" ]; then age=new; fi
rm -f "$marker"
if [ "$before" = "$after" ]; then printf 'generatedFrom=%s\\ninstaller=%s\\n' "$before" "$age"; fi
exit "$status"
`;
}
