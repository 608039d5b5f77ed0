// The part of an action's script that restarts a member with the work of the operator.

import type { FormerAction } from '../../../engine/contract/former-action.js';
import { trustsEmptyKey } from '../../../model/change/release-notes.js';
import { versionPlaceholder } from '../../../model/change/upgrade.js';
import { quote } from '../../../remote/quote.js';
import { filled, type HostView, stampName } from './host-view.js';

/**
 * Does nothing if the stamp is there: an earlier script has ended, which had lost its connection. A version needs no quotes: the schema of
 * a plan allows only letters, digits and dots, and quotes would break a word such as `"zookeeper-{version}"`.
 */
export function stampedRestart(
  host: HostView,
  {
    stamp = '',
    whileStopped,
    settings,
    restores,
    upgrade,
    isRepeated,
  }: FormerAction & { readonly kind: 'update' },
): string {
  const command = whileStopped && filled(host, whileStopped);
  const isChanged = restores === undefined && (settings ?? upgrade) !== undefined;
  return `${isRepeated === true ? `rm -f "$data/${stampName}"` : ''}
if [ "$(cat "$data/${stampName}" 2>/dev/null)" != "$(printf %s "$stamp" | base64 -d)" ]; then
${settings?.[trustsEmptyKey] === 'false' ? needsSnapshot : ''}
${isChanged ? keepConfiguration(stamp) : ''}
${restores === undefined ? '' : `kept=${keptFile(restores)}; [ ! -e "$kept" ] || zoo_cfg=$(base64 <"$kept" | tr -d '\\n')`}
put_configuration; stop_server
${command === undefined ? '' : ownCommand(upgrade ? command.replaceAll(versionPlaceholder, upgrade.to) : command)}
put "$data/${stampName}" "$stamp"
fi
alive || start_server`;
}

/** The scripts of a package can start the server. It stops again, so that it reads all changes. */
function ownCommand(command: string): string {
  return `attempt while-stopped ${quote(command)}
say did 'ran the command of --while-stopped'
! alive || stop_server`;
}

/** Saves `zoo.cfg` once, because a repetition finds the changed one. It can contain passwords. */
function keepConfiguration(stamp: string): string {
  return `kept=${keptFile(stamp)}
if [ ! -e "$kept" ]; then
  rm -f "$data"/succession.zoo.cfg.*
  (umask 077; put "$kept" "$(base64 <"$configuration" | tr -d '\\n')") || exit
fi`;
}

function keptFile(stamp: string): string {
  return `"$data"/${quote(`succession.zoo.cfg.${stamp.replaceAll('/', '-')}`)}`;
}

/** Sets `has_snapshot` to `yes` or `no`. */
export const findSnapshot = `has_snapshot=no
for entry in "$data/version-2"/snapshot.*; do [ ! -f "$entry" ] || has_snapshot=yes; done
`;

/** The server would not start again. */
const needsSnapshot = `${findSnapshot}[ "$has_snapshot" = yes ] || fail no-snapshot "$data/version-2"`;
