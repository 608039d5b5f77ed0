// What a plan means for the clients of the ensemble: how often they lose their connection, and whether the addresses
// that they know stay valid.

import { type Address, addressesIn, idOf, noObservers } from '../model/ensemble.js';
import { secondsWords, formatList } from '../model/wording.js';
import type { Finding, Plan, Stage, Step } from './plan.js';
import { interrupting, type KnownChange, stepsWithoutKnownMember } from './known-members.js';
import { restartMs } from './durations.js';
import { addedMs } from './data-size.js';
import { traitsOf } from './platform-traits.js';
import { hasPods, keptPodsIn } from './work/stage-work.js';

/** The part of a plan that tells which addresses come and go. */
export type AddressChange = KnownChange & Pick<Plan, 'clientAddresses'>;

/** The point from which a client that knows only the present members can be without a server. */
export interface Handover {
  /** The run waits before this stage, because between two stages the ensemble is whole. */
  readonly stage: Stage;
  /** The first step that stops or restarts the last present member. */
  readonly step: Step;
  /** The last such step. */
  readonly lastStep: Step;
  /** Whether no present member serves after `lastStep`. Otherwise the gap ends, and a run that nobody attends does not wait. */
  readonly isFinal: boolean;
}

/** Null if a member that the clients know always serves, or the ensemble has no other one for them. */
export function handoverOf(plan: AddressChange): Handover | null {
  const { from, to, observers = noObservers } = plan;
  if (!from.some(({ address }) => idOf([...to, ...observers.to], address) !== undefined))
    return finalHandover(plan);
  const gaps = stepsWithoutKnownMember(plan);
  const [first, last] = [gaps[0], gaps.at(-1)];
  return first && last ? { ...first, lastStep: last.step, isFinal: false } : null;
}

function finalHandover({ from, down, stages }: AddressChange): Handover | null {
  const left = new Set(addressesIn(from).filter((address) => !down.includes(address)));
  let first: Pick<Handover, 'stage' | 'step'> | null = null;
  for (const stage of stages)
    for (const step of stage.steps) {
      if (!interrupting.includes(step.kind) || !left.has(step.host)) continue;
      if (left.size === 1) first ??= { stage, step };
      if (idOf(stage.ensemble, step.host) === undefined) left.delete(step.host);
      if (left.size === 0 && first !== null) return { ...first, lastStep: step, isFinal: true };
    }
  return null;
}

const usualClientPort = 2181;

/** `zk1:2181,zk2:2181`. */
export function connectionString(
  { clientAddresses = {} }: AddressChange,
  members: readonly Address[],
): string {
  const known = new Map(Object.entries(clientAddresses));
  return members.map((member) => known.get(member) ?? hostAndPort(member, usualClientPort)).join(',');
}

/** One item of a connection string. An IPv6 address needs brackets. */
export function hostAndPort(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** The members of all stages. A client skips those that do not answer, so this string is valid during the whole run. */
export function lastingConnectionString(plan: AddressChange): string {
  return connectionString(plan, addressesIn(plan.from, ...plan.stages.map(({ ensemble }) => ensemble)));
}

/** The rules of the findings that no present member stays, and that the only one that stays restarts. */
export const handoverRules: readonly string[] = ['all-members-leave', 'only-known-member'];

/** The plan with the warning about its handover, if it has one. It replaces an earlier such warning. */
export function withHandoverFinding(plan: Plan): Plan {
  const others = plan.findings.filter(({ rule }) => !handoverRules.includes(rule));
  return { ...plan, findings: [...handoverFindings(plan), ...others] };
}

function handoverFindings(plan: Plan): readonly Finding[] {
  const handover = handoverOf(plan);
  if (handover === null) return [];
  if (!handover.isFinal) return [onlyKnownFinding(plan, handover)];
  const { stage, step, lastStep } = handover;
  const earlier = step === lastStep ? '' : `, and for some seconds in step ${step.id}`;
  return [
    {
      rule: 'all-members-leave',
      severity: 'warning',
      subject: formatList(addressesIn(plan.from)),
      message: `No present member stays. A client that knows only the present members is cut off from step ${lastStep.id} on${earlier}.`,
      remedy: `Before stage ${stage.number}, the run waits until the clients know the new members. Give them this connection string, which is valid during the whole run: ${lastingConnectionString(plan)}`,
    },
  ];
}

function onlyKnownFinding(plan: Plan, { stage, step }: Handover): Finding {
  const { recentMembers = [], to } = plan;
  const recent =
    recentMembers.length === 0 ? '' : ` They may not know ${formatList(recentMembers)} from a recent run.`;
  const [verb, time] =
    idOf(to, step.host) === undefined
      ? ['takes away', 'are cut off']
      : [
          'restarts',
          `have no server for about ${secondsWords(awayMs(plan))}; if it takes longer than their timeout, their sessions expire`,
        ];
  return {
    rule: 'only-known-member',
    severity: 'warning',
    subject: step.host,
    message: `Step ${step.id} ${verb} ${step.host}, the only member that clients with the old connection string still know. They ${time}.${recent}`,
    remedy: `Before stage ${stage.number}, give the clients this connection string, which is valid during the whole run: ${lastingConnectionString(plan)}`,
  };
}

/** From the stop of a member until it serves again, in ms. */
function awayMs({ size, platform }: Pick<Plan, 'size' | 'platform'>): number {
  return (traitsOf(platform).returnMs ?? restartMs) + addedMs('start', size);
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
export function expectedGapMs(plan: Plan): number {
  const { stages, expected } = plan;
  const { least } = disconnectionsIn(stages.flatMap(({ steps }) => steps));
  const electionMs = Math.round(expected.unavailableMs / Math.max(1, least));
  return Math.max(electionMs, ...gapsWithoutKnownMemberMs(plan)) + reconnectMs;
}

/** For how long an average application is expected to be without writes in the whole run, in ms. */
export function applicationGapsMs(plan: Plan): number {
  const { stages, expected } = plan;
  const { least, most } = disconnectionsIn(stages.flatMap(({ steps }) => steps));
  const aloneMs = gapsWithoutKnownMemberMs(plan).reduce((sum, ms) => sum + ms, 0);
  return expected.unavailableMs + aloneMs + ((least + most) / 2) * reconnectMs;
}

/** A run does not wait for the clients before these gaps, so they count. */
function gapsWithoutKnownMemberMs(plan: Plan): readonly number[] {
  return handoverOf(plan)?.isFinal === false ? stepsWithoutKnownMember(plan).map(() => awayMs(plan)) : [];
}

/** Whether members get new addresses under their names. A client can then wait for a former one, which no estimate covers. */
export function replacesPods(plan: Pick<Plan, 'platform' | 'stages'>): boolean {
  const kept = keptPodsIn(plan);
  return hasPods(plan) && (kept.kind === 'unchanged' ? kept.except.length > 0 : kept.kind === 'none');
}
