// Keeps the highest items of any number. Pure.

import type { TimedZxid } from '../formats/log-format.js';

/** The first and the last transaction of a line of the timeline. */
export interface LoggedSpan {
  first: TimedZxid;
  last: TimedZxid;
}

export const byFirstZxid = (one: LoggedSpan, other: LoggedSpan): number =>
  Number(one.first.zxid - other.first.zxid);

export class Ranking<Item extends LoggedSpan> {
  /** How many items it has got. */
  count = 0;
  #kept: { readonly item: Item; readonly score: number }[] = [];
  #least = -Infinity;
  readonly #limit: number;

  constructor(limit: number) {
    this.#limit = limit;
  }

  add(item: Item, score: number): void {
    this.count += 1;
    if (score >= this.#least && this.#kept.push({ item, score }) > 2 * this.#limit + 100) this.#trim();
  }

  /** The highest first. Of equal ones, the newest. */
  best(): readonly Item[] {
    this.#trim();
    return this.#kept.map(({ item }) => item);
  }

  #trim(): void {
    this.#kept.sort((one, other) => other.score - one.score || byFirstZxid(other.item, one.item));
    this.#kept = this.#kept.slice(0, this.#limit);
    this.#least = this.#kept[this.#limit - 1]?.score ?? -Infinity;
  }
}
