// Reads the committed server list, and the dynamic file of each pod.

import { serverReach } from '../../../clients/zookeeper/access.js';
import { withConnection } from '../../../clients/zookeeper/connection.js';
import { readConfiguration } from '../../../clients/zookeeper/reconfigure.js';
import type { MemberFinding } from '../../../engine/contract/member-checks.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { memberOn } from '../../../servers/member/discover/found-member.js';
import { readServers } from '../../../servers/member/discover/read-servers.js';
import type { ServerProcess } from '../../../servers/member/discover/server-process.js';
import { observeHost } from '../../../servers/member/observe-host.js';
import { versionInName } from '../../../servers/member/zoo-cfg/server-files.js';
import { withLimit } from '../../../time/limit.js';
import { type SetView, wantedPods } from '../api/read-set.js';
import {
  type ComparedPod,
  compareLists,
  type DynamicList,
  hasDynamicList,
  lacksOwnId,
  listOfPods,
} from '../observe/dynamic-list.js';
import { claimsOf, whyPodIsDown } from '../observe/pod-findings.js';
import { errorsInLog } from '../observe/pod-log.js';
import { hasHold, hasJustRestarted, podState } from '../observe/pod-state.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { listFindings, type PodEvidence } from './list-findings.js';

/** `others`: what the other checks have found. Read-only, except that it opens a session on each leader. */
export async function checkDynamicList(
  hosts: SetHosts,
  view: SetView,
  observeService: (address: Address) => Promise<ServiceObservation>,
  others: readonly MemberFinding[],
  signal: AbortSignal,
): Promise<readonly MemberFinding[]> {
  // A recovery replaces the lists of the pods that it holds.
  if (!hasDynamicList(hosts) || [...view.pods.values()].every(hasHold)) return [];
  const pods = await Promise.all(
    wantedPods(view.set).map(async (pod) => readLists(hosts, view, await observeService(pod), signal)),
  );
  const comparison = compareLists(pods, [...view.pods.keys()]);
  if (comparison === null) return [];
  const gone = comparison.faults.filter(({ code }) => code === 'entry-without-pod').map(({ pod }) => pod);
  const claims = await Promise.all(
    (comparison.isServed ? [] : gone).map((pod) => claimsOf(hosts, view, (one) => one === pod, signal)),
  );
  const withClaim = gone.filter((_, at) => claims[at]?.kind === 'answered' && claims[at].value.length > 0);
  return listFindings({ cluster: hosts, view, comparison, pods, withClaim, others });
}

async function readLists(
  hosts: SetHosts,
  view: SetView,
  { address: pod, mode }: ServiceObservation,
  signal: AbortSignal,
): Promise<ComparedPod & PodEvidence> {
  const { kubernetes: place, found, transport } = hosts;
  const state = podState(view, pod, found.container);
  const [reading, committed] = await Promise.all([
    state.kind === 'runs' ? readServers({ transport, signal }, pod, []).then(memberOn) : null,
    mode === 'leader' ? committedOn(hosts, pod, signal) : null,
  ]);
  const member = reading?.kind === 'member' ? reading.member : null;
  const process = member === null || member.server.pid === 0 ? null : member.server;
  const lines = member?.servers.map(({ id, value }) => [id, value] as const) ?? [];
  const file = member && listOfPods(hosts, versionOf(member.server), lines);
  const read = { pod, file, committed, process, log: [], cause: null };
  if (mode !== null) return { ...read, server: 'serves' };
  // In a crash loop, the container runs for some seconds at a time.
  const mayCrash = state.kind === 'crashed' || hasJustRestarted(view, pod, found.container);
  const errors = mayCrash ? await errorsInLog({ place, signal }, pod, found.container) : null;
  const line = errors?.flatMap((error) => error.split(' | ')).findLast((part) => lacksOwnId.test(part));
  if (line !== undefined) return { ...read, server: 'lacks-own-id', log: [line] };
  if (mayCrash && file?.entries.every((entry) => entry.pod !== pod) === true)
    return { ...read, server: 'lacks-own-id' };
  if (process !== null) return { ...read, server: 'runs' };
  const host = state.kind === 'runs' ? await observeHost({ ...hosts, signal }, pod) : null;
  if (host?.kind === 'observed' && !host.hasData && host.files === null) return { ...read, server: 'empty' };
  return { ...read, server: 'down', cause: await whyPodIsDown(hosts, view, pod, signal) };
}

function versionOf({ listPath }: ServerProcess): bigint {
  return BigInt(versionInName({ dynamic: { path: listPath, text: '' } }) ?? 0);
}

/** Null: it was not read. */
function committedOn(hosts: SetHosts, pod: Address, stop: AbortSignal): Promise<DynamicList | null> {
  return withLimit({ limitMs: 10_000, stop }, ({ signal }) =>
    withConnection({ ...serverReach(hosts.reach, pod), signal }, readConfiguration),
  ).then(
    ({ version, lines }) => listOfPods(hosts, version, lines),
    () => null,
  );
}
