// What a plan means for the clients of the ensemble: how often they lose their connection, and whether the addresses
// that they know stay valid.

import { type Address, addressesIn, idOf, noObservers } from '../model/ensemble.js';
import type { StepKind } from '../model/stage.js';
import { formatList } from '../model/wording.js';
import type { Finding, Plan, Stage, Step } from './plan.js';

type Change = Pick<Plan, 'from' | 'to' | 'down' | 'observers' | 'stages' | 'clientAddresses'>;

/** The point from which a client that knows only the present members can be without a server. */
export interface Handover {
  /** The run waits before this stage, because between two stages the ensemble is whole. */
  readonly stage: Stage;
  /** The first step that stops or restarts the last present member. */
  readonly step: Step;
  /** The step after which no present member serves again. */
  readonly lastStep: Step;
}

const interrupting: readonly StepKind[] = ['stop', 'update', 'restart', 'remove'];

/** Null if a present member stays, as a member or as an observer. */
export function handoverOf({ from, to, down, observers = noObservers, stages }: Change): Handover | null {
  if (from.some(({ address }) => idOf([...to, ...observers.to], address) !== undefined)) return null;
  const left = new Set(addressesIn(from).filter((address) => !down.includes(address)));
  let first: Omit<Handover, 'lastStep'> | null = null;
  for (const stage of stages)
    for (const step of stage.steps) {
      if (!interrupting.includes(step.kind) || !left.has(step.host)) continue;
      if (left.size === 1) first ??= { stage, step };
      if (idOf(stage.ensemble, step.host) === undefined) left.delete(step.host);
      if (left.size === 0 && first !== null) return { ...first, lastStep: step };
    }
  return null;
}

const usualClientPort = 2181;

/** `zk1:2181,zk2:2181`. */
export function connectionString({ clientAddresses = {} }: Change, members: readonly Address[]): string {
  const known = new Map(Object.entries(clientAddresses));
  return members.map((member) => known.get(member) ?? hostAndPort(member, usualClientPort)).join(',');
}

/** One item of a connection string. An IPv6 address needs brackets. */
export function hostAndPort(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** The members of all stages. A client skips those that do not answer, so this string is valid during the whole run. */
export function lastingConnectionString(plan: Change): string {
  return connectionString(plan, addressesIn(plan.from, ...plan.stages.map(({ ensemble }) => ensemble)));
}

/** The rule of the finding that no present member stays. */
export const handoverRule = 'all-members-leave';

/** The plan with the warning that no present member stays, if that is so. It replaces an earlier such warning. */
export function withHandoverFinding(plan: Plan): Plan {
  const others = plan.findings.filter(({ rule }) => rule !== handoverRule);
  return { ...plan, findings: [...handoverFindings(plan), ...others] };
}

function handoverFindings(plan: Change): readonly Finding[] {
  const handover = handoverOf(plan);
  if (handover === null) return [];
  const { stage, step, lastStep } = handover;
  const earlier = step === lastStep ? '' : `, and for some seconds in step ${step.id}`;
  return [
    {
      rule: handoverRule,
      severity: 'warning',
      subject: formatList(addressesIn(plan.from)),
      message: `No present member stays. A client that knows only the present members is cut off from step ${lastStep.id} on${earlier}.`,
      remedy: `Before stage ${stage.number}, the run waits until the clients know the new members. Give them this connection string, which is valid during the whole run: ${lastingConnectionString(plan)}`,
    },
  ];
}

/** How often one client loses its connection. The number depends on the members that it happens to choose. */
export interface Disconnections {
  readonly least: number;
  readonly most: number;
}

/** An election closes the connections of all clients, and the stop of a server those of its own clients. */
export function disconnectionsIn(steps: readonly Pick<Step, 'kind' | 'elections'>[]): Disconnections {
  return {
    least: steps.filter(({ elections }) => elections > 0).length,
    most: steps.filter(({ kind, elections }) => elections > 0 || interrupting.includes(kind)).length,
  };
}

/** The Java client and kazoo wait up to a second before they try the next server. */
const reconnectMs = 1000;

/** The longest time for which a client is expected to be without a server, in ms. */
export function expectedGapMs({ stages, expected }: Pick<Plan, 'stages' | 'expected'>): number {
  const { least } = disconnectionsIn(stages.flatMap(({ steps }) => steps));
  return Math.round(expected.unavailableMs / Math.max(1, least)) + reconnectMs;
}

/** For how long an average application is expected to be without writes in the whole run, in ms. */
export function applicationGapsMs({ stages, expected }: Pick<Plan, 'stages' | 'expected'>): number {
  const { least, most } = disconnectionsIn(stages.flatMap(({ steps }) => steps));
  return expected.unavailableMs + ((least + most) / 2) * reconnectMs;
}
