/** A period in which no client had an acknowledged write. Both ends are in ms since the epoch. */
export interface Gap {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The figures of a window of time. */
export interface GapFigures {
  readonly longestGapMs: number;
  /** Sum of the gaps longer than {@link noticeableGapMs}, in ms. */
  readonly unavailableMs: number;
  /** The time in which a write was due, and the write probe had no path to any server, in ms. */
  readonly cutOffMs: number;
  /** The time between the end of one write probe and the start of the next, in ms. */
  readonly absentMs: number;
  /** Those gaps, in order of time, at most {@link maxGapsListed} of them. */
  readonly gaps: readonly Gap[];
}

/** Clients of a healthy ensemble also see shorter gaps. */
export const noticeableGapMs = 500;
/** Limits the memory of a run with hours of outages. */
export const maxGapsListed = 1000;

/**
 * Measures gaps within a window of time. Call its methods in order of time. Time counts only while a write probe runs: from
 * `begin` to the last `reach`. A gap is noticeable by its whole length, but only its part inside the window counts.
 */
export class GapMeter {
  #fromMs: number;
  #toMs: number;
  readonly #gaps: Gap[] = [];
  readonly #absences: Gap[] = [];
  #longestMs = 0;
  #unavailableMs = 0;
  #cutOffMs = 0;
  #absentMs = 0;
  #hasBegun = false;
  /** When the next write is due: in the future while the probe rests. */
  #gapFromMs: number | undefined;
  #reachedMs = 0;
  #everyMs = 0;

  /** The ends of the window can be infinite. */
  constructor(fromMs: number, toMs: number) {
    this.#fromMs = fromMs;
    this.#toMs = toMs;
  }

  /** A write probe starts. Ends the one before, whose end is perhaps not recorded. */
  begin(atMs: number): void {
    this.end();
    const absence = { fromMs: this.#reachedMs, toMs: atMs };
    const absentMs = this.#hasBegun ? this.#inside(absence) : 0;
    this.#absentMs += absentMs;
    if (absentMs > noticeableGapMs && this.#absences.length < maxGapsListed) this.#absences.push(absence);
    this.#hasBegun = true;
    this.#gapFromMs = atMs;
    this.#reachedMs = atMs;
    this.#everyMs = 0;
  }

  /**
   * From now on a write is due `everyMs` after the last one; 0: at once. Time before that is no gap. An open gap continues.
   */
  pace(atMs: number, everyMs: number): void {
    this.reach(atMs);
    this.#everyMs = everyMs;
    const gap = this.#current();
    if (gap === undefined || isNoticeable(gap)) return;
    this.#close();
    this.#gapFromMs = everyMs === 0 ? Math.min(gap.fromMs, this.#reachedMs) : this.#reachedMs + everyMs;
  }

  /**
   * The wall clock was set by `byMs`; negative: back. An open window continues, and ends by the new clock. A window that has
   * ended stays closed.
   */
  shift(byMs: number): void {
    const hasBegun = this.#reachedMs >= this.#fromMs;
    const isOver = hasBegun && this.#reachedMs >= this.#endMs();
    if (isOver) this.#toMs += byMs;
    if (hasBegun) this.#fromMs += byMs;
    this.#reachedMs += byMs;
    if (this.#gapFromMs !== undefined) this.#gapFromMs += byMs;
  }

  /** Whether this moment is inside the window. `atMs` must be the last moment reached. */
  covers(atMs: number): boolean {
    return atMs >= this.#fromMs && atMs < this.#endMs();
  }

  /** After the clock was set back, the end can be before the start. Then the window is still open. */
  #endMs(): number {
    return this.#toMs < this.#fromMs ? Infinity : this.#toMs;
  }

  /** The write probe ran at this moment. */
  reach(atMs: number): void {
    this.#reachedMs = Math.max(this.#reachedMs, atMs);
  }

  /** A write was acknowledged. */
  acknowledge(atMs: number): void {
    this.reach(atMs);
    this.#close();
    this.#gapFromMs = this.#reachedMs + this.#everyMs;
  }

  /** Writes were acknowledged from `fromMs` to `toMs`. No gap between them was noticeable. */
  acknowledgeAll(fromMs: number, toMs: number, longestGapMs: number): void {
    this.acknowledge(fromMs);
    this.#longestMs = Math.max(this.#longestMs, Math.min(longestGapMs, this.#inside({ fromMs, toMs })));
    this.reach(toMs);
    this.#gapFromMs = this.#reachedMs + this.#everyMs;
  }

  /** The write probe had no path to any server from `fromMs` to `toMs`. An open gap ends where that began. */
  cutOff(fromMs: number, toMs: number): void {
    const dueMs = this.#gapFromMs;
    if (dueMs !== undefined && dueMs < toMs) {
      this.#reachedMs = Math.max(dueMs, fromMs);
      this.#close();
      this.#cutOffMs += this.#inside({ fromMs: this.#reachedMs, toMs });
      this.#gapFromMs = toMs;
    }
    this.reach(toMs);
  }

  /** The ends of the window, by the present clock. */
  window(): Gap {
    return { fromMs: this.#fromMs, toMs: this.#endMs() };
  }

  /** The write probe ends. Nothing is measured until the next `begin`. */
  end(): void {
    this.#close();
    this.#gapFromMs = undefined;
  }

  /** How long a write has been due at the last moment reached, in ms. */
  dueForMs(): number {
    return this.#gapFromMs === undefined ? 0 : Math.max(0, this.#reachedMs - this.#gapFromMs);
  }

  /** The noticeable periods of `absentMs`, in order of time. */
  absences(): readonly Gap[] {
    return [...this.#absences];
  }

  /** The figures up to the last moment reached, including an open gap. */
  read(): GapFigures {
    const open = this.#current();
    const counted = open ? this.#inside(open) : 0;
    const noticeable = open !== undefined && counted > 0 && isNoticeable(open);
    return {
      longestGapMs: Math.max(this.#longestMs, counted),
      unavailableMs: this.#unavailableMs + (noticeable ? counted : 0),
      cutOffMs: this.#cutOffMs,
      absentMs: this.#absentMs,
      gaps: noticeable ? [...this.#gaps, open].slice(0, maxGapsListed) : [...this.#gaps],
    };
  }

  #current(): Gap | undefined {
    return this.#gapFromMs === undefined ? undefined : { fromMs: this.#gapFromMs, toMs: this.#reachedMs };
  }

  #close(): void {
    const gap = this.#current();
    if (gap === undefined) return;
    const counted = this.#inside(gap);
    this.#longestMs = Math.max(this.#longestMs, counted);
    if (counted === 0 || !isNoticeable(gap)) return;
    this.#unavailableMs += counted;
    if (this.#gaps.length < maxGapsListed) this.#gaps.push(gap);
  }

  #inside(gap: Gap): number {
    return Math.max(0, Math.min(gap.toMs, this.#endMs()) - Math.max(gap.fromMs, this.#fromMs));
  }
}

function isNoticeable(gap: Gap): boolean {
  return gap.toMs - gap.fromMs > noticeableGapMs;
}
