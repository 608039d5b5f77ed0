// Reads the members' logs after each election, on the releases where it can leave a hole in one (ZOOKEEPER-4712, 4409).
//
// Example: zk3 is slow, and has applied 50 transactions that it has not logged yet. Its leader ends, and zk3 drops them. It goes on
// with its tree, so it serves the right data and digests agree. Its next start would load a tree without these writes.

import { idOf } from '../../model/ensemble.js';
import { needsRemedy } from '../../model/releases.js';
import { serverReports } from '../../model/server-report.js';
import { formatList } from '../../model/wording.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import { needsRebuild } from '../contract/member-checks.js';
import { servingOf } from '../observe/cluster-snapshot.js';
import { releasesMet } from '../observe/release-rules.js';
import type { Run } from '../run/run.js';
import { type DifferingMembers, type GateView, isKnownToDiffer } from './compare-members.js';
import type { Memory } from './memory.js';

/** Null: no hole was found. Of several followers it names one, because one disk is empty at a time. Read-only. */
export async function findLogHoles(
  run: Run,
  { stage, memory }: { readonly stage: Stage; readonly memory: Memory },
  stageState: StageState,
  gate: GateView,
): Promise<DifferingMembers | null> {
  if (!areLogsDue(run, memory, stageState, gate)) return null;
  const { services, evidence } = gate;
  const members = servingOf(services).filter(
    (host) => idOf(stage.ensemble, host) !== undefined && !isKnownToDiffer(run, stage, stageState, host),
  );
  const { clusterFile } = run.log.state();
  const { checks } = await run.platform.examine({ depth: 'deep', members, clusterFile }, run.signal);
  const holes = checks.findings.filter((one) => one.code === 'damaged-data' && needsRebuild(one));
  const hosts = [...new Set(holes.flatMap(({ host }) => host ?? []))];
  if (hosts.length === 0) {
    memory.wholeLogsIn = evidence.epoch;
    return null;
  }
  const about = hosts.includes(evidence.leader ?? '') ? hosts : hosts.slice(0, 1);
  return {
    about,
    hasOutlivedLeader: true,
    failure: {
      code: 'diverged',
      responsible: 'cluster',
      message: `after the election, the files of ${formatList(about)} lack writes, so a start would load other data`,
      servers: serverReports(services),
      seen: holes.map(({ host, seen }) => `${host}: ${seen}`),
      expected: 'a log without a hole on each member',
      next: [`do not restart ${formatList(about)} before a rebuild`],
    },
  };
}

/** No process outlives a full stop. With `--ignore checks`, the damage can be older than the run. */
function areLogsDue(
  { log, ignored }: Run,
  { wholeLogsIn }: Memory,
  { mustNotOutlive }: StageState,
  { services, evidence }: GateView,
): boolean {
  const state = log.state();
  const known = wholeLogsIn ?? state.stages[0]?.gate.epoch ?? evidence.epoch;
  return (
    evidence.leader !== null &&
    evidence.epoch !== known &&
    mustNotOutlive === undefined &&
    ignored?.includes('checks') !== true &&
    needsRemedy(releasesMet(state, services), 'read-logs')
  );
}
