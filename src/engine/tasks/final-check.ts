// After the last election of a run: the deep check of the members, and the verdict that `status` would give.

import { type Address, addressesIn } from '../../model/ensemble.js';
import { notRebuiltYet } from '../../planner/stage-state.js';
import type { FinalVerdict } from '../contract/final-verdict.js';
import { needsRebuild, weakensMember } from '../contract/member-checks.js';
import type { RunState } from '../journal/run-state.js';
import { failuresOf, healthIn } from '../observe/cluster-failures.js';
import { takeSnapshot } from '../observe/cluster-snapshot.js';
import { conflictRecheckMs, ensembleConflicts } from '../observe/ensemble-conflicts.js';
import type { Run } from '../run/run.js';
import { keepFilesOf } from './keep-after-loss.js';

/** Changes nothing, except that it keeps the files of a member that can have the only copy of a write. Null after an abort. */
export async function finalVerdict(run: Run): Promise<FinalVerdict | null> {
  const { platform, signal, log } = run;
  const state = log.state();
  const members = membersAtEnd(state);
  const [{ checks }, ensemble] = await Promise.all([
    platform.examine({ depth: 'deep', members, clusterFile: state.clusterFile, say: run.note }, signal),
    judgeEnsemble(run, members),
  ]);
  if (signal.aborted) return null;
  const { findings, dataCompared, znodes } = checks;
  const withOwnData = findings.flatMap((finding) =>
    finding.effect === 'other-data' && !needsRebuild(finding) ? (finding.host ?? []) : [],
  );
  await keepFilesOf(run, withOwnData);
  return {
    failures: failuresOf({ ...ensemble, findings }),
    dataCompared,
    ...(znodes && { znodes }),
    defects: findings
      .filter(weakensMember)
      .map(({ code, host, seen, remedy }) => ({ code, host: host ?? 'the ensemble', seen, remedy })),
  };
}

function membersAtEnd({ plan, observers, lost }: RunState): readonly Address[] {
  const absent = [...notRebuiltYet(plan.gone, plan.stages), ...lost.map(({ address }) => address)];
  const observing = plan.observers?.to ?? observers.filter(({ served }) => served);
  return addressesIn(plan.to, observing).filter((address) => !absent.includes(address));
}

async function judgeEnsemble(run: Run, members: readonly Address[]) {
  const { to } = run.log.state().plan;
  const look = async () => {
    const { reports, health } = healthIn(await takeSnapshot(run.platform, members, run.signal), to);
    return { writes: health.writes, conflicts: ensembleConflicts(reports, health, to) };
  };
  const first = await look();
  if (failuresOf({ ...first, findings: [] }).length === 0) return first;
  await run.sleep(conflictRecheckMs, run.signal);
  return look();
}
