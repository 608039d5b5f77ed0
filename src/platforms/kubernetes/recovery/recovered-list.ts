// Gives each pod of a recovery a dynamic server list with exactly the pods. The list is on the claim, so no new pod would correct it.

import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { shellFile } from '../../../remote/shell-file.js';
import { type ObservedServer, observeHost } from '../../../servers/member/observe-host.js';
import { propertyLines } from '../../../servers/member/zoo-cfg/properties.js';
import { listOf, type TextFile } from '../../../servers/member/zoo-cfg/server-files.js';
import type { RecoveryContext } from '../../../servers/recovery/recovery-driver.js';
import { onEachHost, runOn } from '../../../servers/recovery/run-on-hosts.js';
import { plainListPath } from '../actions/list-file.js';
import type { PodServers } from '../cluster-file.js';
import { type DynamicList, entryFor, entryLine, listOfPods } from '../observe/dynamic-list.js';
import type { SetHosts } from '../observe/set-hosts.js';

const writeListFile = shellFile(new URL('./shell/write-pod-list.sh', import.meta.url), ['list_path']);

export const noModel = {
  seen: 'no pod has a dynamic file that names only pods of the StatefulSet',
  remedy: 'correct the dynamic file of one pod',
} as const;

/** The files from which all pods get their domain, their ports and a missing `zoo.cfg`. */
export function modelAmong(
  set: SetHosts,
  servers: readonly Pick<ObservedServer, 'address' | 'files'>[],
): { readonly list: DynamicList; readonly zooCfg: TextFile } | undefined {
  const [model] = servers.flatMap(({ address, files }) => {
    if (files?.dynamic == null) return [];
    const read = listOf(set.cluster, address, files);
    const lines = read.kind === 'list' ? read.servers.map(({ id, value }) => [id, value] as const) : [];
    const list = listOfPods(set, 0n, lines);
    return list === null ? [] : { list, zooCfg: files.zooCfg };
  });
  return model;
}

/** All pods are held. Safe to repeat. A pod that has come back empty gets the `zoo.cfg` of another one. */
export async function writeRecoveredList(
  set: SetHosts,
  servers: PodServers,
  { hosts, plan, targets }: RecoveryContext,
): Promise<Outcome> {
  const observed = await Promise.all(targets.map((address) => observeHost(hosts, address)));
  const unread = observed.find((one) => one.kind === 'unknown');
  if (unread !== undefined)
    return failed(`${unread.address}: ${unread.reason}`, 'correct what keeps its second pod from running');
  const read = observed.filter((one) => one.kind === 'observed');
  const model = modelAmong(set, read);
  if (model === undefined) return failed(noModel.seen, noModel.remedy);
  const list = plan.to
    .map(({ id, address: pod }) => `${entryLine(entryFor(model.list, { id, pod, role: 'participant' }))}\n`)
    .join('');
  const path = plainListPath(servers);
  const inputOf = (address: Address): string =>
    [withListPath((read.find((one) => one.address === address)?.files ?? model).zooCfg.text, path), list]
      .map((text) => `${Buffer.from(text, 'latin1').toString('base64')}\n`)
      .join('');
  return onEachHost(targets, (address) =>
    runOn(hosts, address, writeListFile({ list_path: path }), { stdin: inputOf(address) }),
  );
}

/** Pravega's start script keeps only the last line of `zoo.cfg`. */
function withListPath(zooCfg: string, path: string): string {
  const kept = propertyLines(zooCfg).filter(({ property }) => property?.key !== 'dynamicConfigFile');
  return `${kept
    .map(({ text }) => text)
    .join('')
    .trimEnd()}\ndynamicConfigFile=${path}\n`;
}
