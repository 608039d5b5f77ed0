import { checked, type CheckResult } from '../../../engine/contract/host-check.js';
import { hostFault } from '../../../engine/contract/host-problem.js';
import { type Address, quorumOf } from '../../../model/ensemble.js';
import type { MesosReplicas } from '../../../clients/mesos.js';
import type { MasterAnswers } from './judge-ensemble.js';

type MesosAnswer = Pick<MasterAnswers, 'address' | 'mesos'>;

/** `isExplained`: a dead master is the cause, and the run replaces it. */
interface MesosFinding {
  readonly host: string;
  readonly seen: string;
  readonly isExplained: boolean;
}

const remedy =
  'read `journalctl -u dcos-mesos-master` on the host, and wait until its replicated logs have recovered';
const allMasters = 'the masters';

/**
 * Judges the Mesos masters. `answers`: of the members that are not down. `members`: number of all members.
 * `blockers`: dead masters without which no service can start. `strict`: under strict security, ACLs hide
 * Mesos' replicas from other clients.
 */
export function judgeMesos(
  {
    members,
    strict,
    blockers,
  }: { readonly members: number; readonly strict: boolean; readonly blockers: readonly Address[] },
  answers: readonly MesosAnswer[],
  replicas: MesosReplicas | null,
): CheckResult {
  // A Mesos that refuses access runs.
  const waiting = answers.filter(
    ({ mesos }) => blockers.length > 0 && mesos.kind !== 'answered' && mesos.kind !== 'forbidden',
  );
  const isBlocked = waiting.length > 0;
  // Without a quorum no log recovers, and every elected master gives up.
  const lacksQuorum = isBlocked && answers.length - waiting.length < quorumOf(members);
  const hidden = strict && replicas?.kind === 'forbidden' ? replicas : null;
  const findings = [
    ...answers.flatMap((answer) => logFindings(answer, waiting.includes(answer), lacksQuorum)),
    ...electionFindings(answers, lacksQuorum),
    ...replicaFindings(answers, hidden === null ? replicas : null, isBlocked),
  ];
  const dead = blockers.join(', ');
  return checked(
    findings.filter((finding) => !finding.isExplained).map(({ host, seen }) => hostFault(host, seen, remedy)),
    [
      ...(isBlocked
        ? [
            `services that restarted after ${dead} failed can't run until the run replaces it`,
            ...findings
              .filter((finding) => finding.isExplained)
              .map(({ host, seen }) => `${host}: ${seen}; this is expected until the run replaces ${dead}`),
          ]
        : [
            `Mesos' replicated logs have recovered on ${answers.map(({ address }) => address).join(', ')}, and one of them is elected`,
          ]),
      ...(hidden === null
        ? []
        : [`not checked: the replicas of Mesos' log can't be counted: ${hidden.reason}`]),
    ],
  );
}

function logFindings(
  { address: host, mesos }: MesosAnswer,
  isWaiting: boolean,
  lacksQuorum: boolean,
): readonly MesosFinding[] {
  if (mesos.kind !== 'answered')
    return [{ host, seen: `Mesos does not answer: ${mesos.reason}`, isExplained: isWaiting }];
  const { registrar, overlay } = mesos.value;
  return [
    ...(registrar.recovered ? [] : ["Mesos' registrar log has not recovered"]),
    ...(overlay === null || overlay.recovered ? [] : ["Mesos' overlay log has not recovered"]),
  ].map((seen) => ({ host, seen, isExplained: lacksQuorum }));
}

function electionFindings(answers: readonly MesosAnswer[], lacksQuorum: boolean): readonly MesosFinding[] {
  const elected = answers.filter(({ mesos }) => mesos.kind === 'answered' && mesos.value.elected);
  if (elected.length === 1) return [];
  const seen =
    elected.length === 0
      ? 'no Mesos master is elected'
      : `several Mesos masters are elected: ${elected.map((answer) => answer.address).join(', ')}`;
  return [{ host: allMasters, seen, isExplained: lacksQuorum && elected.length === 0 }];
}

function replicaFindings(
  answers: readonly MesosAnswer[],
  replicas: MesosReplicas | null,
  isBlocked: boolean,
): readonly MesosFinding[] {
  const expected = answers.length;
  // Blocked masters have no replica. Too many replicas are a fault in any case.
  const finding = (host: string, count: number, text: string): readonly MesosFinding[] =>
    count === expected
      ? []
      : [{ host, seen: `${text}, expected ${expected}`, isExplained: isBlocked && count < expected }];
  return [
    ...answers.flatMap(({ address, mesos }) => {
      const size = mesos.kind === 'answered' ? mesos.value.registrar.ensembleSize : null;
      return size === null ? [] : finding(address, size, `Mesos counts ${size} replicas of its log`);
    }),
    ...(replicas === null
      ? []
      : replicas.kind === 'read'
        ? finding(allMasters, replicas.count, `Mesos' log has ${replicas.count} replicas`)
        : [
            {
              host: allMasters,
              seen: `can't count the replicas of Mesos' log: ${replicas.reason}`,
              isExplained: false,
            },
          ]),
  ];
}
