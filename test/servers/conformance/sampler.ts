// Continuous observation of all servers.

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { sendFourLetterWord } from '../../../src/clients/zookeeper/four-letter.js';
import { parseServerAnswer } from '../../../src/clients/zookeeper/four-letter-answers.js';
import { epochOfZxid } from '../../../src/planner/recovery/choose-disk.js';
import type { RealServers } from './real-servers.js';
import type { Letter } from '../../model/conformance/scenarios/scenario.js';
import { parseSocketAddress } from '../../../src/servers/host/socket-address.js';

const everyMs = 50;
const answerLimitMs = 500;

/**
 * A cold Java needs time for each part of a start. On a busy machine, 3.9 took 1 to 6 s from its client port to its election
 * port, and mostly up to twice as long again until it served. So the first time tells how long to wait for the second.
 */
type Start =
  | { readonly awaits: 'client-port' }
  | { readonly awaits: 'election-port'; readonly since: number }
  | { readonly awaits: 'time'; readonly until: number };

type Mode = 'leader' | 'follower' | 'observer';

/** Observes every server at least ten times per second, until `stop`. Times are those of `performance.now`. */
export class Sampler {
  readonly #servers: RealServers;
  readonly #modes = new Map<Letter, Mode>();
  readonly #epochs = new Map<Letter, number>();
  /** Running servers whose Java still starts. */
  readonly #starting = new Map<Letter, Start>();
  /** Since when a running server has not served. */
  readonly #idleSince = new Map<Letter, number>();
  readonly #running: Promise<unknown>;
  #stopped = false;
  #changedAt: number;
  #twoLeadersMs = 0;
  #twoLeadersSince: number | null = null;

  constructor(servers: RealServers, letters: readonly Letter[]) {
    this.#servers = servers;
    this.#changedAt = performance.now();
    this.#running = Promise.all(letters.map((letter) => this.#watch(letter)));
  }

  /** Servers whose last answer was `Mode: leader` or `Mode: follower`, in alphabetical order. */
  get serving(): readonly Letter[] {
    return this.#inModes('leader', 'follower');
  }

  get leaders(): readonly Letter[] {
    return this.#inModes('leader');
  }

  /** The epoch of each of the {@link leaders}. */
  get epochs(): Readonly<Record<Letter, number>> {
    return Object.fromEntries([...this.#epochs].filter(([letter]) => this.leaders.includes(letter)));
  }

  get observing(): readonly Letter[] {
    return this.#inModes('observer');
  }

  /** Whether a process still starts. */
  get starting(): boolean {
    return this.#starting.size > 0;
  }

  /** Time of the last change of a mode or port, or of the last call of {@link touch}. */
  get changedAt(): number {
    return this.#changedAt;
  }

  /** Time during which two servers reported that they lead, in ms. */
  get twoLeadersMs(): number {
    const since = this.#twoLeadersSince;
    return Math.round(this.#twoLeadersMs + (since === null ? 0 : performance.now() - since));
  }

  /** Whether it has a leader, as a member or as an observer. */
  serves(letter: Letter): boolean {
    return this.#modes.has(letter);
  }

  /** Since when this server has run without serving. Null when it serves or does not run. */
  idleSince(letter: Letter): number | null {
    return this.#idleSince.get(letter) ?? null;
  }

  /** Records an action on the servers. */
  touch(): void {
    this.#changedAt = performance.now();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#running;
  }

  #inModes(...modes: readonly Mode[]): readonly Letter[] {
    return [...this.#modes].flatMap(([letter, mode]) => (modes.includes(mode) ? [letter] : [])).sort();
  }

  async #watch(letter: Letter): Promise<void> {
    while (!this.#stopped) {
      this.#note(letter, this.#servers.awake(letter) ? await this.#modeOf(letter) : null);
      await sleep(everyMs);
    }
  }

  async #modeOf(letter: Letter): Promise<Mode | null> {
    const answer = await sendFourLetterWord(this.#servers.addressOf(letter), 2181, 'srvr', {
      timeoutMs: answerLimitMs,
    });
    const parsed = answer.kind === 'answered' ? parseServerAnswer(answer.text) : null;
    if (answer.kind === 'refused' && this.#servers.awake(letter))
      this.#starting.set(letter, { awaits: 'client-port' });
    else this.#followStart(letter, parsed?.kind === 'parsed');
    // The server was killed or stopped in the meantime. Its earlier answer is outdated.
    if (parsed?.kind !== 'parsed' || !this.#servers.awake(letter)) return null;
    const { mode, zxid } = parsed.value;
    this.#epochs.set(letter, epochOfZxid(zxid));
    return mode === 'standalone' ? null : mode;
  }

  #followStart(letter: Letter, serves: boolean): void {
    const [start, now] = [this.#starting.get(letter), performance.now()];
    if (start === undefined) return;
    if (serves || (start.awaits === 'time' && now >= start.until)) {
      this.#starting.delete(letter);
      this.touch();
    } else if (start.awaits === 'client-port')
      this.#starting.set(letter, { awaits: 'election-port', since: now });
    else if (start.awaits === 'election-port' && listensForVotes(this.#servers.addressOf(letter)))
      this.#starting.set(letter, { awaits: 'time', until: now + 2 * (now - start.since) });
  }

  #note(letter: Letter, mode: Mode | null): void {
    const now = performance.now();
    if (mode !== null || !this.#servers.awake(letter)) this.#idleSince.delete(letter);
    else if (!this.#idleSince.has(letter)) this.#idleSince.set(letter, now);
    if (!this.#servers.awake(letter)) this.#starting.delete(letter);
    if (mode === (this.#modes.get(letter) ?? null)) return;
    this.#changedAt = now;
    if (mode === null) this.#modes.delete(letter);
    else this.#modes.set(letter, mode);
    const two = this.leaders.length > 1;
    if (two) this.#twoLeadersSince ??= now;
    else if (this.#twoLeadersSince !== null) {
      this.#twoLeadersMs += now - this.#twoLeadersSince;
      this.#twoLeadersSince = null;
    }
  }
}

/** A connection would disturb the election. The state 0A is LISTEN. */
function listensForVotes(address: string): boolean {
  const listening = [...readFileSync('/proc/net/tcp', 'utf8').matchAll(/: (\w+:\w+) \S+ 0A /g)];
  return listening
    .map(([, own = '']) => parseSocketAddress(own))
    .some((own) => own.address === address && own.port === 3888);
}
