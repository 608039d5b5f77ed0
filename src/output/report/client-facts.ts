// What the sessions of applications have gone through in a run. The gaps of a report are those of the write probe.

import { shortSessionWords } from '../../engine/contract/client-sessions.js';
import { countWords } from '../../model/wording.js';
import { disconnectionsIn } from '../../planner/client-impact.js';
import { recipeSentence, timesWords } from '../plan/client-wording.js';
import type { RunReport } from './report.js';

/** The sentences about the clients, each with a blank before it. */
export function observedClientSentences(report: RunReport): string {
  const short = report.tasks.find(({ outputs }) => outputs.clientSessions?.short !== undefined)?.outputs
    .clientSessions?.short;
  const expiring = short === undefined ? null : shortSessionWords(short);
  return [
    ...missingSessions(report),
    ...disconnections(report),
    ...(expiring === null ? [] : [`${expiring}.`]),
  ]
    .map((sentence) => ` ${sentence}`)
    .join('');
}

/** A sentence for each stage after which clients had fewer connections than before. */
export function missingSessions({ tasks }: RunReport): readonly string[] {
  return tasks.flatMap(({ outputs: { clientSessions: count } }) => {
    if (count?.stage === undefined || count.missing === 0) return [];
    const before = countWords(count.connections + count.missing, 'client session');
    return [`${count.missing} of ${before} did not come back after stage ${count.stage}.`];
  });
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
