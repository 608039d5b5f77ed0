// After the last election of a run: the deep check of the members, and the verdict that `status` would give.

import { type Address, addressesIn } from '../../model/ensemble.js';
import { serverReports } from '../../model/server-report.js';
import { capital } from '../../model/wording.js';
import { notRebuiltYet } from '../../planner/stage-state.js';
import type { FinalVerdict } from '../contract/final-verdict.js';
import { mayHaveOnlyCopy, weakensMember } from '../contract/member-checks.js';
import { verdictIn } from '../contract/verdict.js';
import type { RunState } from '../journal/run-state.js';
import { failuresOf, healthIn } from '../observe/cluster-failures.js';
import { takeSnapshot } from '../observe/cluster-snapshot.js';
import { conflictRecheckMs, ensembleConflicts } from '../observe/ensemble-conflicts.js';
import type { Run } from '../run/run.js';
import { keepFilesOf, notKeptWords } from './keep-after-loss.js';

/** Changes nothing, except that it keeps the files of a member that can have the only copy of a write. Null after an abort. */
export async function finalVerdict(run: Run): Promise<FinalVerdict | null> {
  const { platform, signal, log } = run;
  const state = log.state();
  const members = membersAtEnd(state);
  const [{ checks, verdicts }, { servers, ...ensemble }] = await Promise.all([
    platform.examine({ depth: 'deep', members, clusterFile: state.clusterFile, say: run.note }, signal),
    judgeEnsemble(run, members),
  ]);
  if (signal.aborted) return null;
  const { findings, dataCompared, znodes } = checks;
  const withOwnData = findings.filter(mayHaveOnlyCopy).flatMap(({ host }) => host ?? []);
  const notKept = await keepFilesOf(run, withOwnData);
  const unreadLogs = members.filter((member) =>
    ['unread', 'unavailable'].includes(verdictIn(verdicts, 'data', member).kind),
  );
  return {
    failures: failuresOf({ ...ensemble, findings }),
    dataCompared,
    ...(znodes && { znodes }),
    ...(unreadLogs.length > 0 && { unreadLogs }),
    defects: findings.filter(weakensMember).map(({ code, host, seen, remedy }) => {
      const reason = host === null ? undefined : notKept.get(host);
      return {
        code,
        host: host ?? 'the ensemble',
        seen,
        remedy: reason === undefined ? remedy : `${notKeptWords(reason)}. ${capital(remedy)}`,
      };
    }),
    servers,
  };
}

function membersAtEnd({ plan, observers, lost }: RunState): readonly Address[] {
  const absent = [...notRebuiltYet(plan.gone, plan.stages), ...lost.map(({ address }) => address)];
  const observing = plan.observers?.to ?? observers.filter(({ served }) => served);
  return addressesIn(plan.to, observing).filter((address) => !absent.includes(address));
}

/** An agent can wait this long before it registers with a new Mesos leader (`REGISTER_RETRY_INTERVAL_MAX`). */
const dependentLimitMs = 60_000;

/** A failure counts only if it lasts. */
async function judgeEnsemble(run: Run, members: readonly Address[]) {
  const { platform, signal } = run;
  const { to } = run.log.state().plan;
  const voters = addressesIn(to).filter((address) => members.includes(address));
  const limitMs = platform.dependent === null ? conflictRecheckMs : dependentLimitMs;
  const beganMs = run.elapsedMs();
  for (let isLast = false; ; isLast = run.elapsedMs() - beganMs >= limitMs) {
    const [snapshot, dependent] = await Promise.all([
      takeSnapshot(platform, members, signal),
      platform.dependent?.status(voters, signal),
    ]);
    const { reports, health } = healthIn(snapshot, to);
    const seen = { writes: health.writes, conflicts: ensembleConflicts(reports, health, to), dependent };
    if (isLast || signal.aborted || failuresOf({ ...seen, findings: [] }).length === 0)
      return { ...seen, servers: serverReports(snapshot.services) };
    await run.sleep(conflictRecheckMs, signal);
  }
}
