// Leaders and quorums of the Mesos masters in a lab, from their own journals. Real Mesos and the stand-in log the same words.

import type { DcosLab } from './dcos-lab.js';

const sampleMs = 100;

/** A time for which a master was elected. `to` is infinite while it still leads. Times in ms since the epoch. */
interface Term {
  readonly master: string;
  readonly from: number;
  /** When it had read its registry. Infinite if it never did. */
  readonly worksFrom: number;
  readonly to: number;
}

/** A time for which a master's process ran. `to` is infinite while it still runs. */
interface Run {
  readonly from: number;
  readonly to: number;
  readonly quorum: number;
}

/** The history of one master, oldest first. */
export interface MesosHistory {
  readonly runs: readonly Run[];
  readonly terms: readonly Term[];
}

/** The history of these masters, including replaced ones whose machines still run. */
export async function mesosHistory(
  lab: DcosLab,
  masters: readonly string[],
): Promise<ReadonlyMap<string, MesosHistory>> {
  const histories = new Map<string, MesosHistory>();
  for (const master of masters) {
    const journal = await lab.on(master, 'journalctl -q --no-pager -o short-unix -u dcos-mesos-master');
    histories.set(master, historyOf(master, journal));
  }
  return histories;
}

/** Descriptions of times with two leaders. Empty when there was never more than one. */
export function overlaps(histories: ReadonlyMap<string, MesosHistory>): readonly string[] {
  const terms = [...histories.values()].flatMap((history) => history.terms);
  const ordered = [...terms].sort((one, other) => one.from - other.from);
  return ordered.flatMap((term, index) =>
    ordered
      .slice(index + 1)
      .filter((later) => later.from < term.to)
      .map((later) => `${later.master} was elected at ${later.from}, ${term.master} led until ${term.to}`),
  );
}

function historyOf(master: string, journal: string): MesosHistory {
  const runs: Run[] = [];
  const terms: Term[] = [];
  let run: Omit<Run, 'to'> | null = null;
  let elected: number | null = null;
  let worksFrom = Infinity;
  const end = (to: number): void => {
    if (run !== null) runs.push({ ...run, to });
    if (elected !== null) terms.push({ master, from: elected, worksFrom, to });
    run = null;
    elected = null;
    worksFrom = Infinity;
  };
  for (const line of journal.split('\n')) {
    const at = Number(line.split(' ', 1)[0]) * 1000;
    const quorum = /: master \S+ at \S+, quorum (\d+)/.exec(line)?.[1];
    if (quorum !== undefined) run = { from: at, quorum: Number(quorum) };
    else if (line.includes('Elected as the leading master!')) elected = at;
    else if (line.includes('Successfully recovered registrar')) worksFrom = at;
    else if (/systemd\[1\]: Stopp(?:ing|ed)|Main process exited|committing suicide/.test(line)) end(at);
  }
  end(Infinity);
  return { runs, terms };
}

/** For how long within `[from, to]` no leader worked, and for how long fewer than `quorum` masters ran. In ms. */
export function mesosGaps(
  histories: ReadonlyMap<string, MesosHistory>,
  { from, to }: { readonly from: number; readonly to: number },
  quorum: number,
): { readonly leaderlessMs: number; readonly belowQuorumMs: number; readonly failovers: number } {
  const terms = [...histories.values()].flatMap((history) => history.terms);
  const runs = [...histories.values()].flatMap((history) => history.runs);
  const moments = Array.from(
    { length: Math.floor((to - from) / sampleMs) },
    (_, index) => from + index * sampleMs,
  );
  const timeWithFewer = (
    spans: readonly { readonly from: number; readonly to: number }[],
    least: number,
  ): number =>
    moments.filter((at) => spans.filter((span) => span.from <= at && at < span.to).length < least).length *
    sampleMs;
  return {
    leaderlessMs: timeWithFewer(
      terms.map((term) => ({ from: term.worksFrom, to: term.to })),
      1,
    ),
    belowQuorumMs: timeWithFewer(runs, quorum),
    failovers: terms.filter((term) => term.from >= from && term.from <= to).length,
  };
}
