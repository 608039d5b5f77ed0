// A scenario: the old and the new server list, the first leader, and a sequence of events.

import { ensembleOf, type Ensemble } from '../../../../src/model/ensemble.js';
import { invariant } from '../../../../src/model/invariant.js';

/** A server, as a capital letter. Real runs give each letter a loopback address. Models use it as the address. */
export type Letter = string;

/** One of the server lists of a scenario. */
export type ListName = 'from' | 'between' | 'to';

/** An event. */
export type Event =
  /** Stops normally and keeps its disk. */
  | { readonly kind: 'stop'; readonly server: Letter }
  /** Empties the disk of a stopped server, writes the list and starts it. */
  | { readonly kind: 'install'; readonly server: Letter; readonly list: ListName }
  /** Stops a running server, writes the list and starts it. Its disk stays. */
  | { readonly kind: 'update'; readonly server: Letter; readonly list: ListName }
  /**
   * Starts a server as an observer that is in no server list. It copies the data of the members of `from`, and keeps what
   * is on its disk. A later `update` makes it a member with these data.
   */
  | { readonly kind: 'seed'; readonly server: Letter }
  /** The same, but SIGKILL while it writes the copy to its disk. */
  | { readonly kind: 'broken-seed'; readonly server: Letter }
  /** Starts a stopped server with the list on its disk. */
  | { readonly kind: 'start'; readonly server: Letter }
  /** SIGKILL. */
  | { readonly kind: 'crash'; readonly server: Letter }
  /** Restarts with the list on its disk. */
  | { readonly kind: 'restart'; readonly server: Letter }
  /** Empties the disk of a stopped server. Its list stays. */
  | { readonly kind: 'wipe'; readonly server: Letter }
  /** SIGSTOP: the server does not respond, and its connections stay open. */
  | { readonly kind: 'hang'; readonly server: Letter }
  | { readonly kind: 'wake'; readonly server: Letter }
  /** Waits until nothing changes any more. Then the outcome is observed. */
  | { readonly kind: 'settle' }
  /**
   * Waits for this number of acknowledged writes, through any serving member, or until the service stops acknowledging.
   */
  | { readonly kind: 'write'; readonly count: number }
  /** Reconfiguration through the leader, 3.5 and later. Not implemented in these tests. */
  | { readonly kind: 'reconfigure'; readonly list: ListName };

/** A scenario for real servers and for the model. All servers of `from` serve before the first event. */
export interface Scenario {
  /** Unique name. Recorded outcomes refer to it. */
  readonly name: string;
  /** What is tested, on every version. */
  readonly about: string;
  readonly from: Ensemble;
  /** An intermediate list, if there is one. */
  readonly between?: Ensemble;
  readonly to: Ensemble;
  /** The id, in `from`, of the first leader. */
  readonly leader: number;
  readonly events: readonly Event[];
  /** The outcome depends on timing. The last two runs are recorded. */
  readonly race?: true;
}

/** Parses `1:A 2:B 3:C`: ids and letters. */
export function members(text: string): Ensemble {
  return ensembleOf(
    text.split(' ').map((part) => {
      const match = /^(\d+):([A-Z])$/.exec(part);
      invariant(match !== null, `'${part}' is an id and a letter, such as 1:A`);
      return { id: Number(match[1]), address: match[2] ?? '' };
    }),
  );
}

/**
 * Parses groups of events: `stop A + stop B` happens at once, and `settle` follows each group. A list other than `to`
 * is named last: `update A between`.
 */
export function steps(...groups: readonly string[]): readonly Event[] {
  return groups.flatMap((group) => [...group.split(' + ').map(eventOf), { kind: 'settle' } as const]);
}

/** The events of one group, in the notation of {@link steps}. */
export function describeEvent(event: Event): string {
  switch (event.kind) {
    case 'settle':
      return 'settle';
    case 'write':
      return `write ${event.count}`;
    case 'reconfigure':
      return `reconfigure ${event.list}`;
    case 'install':
    case 'update':
      return `${event.kind} ${event.server}${event.list === 'to' ? '' : ` ${event.list}`}`;
    case 'seed':
    case 'broken-seed':
    case 'stop':
    case 'start':
    case 'crash':
    case 'restart':
    case 'wipe':
    case 'hang':
    case 'wake':
      return `${event.kind} ${event.server}`;
  }
}

/** All letters of a scenario, in alphabetical order. */
export function lettersOf({ from, between, to }: Scenario): readonly Letter[] {
  return [...new Set([...from, ...(between ?? []), ...to].map((member) => member.address))].sort();
}

/** The list with this name. Throws `InvariantError` when the scenario has none. */
export function listOf(scenario: Scenario, name: ListName): Ensemble {
  const list = scenario[name];
  invariant(list !== undefined, `${scenario.name} has a list '${name}'`);
  return list;
}

function eventOf(text: string): Event {
  const [kind, object, list = 'to', ...rest] = text.split(' ');
  invariant(rest.length === 0 && object !== undefined, `'${text}' is an event`);
  invariant(list === 'from' || list === 'between' || list === 'to', `'${text}' names a list`);
  switch (kind) {
    case 'write':
      return { kind, count: Number(object) };
    case 'install':
    case 'update':
      return { kind, server: object, list };
    case 'seed':
    case 'broken-seed':
    case 'stop':
    case 'start':
    case 'crash':
    case 'restart':
    case 'wipe':
    case 'hang':
    case 'wake':
      return { kind, server: object };
    case undefined:
    default:
      throw new Error(`'${text}' is no event`);
  }
}
