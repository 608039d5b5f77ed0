// The tasks that keep clients from being left with addresses that no member has any more.
//
// The handover comes before the last member that the clients know stops or restarts. By then they must know a new one. The first
// of these that applies ends the wait:
//
// 1. `--clients-ready`.
// 2. The hook and the DNS names of the cluster file.
// 3. No client is connected.
// 4. The answer of an operator.
//
// If that member only restarts, the run goes on without an answer: it asks only the operator who has confirmed the plan, and
// waits only for names that a hook changes.
//
// After the last stage, the hook and the names get the final members, if any address has changed.

import type { Failure } from '../../../engine/contract/failure.js';
import { offer } from '../../../engine/contract/next-command.js';
import type { RunTasks, Task, TaskContext } from '../../../engine/contract/task.js';
import { type Address, addressesIn, type Ensemble, idOf } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import {
  type AddressChange,
  connectionString,
  type Handover,
  handoverOf,
  lastingConnectionString,
} from '../../../planner/client-impact.js';
import type { Stage } from '../../../planner/plan.js';
import type { Addressing } from './address-hook.js';
import { dnsTask } from './dns-task.js';

/** What a platform knows about its clients. */
export interface ClientKnowledge {
  /** Null if the cluster file has neither names nor a hook. */
  readonly addressing: Addressing | null;
  /** True only if each of these members has shown that it has no client. */
  readonly haveNoClients: (members: readonly Address[], signal: AbortSignal) => Promise<boolean>;
}

/** The handover before `stage`, if it has one. */
export function handoverTasks(plan: AddressChange, stage: Stage, clients: ClientKnowledge): readonly Task[] {
  const handover = handoverOf(plan);
  if (handover?.stage.number !== stage.number) return [];
  const { addressing } = clients;
  const isAutomatic = addressing !== null && (handover.isFinal || addressing.settings.hook !== undefined);
  const work = isAutomatic ? hookTask(plan, stage, addressing) : askingTask(plan, handover, clients);
  return [
    {
      ...work,
      id: 'handover',
      kind: 'dns',
      check: async (context) =>
        context.areClientsReady
          ? { kind: 'done', evidence: ['--clients-ready says that the clients know the new members'] }
          : work.check(context),
    },
  ];
}

/** The task after these stages, which gives the final members to the hook and checks the names. */
export function finalAddressTasks(
  plan: AddressChange,
  finished: Parameters<RunTasks['afterRun']>[0],
  addressing: Addressing | null,
): readonly Task[] {
  if (addressing === null) return [];
  const reached = (finished.at(-1) ?? plan.stages.at(-1))?.ensemble ?? plan.from;
  const members = addressesIn(reached);
  const target = { members, left: leftFrom(plan.from, plan.stages, reached) };
  return [
    dnsTask(addressing, { moment: 'end', ...target, connectionString: connectionString(plan, members) }),
  ];
}

function leftFrom(from: Ensemble, stages: readonly Stage[], reached: Ensemble): readonly Address[] {
  const all = addressesIn(from, ...stages.map(({ ensemble }) => ensemble));
  return all.filter((address) => idOf(reached, address) === undefined);
}

type HandoverWork = Pick<Task, 'sentence' | 'estimateMs' | 'check' | 'perform'>;

function hookTask(plan: AddressChange, stage: Stage, addressing: Addressing): HandoverWork {
  const isNew = (address: Address): boolean =>
    idOf(plan.from, address) === undefined || plan.recentMembers?.includes(address) === true;
  const serving = addressesIn(stage.from).filter(isNew);
  // If the stage itself brings the first new member, the names must have that member before it serves.
  const hosts = serving.length > 0 ? serving : addressesIn(stage.ensemble).filter(isNew);
  const target = {
    moment: 'handover',
    members: [...new Set([...addressesIn(stage.from), ...hosts])],
    left: leftFrom(plan.from, plan.stages.slice(0, stage.number - 1), stage.from),
    connectionString: lastingConnectionString(plan),
  } as const;
  return dnsTask(addressing, target, { kind: 'one-of', hosts });
}

function askingTask(
  plan: AddressChange,
  { stage, step, isFinal }: Handover,
  clients: ClientKnowledge,
): HandoverWork {
  const lasting = lastingConnectionString(plan);
  const danger = `step ${step.id} ${step.kind === 'stop' || step.kind === 'remove' ? 'stops' : 'restarts'} ${step.host}, the last of the former members`;
  let answer: Awaited<ReturnType<TaskContext['ask']>> | null = null;
  const failure = (run: string, declinedBy: string | null): Failure => ({
    code: 'dns',
    responsible: 'operator',
    isPlanned: true,
    message: `the run waits until the clients know the new members: ${danger}`,
    seen: [
      declinedBy === null
        ? 'no terminal and no open dashboard could ask whether the clients are ready'
        : `${declinedBy} has answered that the clients are not ready`,
    ],
    expected: `clients that know more than ${formatList(addressesIn(plan.from))}`,
    next: [`give the clients, or their DNS names and load balancers, these addresses: ${lasting}`],
    commands: [
      offer({ kind: 'resume', run, consent: '--clients-ready' }, 'continue when the clients are ready'),
    ],
  });
  return {
    sentence: 'wait until the clients know the new members',
    // A plan does not count the time that people take.
    estimateMs: 1000,
    check: async ({ run, signal, asksAboutClients }) => {
      if (!isFinal && (!asksAboutClients || answer?.kind === 'unanswered'))
        return { kind: 'done', evidence: [`the run has not waited for the clients, although ${danger}`] };
      if (answer?.kind === 'approved')
        return { kind: 'done', evidence: [`${answer.by} says that the clients know the new members`] };
      if (answer !== null)
        return { kind: 'refused', failure: failure(run, answer.kind === 'unanswered' ? null : answer.by) };
      const running = addressesIn(stage.from).filter((address) => !plan.down.includes(address));
      return (await clients.haveNoClients(running, signal))
        ? { kind: 'done', evidence: ['no client is connected'] }
        : { kind: 'to-do', evidence: [danger] };
    },
    perform: async ({ ask, pauseRequested, signal }) => {
      answer = await ask({
        question: 'do the clients know the new members?',
        about: [
          `In stage ${stage.number}, ${danger}.`,
          'A client that knows no new member is then cut off, and its session can expire.',
          `This connection string is valid during the whole run: ${lasting}`,
        ],
      });
      return answer.kind === 'unanswered' && (pauseRequested() || signal.aborted)
        ? { kind: 'unknown', reason: 'paused before an answer', evidence: [], remedy: 'resume the run' }
        : { kind: 'done', evidence: [] };
    },
  };
}
