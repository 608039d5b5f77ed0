import {
  type Address,
  describeEnsemble,
  type Ensemble,
  idOf,
  quorumOf,
  sameEnsemble,
} from '../../../model/ensemble.js';
import type { ExhibitorConfiguration } from '../../../clients/exhibitor.js';
import type { HttpAnswer } from '../../../clients/http.js';
import type { MesosMasterReading, MesosReplicas } from '../../../clients/mesos.js';
import type { Condition } from '../../../engine/contract/expectation.js';
import type { GateMoment } from '../../../engine/contract/platform.js';
import type { DcosVersion } from '../versions.js';
import { compact } from '../../compact.js';

/** Answers of the running members. */
export interface MasterReadings {
  /** The server list that each Exhibitor has loaded. */
  readonly exhibitors: ReadonlyMap<
    Address,
    HttpAnswer<Pick<ExhibitorConfiguration, 'ensemble' | 'serverId'>>
  >;
  readonly masters: ReadonlyMap<Address, HttpAnswer<MesosMasterReading>>;
  /** Null: the masters count their replicas themselves. */
  readonly replicas: MesosReplicas | null;
}

/** Conditions before the next step. They never require a state that is not possible yet. Pure. */
export function judgeMasters(
  version: DcosVersion,
  moment: GateMoment,
  readings: MasterReadings,
): readonly Condition[] {
  const open = openGates(version, moment);
  const able = withQuorumOfLogs(moment, readings, open);
  const { running } = moment.expectation;
  return [
    exhibitorLists(moment, readings),
    ...(running.length === 0 ? [] : [logsRecovered(running, readings, able)]),
    ...(able.length === 0 ? [] : [oneElected(running, readings)]),
    ...(open.length < running.length ? [] : [replicaCount(running, readings)]),
  ];
}

const labels = {
  'exhibitor-lists': "Exhibitor's lists",
  'mesos-logs': "Mesos' logs",
  'mesos-leader': 'Mesos leader',
  'mesos-replicas': 'Mesos replicas',
} as const;
type MasterConditionCode = keyof typeof labels;

function condition(code: MasterConditionCode, state: 'pass' | 'wait', seen: string): Condition {
  return { code, label: labels[code], state, seen, failureCode: null, about: [] };
}

function answerOf<T>(answers: ReadonlyMap<Address, HttpAnswer<T>>, address: Address): T | undefined {
  const asked = answers.get(address);
  return asked?.kind === 'answered' ? asked.value : undefined;
}

function reasonOf(asked: HttpAnswer<unknown> | undefined): string {
  return asked === undefined || asked.kind === 'answered' ? 'not asked' : asked.reason;
}

/**
 * Running members whose services can start. Each member judges by its own server list (`packages/bootstrap` in dcos/dcos).
 * Services that started earlier can run on other members too; the conditions do not require them.
 */
export function openGates(version: DcosVersion, { expectation, services }: GateMoment): readonly Address[] {
  const modeOf = (address: Address): string | null => services.get(address)?.mode ?? null;
  return expectation.running.filter((address) => {
    const list = expectation.lists.get(address);
    if (list === undefined) return false;
    if (version.bootstrapGate === 'own') return modeOf(address) !== null;
    const modes = list.map((member) => modeOf(member.address)).filter((mode) => mode !== null);
    const needed = version.bootstrapGate === 'all' ? list.length : quorumOf(list.length);
    const leaders = modes.filter((mode) => mode === 'leader' || mode === 'standalone');
    return modes.length >= needed && leaders.length === 1;
  });
}

/**
 * Members of `open` whose replicated log can recover: a quorum of voting replicas must answer (`src/log/recover.cpp` in
 * Mesos). A replica that started empty votes after its recovery. A replica whose service waits does not answer.
 */
function withQuorumOfLogs(
  { expectation: { running, lists, startedEmpty = [] } }: GateMoment,
  { masters }: MasterReadings,
  open: readonly Address[],
): readonly Address[] {
  const voters = running.filter((address) => {
    const answer = answerOf(masters, address);
    if (answer?.registrar.recovered === true) return true;
    return !startedEmpty.includes(address) && (open.includes(address) || answer !== undefined);
  });
  return open.filter((address) => voters.length >= quorumOf(lists.get(address)?.length ?? 0));
}

