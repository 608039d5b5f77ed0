// Keeps and replaces the replicas of Mesos' logs on stopped masters. Each function is safe to repeat.

import { Readable } from 'node:stream';
import { failed } from '../../../../engine/contract/outcome.js';
import type { Outcome } from '../../../../engine/contract/platform.js';
import type { TaskOutputs } from '../../../../engine/contract/task-data.js';
import { invariant } from '../../../../model/invariant.js';
import { type ShellPart, shellFile } from '../../../../remote/shell-file.js';
import { onEachHost, runOn } from '../../../../servers/recovery/host-work.js';
import { PosixChecksum } from '../../../../servers/recovery/posix-checksum.js';
import type { SiteWork } from '../../../../servers/recovery/recovery-site.js';
import { stopLibrary } from '../../shell-libraries.js';
import { keepsAgreed } from './choose-replica.js';
import { fetchReplica, readMesosLogs, replicaLibrary, replicaLimitMs } from './read-replicas.js';
import {
  type MesosLogFate,
  type MesosLogName,
  mesosLogNames,
} from '../../../../planner/recovery/mesos-logs.js';
import { mesosLogTitles } from '../../../../planner/recovery/mesos-wording.js';

const keepReplicaFile = shellFile(new URL('../shell/keep-replica.sh', import.meta.url));
const replaceReplicaFile = shellFile(new URL('../shell/replace-replica.sh', import.meta.url), ['checksum']);

/** Mesos has run since the operator saw the plan, so this also decides again. */
export async function keepMesosLogs({
  hosts,
  recovery,
  targets,
}: SiteWork): Promise<Outcome & { readonly outputs?: TaskOutputs }> {
  const script = mesosLogNames.map((log) => [replicaLibrary(log), stopLibrary, keepReplicaFile({})]);
  const kept = await onEachHost(targets, (address) =>
    runOn(hosts, address, script, { limitMs: replicaLimitMs }),
  );
  if (kept.kind !== 'done') return kept;
  const reading = await readMesosLogs(hosts, targets, recovery.source);
  if (reading.kind !== 'read') return reading;
  const { fates } = reading;
  const worse = fates.find((now) =>
    recovery.mesosLogs?.some((agreed) => agreed.log === now.log && !keepsAgreed(agreed, now)),
  );
  return worse === undefined ? { ...kept, outputs: { mesosLogs: fates } } : changedLog(worse.log);
}

function changedLog(log: MesosLogName): Outcome {
  return failed(
    `${mesosLogTitles[log]} is no longer as in the plan that you confirmed`,
    'begin another recovery, which shows what is left of it',
  );
}

/** What `keepMesosLogs` has decided. */
export function decidedFates({ context: { outputs } }: SiteWork): readonly MesosLogFate[] {
  invariant(outputs.mesosLogs !== undefined, "Mesos' logs are compared before they are replaced");
  return outputs.mesosLogs;
}

export async function replaceMesosLogs(work: SiteWork): Promise<Outcome> {
  const evidence: string[] = [];
  for (const fate of decidedFates(work)) {
    const outcome = await replaceLog(work, fate);
    if (outcome.kind !== 'done') return outcome;
    evidence.push(...outcome.evidence);
  }
  return { kind: 'done', evidence };
}

async function replaceLog({ hosts, targets }: SiteWork, fate: MesosLogFate): Promise<Outcome> {
  const script = (checksum: string): ShellPart => [
    replicaLibrary(fate.log),
    stopLibrary,
    replaceReplicaFile({ checksum }),
  ];
  if (fate.kind !== 'copied') {
    const emptied = fate.kind === 'stays' ? fate.unusable.map(({ host }) => host) : targets;
    return onEachHost(emptied, (address) => runOn(hosts, address, script('')));
  }
  const replica = await fetchReplica(hosts, fate.log, fate);
  if (replica.kind !== 'fetched') return replica;
  const { state, archive } = replica;
  if (state.kind !== 'whole' || state.position !== fate.position) return changedLog(fate.log);
  const checksum = new PosixChecksum();
  checksum.add(archive);
  // The best replica stays untouched, so that a recovery which replaces this one finds it too.
  return onEachHost(
    targets.filter((address) => address !== fate.host || fate.backup !== undefined),
    (address) =>
      runOn(hosts, address, script(checksum.text()), {
        input: Readable.from([archive]),
        limitMs: replicaLimitMs,
      }),
  );
}
