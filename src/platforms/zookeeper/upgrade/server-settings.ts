// The settings of a server that is upgraded.

import type { FormerAction } from '../../../engine/contract/former-action.js';
import { formerDefaults } from '../../../model/change/release-notes.js';
import type { ClusterHosts } from '../cluster-file.js';
import type { HostView } from '../host/host-view.js';
import { javaOptions } from '../host/java-options.js';

type Lines = Readonly<Record<string, string>>;

/**
 * What a running server will read: its Java options, then `zooCfg`, then the `further` lines. The key `X` sets the option `zookeeper.X`.
 * Null: it does not run, or its options are not known.
 */
export async function settingsOfServer(
  hosts: ClusterHosts,
  host: HostView,
  zooCfg: ReadonlyMap<string, string>,
  further: Lines = {},
): Promise<ReadonlyMap<string, string> | null> {
  const options = await javaOptions(hosts, host);
  if (options === null) return null;
  const asKeys = [...options].flatMap(([name, value]) =>
    name.startsWith('zookeeper.') ? [[name.slice('zookeeper.'.length), value] as const] : [],
  );
  return new Map([...asKeys, ...zooCfg, ...Object.entries(further)]);
}

/**
 * The lines that a restart writes into `zoo.cfg`. Null: the Java options of the server are not known, and a line could override them. A
 * stopped server needs no further line: the action that stopped it has written them before.
 */
export async function linesToWrite(
  hosts: ClusterHosts,
  host: HostView,
  { upgrade, settings = {} }: FormerAction & { readonly kind: 'update' },
  seen: { readonly running: boolean; readonly settings: ReadonlyMap<string, string> },
): Promise<Lines | null> {
  if (upgrade === undefined || !seen.running) return settings;
  const own = await settingsOfServer(hosts, host, seen.settings, settings);
  return own && { ...formerDefaults(upgrade, own), ...settings };
}
