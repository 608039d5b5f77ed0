// Says before a run which disks it will keep, and refuses what a step would refuse after the stop of a member. Read-only.

import type { ExamRequest, PlannedSteps } from '../../../engine/contract/examination.js';
import { hostProblem, hostHint, type HostProblem } from '../../../engine/contract/host-problem.js';
import { type DiskUse, giveUpOption } from '../../../engine/contract/kept-disk.js';
import { hasOtherHistory, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { spell, offer } from '../../../engine/contract/next-command.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { emptyHostsOf } from '../../../planner/work/stage-work.js';
import { isLeaderSilent } from '../history/ensemble-history.js';
import type { DiskAccess } from '../disk-access.js';
import { type RetentionDecision, decideRetention } from './decide-retention.js';

/** The present members and observers whose disks the plan empties, or which it starts while their data are in doubt. Pure. */
export function plannedDiskUses(
  { from, down, observers, stages }: PlannedSteps,
  givenUp: readonly Address[],
): ReadonlyMap<Address, DiskUse> {
  const emptied = [...stages.flatMap(emptyHostsOf), ...(observers?.rebuilt ?? [])];
  const started = stages
    .flatMap(({ steps }) => steps)
    .flatMap(({ kind, host }) => (['start', 'restart', 'update', 'join'].includes(kind) ? [host] : []))
    .filter((host) => down.includes(host) || givenUp.includes(host));
  const used = addressesIn(from, observers?.from ?? []).filter(
    (host) => emptied.includes(host) || started.includes(host),
  );
  return new Map(used.map((host) => [host, emptied.includes(host) ? 'empty' : 'start']));
}

/** `findings`: those of the members' checks. A disk that they refuse already is not named twice. */
export async function plannedDiskProblems(
  access: DiskAccess,
  { plan, givenUpDisks: givenUp = [], clusterFile = '' }: ExamRequest,
  findings: readonly MemberFinding[],
): Promise<readonly HostProblem[]> {
  if (plan === undefined) return [];
  const differing = findings.flatMap(({ effect, host }) => (effect === 'other-data' ? (host ?? []) : []));
  const rules = { members: addressesIn(plan.from), givenUp, differing };
  const problems = [...plannedDiskUses(plan, givenUp)].map(async ([address, use]) => {
    const owner = access.ownerOf(address);
    const isRefused =
      !givenUp.includes(address) && findings.some((one) => one.host === address && hasOtherHistory(one));
    if (owner === undefined || isRefused) return [];
    const serves = (await access.observeService(address)).mode !== null;
    const answers = new Map<Address, ServiceObservation>();
    const observeService: DiskAccess['observeService'] = async (member) => {
      const answer = await access.observeService(member);
      answers.set(member, answer);
      return answer;
    };
    const decision = await decideRetention({ ...access, observeService }, { owner, use, serves }, rules);
    if (!serves && isLeaderSilent([...answers.values()]))
      return [
        hostProblem(
          address,
          "its disk can't be compared, because the leader does not answer",
          'repeat the command when the client port of the leader answers',
        ),
      ];
    return problemsOfDecision(decision, { address, serves, clusterFile, canRecover: access.canRecover });
  });
  return (await Promise.all(problems)).flat();
}

interface PlannedDisk extends Pick<DiskAccess, 'canRecover'> {
  readonly address: Address;
  readonly serves: boolean;
  readonly clusterFile: string;
}

function problemsOfDecision(
  decision: RetentionDecision,
  { address, serves, clusterFile, canRecover }: PlannedDisk,
): readonly HostProblem[] {
  switch (decision.kind) {
    case 'nothing-to-keep':
    case 'contained':
      return [];
    case 'needs-consent': {
      const recovery = spell(
        { kind: 'recover-from-disk', host: address, before: decision.before },
        clusterFile,
      );
      const remedy = canRecover ? `${decision.remedy}. If its data are right: ${recovery}` : decision.remedy;
      return [{ ...hostProblem(address, decision.reason, remedy), option: giveUpOption(address) }];
    }
    case 'refused':
      return [hostProblem(address, decision.reason, decision.remedy)];
    case 'unread':
      return [hostHint(address, `was not fully checked: ${decision.reason}`, decision.remedy)];
    case 'given-up':
      return [
        hostHint(address, `gets no copy of its files: ${decision.reason}`, '--give-up-disk allows that'),
      ];
    case 'keep': {
      const { kept } = decision;
      const seen = `${kept.history === 'other' ? 'has' : 'can have'} writes that the ensemble lacks: ${kept.reason}`;
      // The name of a kept disk changes with each write.
      if (serves) return [hostHint(address, seen, 'the run keeps its files, and the report says where')];
      if (!canRecover) return [hostHint(address, seen, `the run keeps its files in ${kept.folder}`)];
      const restore = { kind: 'restore-backup', run: kept.name, host: address, before: kept.before } as const;
      const laterCommands = [
        offer(restore, `To serve the kept data of ${address} after the run`, clusterFile),
        offer({ kind: 'delete-backup', name: kept.name, host: address }, 'To free their space', clusterFile),
      ];
      return [{ ...hostHint(address, seen, 'the run keeps its files'), laterCommands }];
    }
  }
}
