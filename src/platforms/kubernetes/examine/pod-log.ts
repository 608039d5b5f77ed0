// Finds the errors in the log of a container.

import type { Address } from '../../../model/ensemble.js';
import { localTransport } from '../../../remote/local.js';
import { shellScript } from '../../../remote/shell-file.js';
import { logErrorsLibrary } from '../../../servers/host/shell-report.js';
import { type ApiReach, placeOptions, runKubectl } from '../api/kubectl.js';

/** The gates of a run alone make a server log a thousand lines a minute. */
const limits = ['--tail=5000', '--limit-bytes=4000000'];

/**
 * The errors of the newest container that has written a log, which can have ended. Null: the log can't be read. A stopped
 * container runs no script, so log-errors.sh runs on this machine. Read-only.
 */
export async function errorsInLog(
  { place, signal }: ApiReach,
  pod: Address,
  container: string,
): Promise<readonly string[] | null> {
  const log = await runKubectl(
    [...placeOptions(place), 'logs', `pod/${pod}`, `--container=${container}`, ...limits],
    signal,
  );
  if (log.kind === 'failed') return null;
  const script = shellScript(logErrorsLibrary, 'log_errors | tail -n 40');
  const end = await localTransport().run('', script, { stdin: log.value, timeoutMs: 10_000, signal });
  return end.kind === 'exited' ? end.stdout.split('\n').filter((line) => line !== '') : null;
}
