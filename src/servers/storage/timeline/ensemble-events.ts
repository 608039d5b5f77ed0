// Finds what has happened to the whole ensemble: elections, pauses, and sessions that ended together. Pure.

import type { TimedZxid } from '../formats/log-format.js';
import { transactionTypes } from '../formats/transaction-format.js';
import { byFirstZxid, type LoggedSpan, Ranking } from './ranking.js';
import { RecentMap } from './recent-map.js';

/** An election and a pause reach from the transaction before them to the one after them. */
export type EnsembleEvent = LoggedSpan &
  ({ readonly kind: 'election' | 'pause' | 'reconfiguration' } | EndedSessions);

interface EndedSessions extends LoggedSpan {
  readonly kind: 'expired' | 'closed';
  count: number;
  /** The first ones. */
  readonly sessions: bigint[];
}

/** A pause counts only after steady writes: an idle ensemble logs nothing either. */
const [pauseMs, steadyTransactions] = [3000, 20];
/** The leader ends expired sessions once in a tick, which has 2 s by default. */
const togetherMs = 2500;
const [leastSessions, namedSessions] = [3, 10];

export class EnsembleEvents {
  readonly #events: Ranking<EnsembleEvent>;
  readonly #openedAt = new RecentMap<bigint, number>(5000);
  readonly #ending = new Map<EndedSessions['kind'], EndedSessions>();
  #steady = { since: Infinity, transactions: 0 };

  constructor(limit: number) {
    this.#events = new Ranking(limit);
  }

  /** Two transactions between which the logs lack none. */
  follow(first: TimedZxid, last: TimedZxid, isNewEpoch: boolean): void {
    const [idleMs, steady] = [last.at - first.at, this.#steady];
    if (isNewEpoch) this.#events.add({ kind: 'election', first, last }, Number.MAX_VALUE);
    else if (idleMs < pauseMs) {
      steady.since = Math.min(steady.since, first.at);
      steady.transactions += 1;
      return;
    } else if (steady.transactions >= steadyTransactions && first.at - steady.since >= pauseMs)
      this.#events.add({ kind: 'pause', first, last }, Math.log2(idleMs / 1000));
    this.#steady = { since: Infinity, transactions: 0 };
  }

  /** A transaction without a write. `isByServer`: no client has asked for it. */
  add(mark: TimedZxid, type: number, session: bigint, isByServer: boolean): void {
    if (type === transactionTypes.reconfig)
      this.#events.add({ kind: 'reconfiguration', first: mark, last: mark }, Number.MAX_VALUE);
    if (type === transactionTypes.createSession) this.#openedAt.set(session, mark.at);
    if (type !== transactionTypes.closeSession) return;
    // Scripts and monitors open and close short sessions all the time.
    if (mark.at - (this.#openedAt.take(session) ?? 0) < togetherMs && !isByServer) return;
    const kind = isByServer ? 'expired' : 'closed';
    let ending = this.#ending.get(kind);
    if (ending === undefined || mark.at - ending.last.at > togetherMs) {
      if (ending !== undefined) this.#keep(ending);
      ending = { kind, first: mark, last: mark, count: 0, sessions: [] };
      this.#ending.set(kind, ending);
    }
    [ending.last, ending.count] = [mark, ending.count + 1];
    if (ending.sessions.length < namedSessions) ending.sessions.push(session);
  }

  /** The largest ones, the oldest first. */
  finish(): { readonly shown: readonly EnsembleEvent[]; readonly count: number } {
    for (const ending of this.#ending.values()) this.#keep(ending);
    return { shown: this.#events.best().toSorted(byFirstZxid), count: this.#events.count };
  }

  #keep(ending: EndedSessions): void {
    const { kind, count } = ending;
    if (count >= leastSessions) this.#events.add(ending, kind === 'expired' ? count : count / 10);
  }
}
