// What applications will notice of a plan, and which connection strings they need.

import { addressesIn } from '../../model/ensemble.js';
import {
  applicationGapsMs,
  connectionString,
  type Disconnections,
  disconnectionsIn,
  handoverOf,
  handoverRules,
  lastingConnectionString,
  replacesPods,
} from '../../planner/client-impact.js';
import type { Plan } from '../../planner/plan.js';
import {
  type Block,
  list,
  paragraph,
  type Section,
  section,
  span,
  table,
  verbatim,
} from '../text/document.js';
import { aboutTime } from './timetable.js';

/** `once`, `1 to 3 times`, `at most 2 times`. */
export function timesWords({ least, most }: Disconnections): string {
  const times = most === 1 ? 'once' : `${most} times`;
  if (least === most) return times;
  return least === 0 ? `at most ${times}` : `${least} to ${times}`;
}

/** Curator's `LeaderLatch` and `LeaderSelector` do that when their connection is `SUSPENDED`. */
export const recipeSentence = 'Recipes such as Curator’s give up their leadership each time.';

function disconnectionsOf({ stages }: Plan): Disconnections {
  return disconnectionsIn(stages.flatMap(({ steps }) => steps));
}

function formerAddressWords(plan: Plan): string {
  return replacesPods(plan) ? ', or much longer if one tries the former address of a pod' : '';
}

/** A figure of a plan. Empty if no client loses its connection. */
export function disconnectionSentences(plan: Plan, extent: 'short' | 'full'): readonly string[] {
  const count = disconnectionsOf(plan);
  if (count.most === 0) return [];
  const time = aboutTime(applicationGapsMs(plan));
  const inAll = plan.expected.elections > 1 ? ' in all' : '';
  return [
    extent === 'short'
      ? `Clients: disconnected for ${time}${inAll}${formerAddressWords(plan)}`
      : `Clients: each is disconnected ${timesWords(count)}, ${time} in all${formerAddressWords(plan)}; Curator’s recipes give up their leadership`,
  ];
}

/** For a plan with a handover. Empty for other plans. `short` leaves out the connection string. */
export function handoverBlocks(plan: Plan, extent: 'short' | 'full' = 'full'): readonly Block[] {
  const [handover, finding] = [
    handoverOf(plan),
    plan.findings.find(({ rule }) => handoverRules.includes(rule)),
  ];
  if (handover === null || finding === undefined) return [];
  if (extent === 'short') {
    const waits = `Before stage ${handover.stage.number}, the run waits for you to update DNS or the clients`;
    return [list([[span('warn', 'Warning'), `: No present member stays. ${waits}.`]])];
  }
  const action = handover.isFinal ? 'the run waits for you to update DNS, or to give' : 'give';
  return [
    paragraph([
      span('warn', 'Warning'),
      `: ${finding.message} Before stage ${handover.stage.number}, ${action} the clients this string:`,
    ]),
    verbatim([lastingConnectionString(plan)]),
  ];
}

/** How often clients are disconnected, and the connection string at each point if the plan has a handover. */
export function clientsSection(plan: Plan): readonly Section[] {
  const count = disconnectionsOf(plan);
  if (count.most === 0) return [];
  return section(
    'What clients notice',
    paragraph(
      `Each client loses its connection ${timesWords(count)}: at every election, and when its own server stops. ${recipeSentence} Client libraries wait between two attempts, so an application is without writes for ${aboutTime(applicationGapsMs(plan))} in all${formerAddressWords(plan)}. A session keeps its ephemeral nodes and watches if its client connects again within the session timeout.`,
    ),
    ...(handoverOf(plan) === null ? [] : stringBlocks(plan)),
  );
}

function stringBlocks(plan: Plan): readonly Block[] {
  const rows = [
    ['before the run', connectionString(plan, addressesIn(plan.from))],
    ...plan.stages.map(({ number, ensemble }) => [
      `after stage ${number}`,
      connectionString(plan, addressesIn(ensemble)),
    ]),
  ];
  return [
    paragraph(
      'This connection string is valid during the whole run, because a client skips a member that does not answer:',
    ),
    verbatim([lastingConnectionString(plan)]),
    table(['when', 'connection string with only the members of that time'], rows),
  ];
}
