// Outcome of a scenario, on real servers and in the model, and the differences.

import type { Letter } from './scenarios/scenario.js';

/** Observation after a group of events, when nothing changed any more. Letters in alphabetical order. */
export interface RealMoment {
  /** The events of the group: `stop A + stop B`. */
  readonly after: string;
  /** Servers that reported `Mode: leader` or `Mode: follower`. */
  readonly serving: readonly Letter[];
  readonly leaders: readonly Letter[];
  /** The epoch of each leader, during a split. Some recordings lack it. */
  readonly epochs?: Readonly<Record<Letter, number>> | undefined;
  /** Servers that reported `Mode: observer`. They have all data of the leader. */
  readonly observing: readonly Letter[];
  /** Serving members that acknowledged no write sent after the last change. */
  readonly silent: readonly Letter[];
  /**
   * Running servers that did not serve for so long that their next attempt can come after the end of our wait (M.2).
   */
  readonly asleep: readonly Letter[];
  /** Something still changed at the time limit. */
  readonly restless: boolean;
}

export interface RealEnd {
  readonly acknowledged: number;
  /** Zxids of two different acknowledged writes. */
  readonly collisions: number;
  /** Writes acknowledged in an epoch, but sent after the first acknowledgement of a later epoch. */
  readonly superseded: number;
  /** Time during which two servers reported that they lead, in ms. */
  readonly twoLeadersMs: number;
  /** Number of missing acknowledged writes, by serving member. */
  readonly lost: Readonly<Record<Letter, number>>;
  /** Difference in the number of nodes from the first serving member, by serving member. */
  readonly differing: Readonly<Record<Letter, number>>;
}

/** One run of a scenario on real servers. */
export interface RealOutcome {
  readonly moments: readonly RealMoment[];
  readonly end: RealEnd;
  readonly tookMs: number;
}

/** The model's prediction for one moment. */
export interface ModelMoment {
  /** Servers that serve in every possible state. */
  readonly mustServe: readonly Letter[];
  /** Servers that serve in some possible state. */
  readonly mayServe: readonly Letter[];
  /** Servers that lead in some possible state. */
  readonly mayLead: readonly Letter[];
  /** Whether there is a possible state without a leader. */
  readonly mayBeLeaderless: boolean;
  /** Servers that observe whenever there is a leader. */
  readonly observing: readonly Letter[];
  /** Whether one possible state has exactly the observed leader and serving members. */
  readonly fits: boolean;
}

/** In no possible state, in some, or in all. */
export type Likelihood = 'never' | 'possible' | 'certain';

/** The model's prediction for a scenario: one moment for each `settle`, in order. */
export interface ModelOutcome {
  readonly moments: readonly ModelMoment[];
  /** Two leaders commit at the same time. */
  readonly split: Likelihood;
  /** A serving member misses acknowledged writes at the end. */
  readonly loss: Likelihood;
}

/** Differences. `sleep`: something that the model requires can come later, because a server pauses up to 60 s between attempts (M.2). */
export interface Disagreement {
  readonly kind: 'contradiction' | 'sleep';
  readonly text: string;
}

/**
 * Whether two leaders committed at the same time. Duplicate zxids alone prove nothing: a service that starts again with
 * empty disks also counts from the start.
 */
export function wasSplit({ collisions, superseded, twoLeadersMs }: RealEnd): boolean {
  return twoLeadersMs > 0 && collisions + superseded > 0;
}

/** Whether a serving member misses acknowledged writes. */
export function wroteInVain({ lost }: RealEnd): boolean {
  return Object.values(lost).some((count) => count > 0);
}

/** All differences as sentences. Empty when the model allows the outcome. */
export function compareOutcomes(real: RealOutcome, model: ModelOutcome): readonly Disagreement[] {
  if (real.moments.length !== model.moments.length) {
    return [contradiction(`${real.moments.length} moments seen, the model has ${model.moments.length}`)];
  }
  return [
    ...real.moments.flatMap((moment, index) => {
      const predicted = model.moments[index];
      return predicted === undefined ? [] : compareMoments(moment, predicted);
    }),
    ...compareLikelihood('two leaders committed at once', wasSplit(real.end), model.split),
    ...compareLikelihood('acknowledged writes were lost', wroteInVain(real.end), model.loss),
  ];
}

export function compareMoments(real: RealMoment, model: ModelMoment): readonly Disagreement[] {
  // An outcome that still changes cannot be compared.
  if (real.restless) return [];
  const missing = model.mustServe.filter((server) => !real.serving.includes(server));
  const found: Disagreement[] = [
    ...missing.map((server): Disagreement => {
      const text = `after '${real.after}' ${server} must serve, and did not`;
      return { kind: real.asleep.includes(server) ? 'sleep' : 'contradiction', text };
    }),
    ...forbiddenIn(real, model),
  ];
  if (real.leaders.length === 0 && !model.mayBeLeaderless) {
    found.push({
      kind: real.asleep.length > 0 ? 'sleep' : 'contradiction',
      text: `after '${real.after}' there was no leader, but there must be one`,
    });
  }
  const unseeded = real.leaders.length > 0 ? model.observing : [];
  found.push(
    ...unseeded
      .filter((server) => !real.observing.includes(server))
      .map((server): Disagreement => {
        const text = `after '${real.after}' ${server} must observe, and did not`;
        return { kind: real.asleep.includes(server) ? 'sleep' : 'contradiction', text };
      }),
  );
  if (found.length === 0 && !model.fits) {
    const [all, leaders] = [real.serving, real.leaders].map((letters) => letters.join(' '));
    found.push(
      contradiction(
        `after '${real.after}' the serving members were ${all || 'none'} and the leader ${leaders || 'none'}, which is impossible`,
      ),
    );
  }
  return found;
}

/** The servers that serve or lead, and can't. */
export function forbiddenIn(real: RealMoment, model: ModelMoment): readonly Disagreement[] {
  const extra = real.serving.filter((server) => !model.mayServe.includes(server));
  const usurpers = real.leaders.filter((server) => !model.mayLead.includes(server));
  return [
    ...extra.map((server) => contradiction(`after '${real.after}' ${server} served, and can't`)),
    ...usurpers.map((server) => contradiction(`after '${real.after}' ${server} led, and can't`)),
  ];
}

function compareLikelihood(what: string, seen: boolean, model: Likelihood): readonly Disagreement[] {
  if (seen && model === 'never') return [contradiction(`${what}, which the model excludes`)];
  if (!seen && model === 'certain') return [contradiction(`not seen, though certain in the model: ${what}`)];
  return [];
}

function contradiction(text: string): Disagreement {
  return { kind: 'contradiction', text };
}
