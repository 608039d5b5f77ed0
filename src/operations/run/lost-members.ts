// `--down` and `--gone` of `resume` and `rollback`: checks the names, proves the rest of the stage, and asks the operator.

import type * as z from 'zod';
import type { Failure } from '../../engine/contract/failure.js';
import type { LostMember } from '../../engine/contract/lost-member.js';
import type { RunDirection } from '../../engine/contract/next-command.js';
import type { GivenUp } from '../../engine/journal/events.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { type LossReview, reviewLosses } from '../../engine/lifecycle/give-up-members.js';
import { addressesIn } from '../../model/ensemble.js';
import { countWords, formatList } from '../../model/wording.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { pause } from '../../remote/pause.js';
import type { OperationContext } from '../operate.js';
import { addresses, hostsList } from '../planning/typed-hosts.js';
import { badInput } from '../problem.js';
import { didYouMean } from '../suggestions.js';
import { type Declined, hasConsent } from './consent.js';

export const lossFields = {
  /** Servers that can't be repaired now. The run stops and fences them, and goes on without them. */
  down: hostsList.default([]),
  /** Servers whose machines are switched off for good. The run goes on without them. */
  gone: hostsList.default([]),
};

type LossRequest = z.output<z.ZodObject<typeof lossFields>>;

/** `agreed`: the run goes on from `state`. Without named members, `givenUp` is undefined. */
export type LossDecision =
  | { readonly kind: 'agreed'; readonly state: RunState; readonly givenUp: GivenUp | undefined }
  | { readonly kind: 'refused'; readonly failure: Failure }
  | Declined;

/** Changes nothing. Throws bad input for a name that the run does not know. */
export async function decideOnLosses(
  context: OperationContext,
  { cluster, state }: { readonly cluster: LiveCluster; readonly state: RunState },
  direction: RunDirection,
  request: LossRequest,
): Promise<LossDecision> {
  const members = namedMembers(state, request);
  if (members.length === 0) return { kind: 'agreed', state, givenUp: undefined };
  const platform = cluster.platformFor(state.observers);
  const clock = { elapsedMs: () => performance.now(), sleep: pause };
  const found = await reviewLosses(
    { platform, settings: state.settings, signal: context.signal, ...clock },
    state,
    direction,
    members,
  );
  if (found.kind === 'refused') return found;
  const review = {
    cluster: state.cluster,
    plan: found.state.plan,
    notes: consequences(state, found, direction),
    assumesHealth: false,
    risks: found.risks,
  };
  return (await hasConsent(context, review))
    ? { kind: 'agreed', state: found.state, givenUp: found.givenUp }
    : { kind: 'declined', review };
}

function namedMembers({ run, plan, observers }: RunState, request: LossRequest): readonly LostMember[] {
  const lists = [
    plan.from,
    observers,
    plan.observers?.to ?? [],
    ...plan.stages.map(({ ensemble }) => ensemble),
  ];
  const known = addressesIn(...lists);
  const members = (['gone', 'down'] as const).flatMap((condition) =>
    [
      ...new Set(addresses(request[condition], traitsOf(plan.platform).addressKind, `--${condition}`, known)),
    ].map((address) => ({
      address,
      condition,
    })),
  );
  for (const [index, { address, condition }] of members.entries()) {
    if (!known.includes(address))
      throw badInput(
        `--${condition}: ${address} is no server of run ${run}.${didYouMean(address, known)}`,
        `  Its servers are ${formatList(known)}.`,
      );
    if (members.findIndex((other) => other.address === address) < index)
      throw badInput(
        `${address} is named with both --gone and --down.`,
        '  Use --gone if its machine is switched off for good, and --down if its host still answers.',
      );
  }
  return members;
}

/** What the operator agrees to, a sentence each. */
function consequences(
  before: RunState,
  { givenUp, state, steps }: LossReview,
  direction: RunDirection,
): readonly string[] {
  const names = formatList(givenUp.members.map(({ address }) => address));
  const omitted = before.plan.stages.length - state.plan.stages.length;
  const toFence = givenUp.members.filter(({ address }) => steps.some(({ host }) => host === address));
  return [
    `Run ${state.run} ${direction === 'resume' ? 'finishes' : 'rolls back'} its present stage without ${names}.`,
    ...toFence.map(
      ({ address }) =>
        `It stops the server on ${address} and keeps it from starting again. Its disk stays as it is.`,
    ),
    steps.length === 0
      ? 'No step is left.'
      : `These steps are proved from the present state: ${steps.map(({ kind, host }) => `${kind} ${host}`).join(', ')}.`,
    ...(omitted === 0 || direction === 'rollback'
      ? []
      : [
          `The run then ends, and leaves out ${countWords(omitted, 'later stage')}: the plan was proved for a complete ensemble.`,
        ]),
  ];
}
