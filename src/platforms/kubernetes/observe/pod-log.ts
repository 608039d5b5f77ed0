// Reads the log of a container, and finds its errors.

import { stripVTControlCharacters } from 'node:util';
import type { Address } from '../../../model/ensemble.js';
import { localTransport } from '../../../remote/local.js';
import { shellScript } from '../../../remote/shell-file.js';
import { logErrorsLibrary } from '../../../servers/host/shell-libraries.js';
import { type ApiReach, runKubectl, type ApiAnswer } from '../api/kubectl.js';

/** The gates of a run alone make a server log a thousand lines a minute. */
const limits = ['--tail=5000', '--limit-bytes=4000000'];

/** The end of the log. Read-only. */
export function readPodLog(
  { place, signal }: ApiReach,
  pod: Address,
  container: string,
): Promise<ApiAnswer<string>> {
  return runKubectl(['logs', `pod/${pod}`, `--container=${container}`, ...limits], signal, '', place);
}

/**
 * The errors of the newest container that has written a log, which can have ended. A stopped
 * container runs no script, so log-errors.sh runs on this machine. Read-only.
 */
export async function readLogErrors(
  reach: ApiReach,
  pod: Address,
  container: string,
): Promise<ApiAnswer<readonly string[]>> {
  const [log, { signal }] = [await readPodLog(reach, pod, container), reach];
  if (log.kind === 'failed') return log;
  const script = shellScript(logErrorsLibrary, 'log_errors | tail -n 40');
  // Bitnami's start scripts write colours.
  const stdin = stripVTControlCharacters(log.value);
  const end = await localTransport().run('', script, { stdin, timeoutMs: 10_000, signal });
  if (end.kind === 'unknown') return { kind: 'failed', cause: 'no-answer', reason: end.reason };
  return { kind: 'answered', value: end.stdout.split('\n').filter((line) => line !== '') };
}

/** Like {@link readLogErrors}. Null: the log can't be read. */
export async function errorsInLog(
  ...asked: Parameters<typeof readLogErrors>
): Promise<readonly string[] | null> {
  const log = await readLogErrors(...asked);
  return log.kind === 'answered' ? log.value : null;
}
