// Continuous observation of all servers.

import { setTimeout as sleep } from 'node:timers/promises';
import { sendFourLetterWord } from '../../../src/clients/zookeeper/four-letter.js';
import { parseServerAnswer } from '../../../src/clients/zookeeper/four-letter-answers.js';
import type { RealServers } from './real-servers.js';
import type { Letter } from '../../model/conformance/scenarios/scenario.js';

const everyMs = 50;
const answerLimitMs = 500;

type Mode = 'leader' | 'follower' | 'observer';

/** Observes every server at least ten times per second, until `stop`. Times are those of `performance.now`. */
export class Sampler {
  readonly #servers: RealServers;
  readonly #modes = new Map<Letter, Mode>();
  /** Running servers without an open port. */
  readonly #starting = new Set<Letter>();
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

  get observing(): readonly Letter[] {
    return this.#inModes('observer');
  }

  /** Whether a process has not opened its port. */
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
    if (answer.kind === 'refused' && this.#servers.awake(letter)) this.#starting.add(letter);
    else if (this.#starting.delete(letter)) this.touch();
    // The server was killed or stopped in the meantime. Its earlier answer is outdated.
    if (parsed?.kind !== 'parsed' || !this.#servers.awake(letter)) return null;
    const { mode } = parsed.value;
    return mode === 'standalone' ? null : mode;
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
