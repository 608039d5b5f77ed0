// What is not ready on the hosts of a run, and the failure that reports it.

import type { Failure } from './failure.js';

/** One thing that must be set right before the run, or that the operator should know. */
export interface HostFault {
  /** An address, or what else the fault is on: `the cluster file`. */
  readonly host: string;
  /** What was found. */
  readonly seen: string;
  readonly remedy: string;
  /** The run can begin without a correction. */
  readonly isHint?: true;
  /** It concerns only a new member, or the connections to one. The ensemble itself is as expected. */
  readonly isOfNewMember?: true;
}

/** The failure that names every fault. `expected`: what a ready cluster shows. */
export function notReady(faults: readonly HostFault[], expected: string): Failure {
  const linesOf = (key: 'seen' | 'remedy'): readonly string[] => [
    ...new Set(faults.map((fault) => `${fault.host}: ${fault[key]}`)),
  ];
  return {
    code: 'preflight',
    responsible: 'operator',
    message: `the cluster is not ready: ${faults.length === 1 ? 'one thing is' : `${faults.length} things are`} wrong`,
    seen: linesOf('seen'),
    expected,
    next: linesOf('remedy'),
  };
}

/** A server came back from its upgrade with `version` instead of `expected`. */
export function otherVersionFault(host: string, version: string, expected: string): HostFault {
  return {
    host,
    seen: `${host} runs ZooKeeper ${version} after its restart, not ${expected}`,
    remedy: `find out why the service on ${host} starts another version, then resume: the run repeats the command`,
  };
}
