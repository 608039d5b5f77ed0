// What the sessions of applications have gone through in a run. The gaps of a report are those of the write probe.

import {
  type ClientSessions,
  type Sessions,
  shortSessionWords,
} from '../../engine/contract/client-sessions.js';
import { formatList, countWords } from '../../model/wording.js';
import { disconnectionsIn } from '../../planner/client-impact.js';
import { hasPods } from '../../planner/work/stage-work.js';
import { recipeSentence, timesWords } from '../plan/client-wording.js';
import type { RunReport } from './report.js';
import { type Section, section, verbatim } from '../text/document.js';

/** The sentences about the clients, each with a blank before it. */
export function observedClientSentences(report: RunReport): string {
  const counts = countsIn(report);
  const short = counts.find((count) => count.short !== undefined)?.short;
  const expiring = short === undefined ? null : shortSessionWords(short);
  const fate = fateOfSessions(report);
  const isKnown = fate !== null;
  const isUnlisted = counts.some(({ connections, stage }) => stage !== undefined && connections > 0);
  return [
    ...missingSessions(report),
    ...(fate?.ended.length === 0 ? [keptWords(fate.listed.length)] : []),
    ...(!isKnown && isUnlisted ? [unlistedSentence] : []),
    ...disconnections(report),
    ...(expiring === null || fate?.ended.length === 0 ? [] : [`${expiring}.`]),
  ]
    .map((sentence) => ` ${sentence}`)
    .join('');
}

const unlistedSentence =
  'Whether sessions have expired is not known: that needs cons in 4lw.commands.whitelist, or the admin server.';

function keptWords(count: number): string {
  return `${count === 1 ? 'The one client session' : `All ${count} client sessions`} from before the run survived.`;
}

function countsIn({ tasks }: RunReport): readonly ClientSessions[] {
  return tasks.flatMap(({ outputs }) => outputs.clientSessions ?? []);
}

/** The sessions before the run, and those of them that the last comparison has not found. Null: there is no such comparison. */
function fateOfSessions(report: RunReport): Readonly<Record<'listed' | 'ended', Sessions>> | null {
  const counts = countsIn(report);
  const [listed = [], ended] = [counts[0]?.listed, counts.at(-1)?.ended];
  return listed.length === 0 || ended === undefined ? null : { listed, ended };
}

/** Why the operator must look at the applications, as a sentence. Null: nothing points to that. */
export function sessionDoubt(report: RunReport): string | null {
  const fate = fateOfSessions(report);
  if (fate !== null)
    return fate.ended.length === 0
      ? null
      : `${countWords(fate.ended.length, 'session')} ended during the run, with all ephemeral nodes and watches.`;
  if (!hasPods(report) || countsIn(report)[0]?.connections === 0) return null;
  return 'The run has not seen whether their sessions have survived.';
}

const maxNamed = 5;

/** The sessions that have ended. If the servers do not list them: a sentence for each stage after which connections were missing. */
export function missingSessions(report: RunReport): readonly string[] {
  const fate = fateOfSessions(report);
  if (fate === null)
    return countsIn(report).flatMap(({ stage, connections, missing }) =>
      stage === undefined || missing === 0
        ? []
        : [
            `${missing} of ${countWords(connections + missing, 'client connection')} did not come back after stage ${stage}.`,
          ],
    );
  const { listed, ended } = fate;
  if (ended.length === 0) return [];
  const addresses = [...new Set(ended.map(({ address }) => address))];
  const named = formatList([
    ...addresses.slice(0, maxNamed),
    ...(addresses.length > maxNamed ? ['others'] : []),
  ]);
  return [
    `${ended.length} of ${countWords(listed.length, 'client session')} did not survive, from ${named}. Such a session has expired, or its client has ended.`,
  ];
}

/** The end of a report whose run has changed the servers. */
export function connectionStringSection({ tasks }: RunReport): readonly Section[] {
  const text = tasks.findLast(({ outputs }) => outputs.connectionString !== undefined)?.outputs
    .connectionString;
  return text === undefined ? [] : section('Connection string', verbatim([text]));
}

/** The run does not see single clients. The numbers follow from the steps and the elections that it has observed. */
function disconnections({ stages }: RunReport): readonly string[] {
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
    `By the steps and elections, each client lost its connection ${timesWords({ least, most })}.`,
    recipeSentence,
  ];
}
