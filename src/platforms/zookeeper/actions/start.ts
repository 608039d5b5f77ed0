import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { type ActionTarget, runScript } from './run-script.js';

const startFile = shellFile(new URL('../shell/start.sh', import.meta.url));

/** Enables and starts a server with the files that it has. */
export function startServer(target: ActionTarget): Promise<Outcome> {
  return runScript(target, startFile({}));
}
