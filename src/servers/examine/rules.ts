// The checks that judge what was read from a member's host, on any platform. All are pure. `status`, `plan`, a run and a
// recovery use the same list, so a new check is a function and a line here.

import type { ExamRequest } from '../../engine/contract/examination.js';
import type { MemberFinding } from '../../engine/contract/member-checks.js';
import {
  accessFindings,
  epochFileFindings,
  logFolderFindings,
  openLogFindings,
  snapshotFindings,
  temporaryFindings,
} from './data-folders.js';
import { spaceFindings } from './disk-full.js';
import { electionPortFindings } from './election-port.js';
import type { CheckedMember } from './read-server.js';
import { heapFindings } from './small-heap.js';

type MemberRule = (member: CheckedMember) => readonly MemberFinding[];

/** A check of a platform. It gets all members whose server runs, so it can compare them. */
export type EnsembleRule<Member> = (
  running: readonly Member[],
  request: Pick<ExamRequest, 'passingLists'>,
) => readonly MemberFinding[];

/** A running server keeps its files open, so it notices no defect of them before its next election or start. */
const ofRunning: readonly MemberRule[] = [
  accessFindings,
  spaceFindings,
  epochFileFindings,
  openLogFindings,
  snapshotFindings,
  temporaryFindings,
  heapFindings,
];

const ofStopped: readonly MemberRule[] = [epochFileFindings, logFolderFindings];

/** What the rules of the platform and those above find. */
export function ruleFindings<Member extends CheckedMember>(
  members: readonly Member[],
  ofPlatform: readonly EnsembleRule<Member>[],
  request: Partial<Pick<ExamRequest, 'members' | 'passingLists'>> = {},
): readonly MemberFinding[] {
  const running = members.filter(({ host }) => host.account !== undefined);
  const stopped = members.filter((member) => !running.includes(member));
  return [
    ...ofPlatform.flatMap((rule) => rule(running, request)),
    ...running.flatMap((member) => ofRunning.flatMap((rule) => rule(member))),
    ...electionPortFindings(running, (request.members ?? members).length),
    ...stopped.flatMap((member) => ofStopped.flatMap((rule) => rule(member))),
  ];
}