/** Exhibitor gives its own list to ZooKeeper at the next start, so it must be the planned one. */
function exhibitorLists({ expectation }: GateMoment, { exhibitors }: MasterReadings): Condition {
  const code = 'exhibitor-lists';
  const silent: string[] = [];
  for (const [address, expected] of expectation.lists) {
    const asked = exhibitors.get(address);
    if (asked?.kind !== 'answered') {
      silent.push(`${address}: ${reasonOf(asked)}`);
      continue;
    }
    const seen = difference(address, asked.value, expected);
    if (seen === null) continue;
    // The step changes the list of its own host.
    if (address === expectation.host) return condition(code, 'wait', seen);
    return {
      ...condition(code, 'wait', seen),
      state: 'alarm',
      failureCode: 'wrong-member',
      about: [address],
    };
  }
  return silent.length > 0
    ? condition(code, 'wait', silent.join('; '))
    : condition(code, 'pass', `${expectation.lists.size} as planned`);
}

function difference(
  address: Address,
  { ensemble, serverId }: Pick<ExhibitorConfiguration, 'ensemble' | 'serverId'>,
  expected: Ensemble,
): string | null {
  if (!sameEnsemble(ensemble, expected)) return `${address} has ${describeEnsemble(ensemble)}`;
  return serverId === (idOf(expected, address) ?? null) ? null : `${address} has id ${serverId ?? 'none'}`;
}

/** Waits only for members in `able`. */
function logsRecovered(
  running: readonly Address[],
  { masters }: MasterReadings,
  able: readonly Address[],
): Condition {
  // Without an overlay network no master has its log.
  const hasOverlay = running.some((address) => (answerOf(masters, address)?.overlay ?? null) !== null);
  const faultOf = (address: Address): string | null => {
    const answer = answerOf(masters, address);
    if (answer === undefined) return reasonOf(masters.get(address));
    if (!answer.registrar.recovered) return 'registrar not recovered';
    return hasOverlay && answer.overlay?.recovered !== true ? 'overlay not recovered' : null;
  };
  const behind = running.flatMap((address) => {
    const fault = faultOf(address);
    return fault === null ? [] : [{ address, fault }];
  });
  const missing = behind.filter(({ address }) => able.includes(address));
  const later = behind.filter((one) => !missing.includes(one)).map(({ address }) => address);
  const seen = compact([
    `${running.length - behind.length} of ${running.length} recovered`,
    ...missing.map(({ address, fault }) => `${address}: ${fault}`),
    later.length > 0 && `not possible yet: ${later.join(', ')} (services or logs wait for other masters)`,
  ]).join('; ');
  return condition('mesos-logs', missing.length === 0 ? 'pass' : 'wait', seen);
}

function oneElected(running: readonly Address[], { masters }: MasterReadings): Condition {
  const elected = running.filter((address) => answerOf(masters, address)?.elected);
  return condition('mesos-leader', elected.length === 1 ? 'pass' : 'wait', elected.join(' and ') || 'none');
}

/** With one replica too many, two disjoint quorums are possible. Checked when all masters can have their services. */
function replicaCount(running: readonly Address[], { masters, replicas }: MasterReadings): Condition {
  const code = 'mesos-replicas';
  const expected = running.length;
  const counts = running.flatMap((address) => answerOf(masters, address)?.registrar.ensembleSize ?? []);
  if (replicas === null || counts.length === expected) {
    const isRight = counts.length === expected && counts.every((count) => count === expected);
    return condition(code, isRight ? 'pass' : 'wait', `${counts.join(' ') || 'none'} of ${expected}`);
  }
  switch (replicas.kind) {
    case 'read': {
      const seen = `${replicas.count} of ${expected} under /mesos/log_replicas`;
      return condition(code, replicas.count === expected ? 'pass' : 'wait', seen);
    }
    // Under strict security, ACLs hide the nodes, and Mesos 1.2 (DC/OS 1.9) has no metric for them.
    case 'forbidden':
      return condition(code, 'pass', `can't be counted: ${replicas.reason}`);
    case 'unknown':
      return condition(code, 'wait', replicas.reason);
  }
}
