// What the sessions of applications have gone through in a run. The gaps of a report are those of the write probe.

import {
  type ClientSessions,
  type Sessions,
  shortSessionWords,
} from '../../engine/contract/client-sessions.js';
import { compact } from '../../model/compact.js';
import { formatList, countWords } from '../../model/wording.js';
import { disconnectionsIn } from '../../planner/client-impact.js';
import { hasPods } from '../../planner/work/stage-work.js';
import { recipeSentence, timesWords } from '../plan/client-wording.js';
import type { RunReport } from './report.js';
import { said, type ReportStatement, type ReportTopic, type TopicAnswer } from './weights.js';

/** Nothing if the run has neither counted a client nor disconnected one. */
export function clientTopics(report: RunReport): readonly ReportTopic[] {
  const [answer, often] = [sessionAnswer(report), [...disconnections(report), ...formerDisks(report)]];
  if (answer === null) {
    const text = countsIn(report)[0]?.connections === 0 ? 'No client was connected' : 'Not counted';
    return often.length === 0 ? [] : [{ label: 'Clients', kind: 'course', text, statements: often }];
  }
  const short = countsIn(report).find((count) => count.short !== undefined)?.short;
  const expiring = short === undefined || answer.kind === 'sessions-kept' ? null : shortSessionWords(short);
  const statements = compact([
    ...answer.statements,
    expiring !== null && said('warning', `${expiring}.`),
    ...often,
  ]);
  return [{ label: 'Clients', ...answer, statements }];
}

/** Null: the run has found no client before its first stage. */
function sessionAnswer(report: RunReport): TopicAnswer | null {
  const fate = fateOfSessions(report);
  if (fate !== null) return fate.ended.length === 0 ? keptAnswer(fate.listed) : endedAnswer(fate);
  const counts = countsIn(report);
  const unlisted = said(
    'method',
    'To follow sessions, a run needs cons in 4lw.commands.whitelist, or the admin server.',
  );
  const [first, ...further] = counts.flatMap(({ stage, connections, missing }) =>
    stage === undefined || missing === 0
      ? []
      : `${missing} of ${countWords(connections + missing, 'client connection')} did not come back after stage ${stage}`,
  );
  if (first !== undefined)
    return {
      kind: 'lost-sessions',
      text: first,
      statements: [...further.map((text) => said('lost-sessions', `${text}.`)), unlisted],
    };
  if ((counts[0]?.connections ?? 0) === 0) return null;
  return {
    kind: 'not-observed',
    text: 'Whether sessions have expired is not known',
    statements: counts[0]?.listed === undefined ? [unlisted] : [],
  };
}

function keptAnswer({ length }: Sessions): TopicAnswer {
  const text = `${length === 1 ? 'The one client session' : `All ${length} client sessions`} from before the run survived`;
  return { kind: 'sessions-kept', text, statements: [] };
}

const maxNamed = 5;

function endedAnswer({ listed, ended }: Fate): TopicAnswer {
  const addresses = [...new Set(ended.map(({ address }) => address))];
  const named = formatList([
    ...addresses.slice(0, maxNamed),
    ...(addresses.length > maxNamed ? ['others'] : []),
  ]);
  return {
    kind: 'lost-sessions',
    text: `${ended.length} of ${countWords(listed.length, 'client session')} did not survive, from ${named}`,
    statements: [said('warning', 'Such a session has expired, or its client has ended.')],
  };
}

function countsIn({ tasks }: RunReport): readonly ClientSessions[] {
  return tasks.flatMap(({ outputs }) => outputs.clientSessions ?? []);
}

type Fate = Readonly<Record<'listed' | 'ended', Sessions>>;

/**
 * The sessions before the run, and those of them that the last comparison has not found. Null: not known. An ended session
 * stays so, but only a comparison after the last stage shows that none has ended.
 */
function fateOfSessions(report: RunReport): Fate | null {
  const counts = countsIn(report);
  const listed = counts[0]?.listed ?? [];
  const { ended, stage } = counts.findLast((count) => count.ended !== undefined) ?? {};
  if (listed.length === 0 || ended === undefined) return null;
  return ended.length > 0 || stage === report.stages.at(-1)?.stage ? { listed, ended } : null;
}

/** Why the operator must look at the applications, as a sentence. Null: nothing points to that. */
export function sessionDoubt(report: RunReport): string | null {
  const fate = fateOfSessions(report);
  if (fate !== null)
    return fate.ended.length === 0
      ? null
      : `${countWords(fate.ended.length, 'session')} ended during the run, with all ephemeral nodes and watches.`;
  if (countsIn(report).some(({ missing }) => missing > 0))
    return 'Clients that did not come back have ended, or can’t reach the members.';
  if (!hasPods(report) || countsIn(report)[0]?.connections === 0) return null;
  return 'The run has not seen whether their sessions have survived.';
}

/** Absent: the run has not changed the servers. */
export function newConnectionString({ tasks }: RunReport): string | undefined {
  return tasks.findLast(({ outputs }) => outputs.connectionString !== undefined)?.outputs.connectionString;
}

function formerDisks({ hosts, purpose }: RunReport): readonly ReportStatement[] {
  return purpose === 'apply' && hosts.some(({ idBefore, idAfter }) => idBefore !== null && idAfter === null)
    ? [said('caveat', 'Keep the disks of removed hosts until all clients have the new string.')]
    : [];
}

/** The run does not see single clients. The numbers follow from the steps and the elections that it has observed. */
function disconnections({ stages }: RunReport): readonly ReportStatement[] {
  const stops = disconnectionsIn(
    stages.flatMap(({ steps }) => steps.map(({ kind }) => ({ kind, elections: 0 }))),
  ).most;
  // The epoch can grow by more than one in a single election.
  const least = stages.filter(({ elections }) => (elections ?? 0) > 0).length;
  const most = Math.max(
    stops,
    stages.reduce((sum, { elections }) => sum + (elections ?? 0), 0),
  );
  if (most === 0) return [];
  return [
    said(
      'figure',
      `By the steps and elections, each client lost its connection ${timesWords({ least, most })}.`,
    ),
    said('caveat', recipeSentence),
  ];
}
