// What is wrong on a host, and what follows from that for a run.

import { formatList } from '../../model/wording.js';
import type { Failure } from './failure.js';
import { type RemainingDefect, type MemberFinding } from './member-checks.js';
import type { CheckCode } from './check-codes.js';
import { unreadRemedy } from './verdict.js';

export interface OfferedOption {
  readonly flag: string;
  readonly value?: string;
  readonly purpose: string;
}

/** The option on a command line. */
export function optionWords({ flag, value }: OfferedOption): readonly string[] {
  return value === undefined ? [flag] : [flag, value];
}

/** One thing that the operator must correct before the run, or should know. */
export interface HostProblem {
  /**
   * - `fault`: the cluster is not as the plan assumes, so the run is refused.
   * - `new-member-fault`: only what the run will bring into use is not ready: a new member, a connection to one, or a
   *   release. The plan stays valid, and the run can begin after the correction.
   * - `hint`: the run can begin without a correction.
   */
  readonly kind: 'fault' | 'new-member-fault' | 'hint';
  /** An address, or what else has the problem: `the cluster file`, `etcd`. */
  readonly host: string;
  /** The check that has found it, if it is one of those of `status`. Decisions read this, and never a sentence. */
  readonly code?: CheckCode;
  /** For a hint: the words with which its note begins, in place of `host`. */
  readonly opening?: string;
  /** What was found. It becomes a line of {@link Failure.seen}. */
  readonly seen: string;
  /** What the operator can do, as an instruction. */
  readonly remedy: string;
  /** For a hint: commands that work after the run. */
  readonly laterCommands?: Failure['commands'];
  /** The option of `apply` that `remedy` offers, and the words that say when it is right. */
  readonly option?: OfferedOption;
  /** For a hint: the defects that the plan neither repairs nor depends on. */
  readonly defects?: readonly RemainingDefect[];
}

/** A problem that keeps the run from beginning. */
export function hostProblem(host: string, seen: string, remedy: string): HostProblem {
  return { kind: 'fault', host, seen, remedy };
}

/** A problem that the operator only needs to know. */
export function hostHint(host: string, seen: string, remedy: string): HostProblem {
  return { kind: 'hint', host, seen, remedy };
}

/** A hint about no single host. Its note begins with `opening`. */
export function ensembleHint(opening: string, seen: string, remedy: string): HostProblem {
  return { ...hostHint('the ensemble', seen, remedy), opening };
}

/** A defect as an obstacle of a run. The operator sees its code, which `succession explain` knows. */
export function defectProblem({ code, host, seen, remedy }: MemberFinding): HostProblem {
  return { ...hostProblem(host ?? 'the ensemble', `${seen} (${code})`, remedy), code };
}

/** A script could not read on `host` what a step needs. */
export function notReadProblem(host: string, reason: string): HostProblem {
  return { ...hostProblem(host, reason, unreadRemedy), code: 'not-read' };
}

/** One problem for all hosts that have the same. */
export function sharedOnce(problems: readonly HostProblem[]): readonly HostProblem[] {
  const groups = Map.groupBy(problems, ({ opening, seen, remedy }) =>
    JSON.stringify([opening, seen, remedy]),
  );
  return [...groups.values()].flatMap((group) => {
    const hosts = [...new Set(group.map(({ host }) => host))];
    return group
      .slice(0, 1)
      .map((first) => (hosts.length > 1 ? { opening: `Each of ${formatList(hosts)}`, ...first } : first));
  });
}

/** A hint as a note of a plan. */
export function hintNote({ host, opening = host, seen, remedy }: HostProblem): string {
  return `${opening} ${seen}; ${remedy}.`;
}

/** The same problem, for a host that is no part of the ensemble yet. A hint stays a hint. */
export function ofNewMember(problem: HostProblem): HostProblem {
  return problem.kind === 'fault' ? { ...problem, kind: 'new-member-fault' } : problem;
}

/** The server on `host` came back from its upgrade with `version` instead of `expected`. */
export function otherVersionProblem(host: string, version: string, expected: string): HostProblem {
  return hostProblem(
    host,
    `${host} runs ZooKeeper ${version} after its restart, not ${expected}`,
    `find out why the service on ${host} starts another version, then resume: the run repeats the command`,
  );
}

/** A value that was read from hosts, or the problem that prevented it. */
export type OrProblem<Value> =
  | { readonly kind: 'ok'; readonly value: Value }
  | { readonly kind: 'problem'; readonly problem: HostProblem };

export function ok<Value>(value: Value): OrProblem<Value> {
  return { kind: 'ok', value };
}

/** The failed {@link OrProblem}, with a {@link hostProblem}. */
export function notOk(host: string, seen: string, remedy: string): OrProblem<never> {
  return { kind: 'problem', problem: hostProblem(host, seen, remedy) };
}

/** What a list of problems means for a run. */
export interface Readiness {
  /** `new-members-not-ready`: there are faults, and each of them is a `new-member-fault`. */
  readonly kind: 'ready' | 'new-members-not-ready' | 'not-ready';
  /** All problems but the hints, in their order. */
  readonly faults: readonly HostProblem[];
  readonly hints: readonly HostProblem[];
}

/** Whether a run can begin with these problems. */
export function readinessOf(problems: readonly HostProblem[]): Readiness {
  const faults = problems.filter(({ kind }) => kind !== 'hint');
  const hints = problems.filter(({ kind }) => kind === 'hint');
  if (faults.length === 0) return { kind: 'ready', faults, hints };
  const isEnsembleReady = faults.every(({ kind }) => kind === 'new-member-fault');
  return { kind: isEnsembleReady ? 'new-members-not-ready' : 'not-ready', faults, hints };
}

/** The failure that names every fault. `expected`: what a ready cluster shows. */
export function notReady(faults: readonly HostProblem[], expected: string): Failure {
  const linesOf = (key: 'seen' | 'remedy'): readonly string[] =>
    [...Map.groupBy(faults, (fault) => fault[key])].map(
      ([text, alike]) => `${formatList([...new Set(alike.map(({ host }) => host))])}: ${text}`,
    );
  const [first = '', ...further] = linesOf('seen');
  return {
    code: 'preflight',
    responsible: 'operator',
    message: `the cluster is not ready: ${first}${further.length === 0 ? '' : ` (and ${further.length} more)`}`,
    seen: linesOf('seen'),
    expected,
    next: linesOf('remedy'),
  };
}

/** The defects that the members will still have after the run. */
export function remainingDefects({ hints }: Readiness): readonly RemainingDefect[] {
  return hints.flatMap(({ defects }) => defects ?? []);
}
