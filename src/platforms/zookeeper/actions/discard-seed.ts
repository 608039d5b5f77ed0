import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { checkPortsClosed } from './fence.js';
import { type ActionTarget, runScript } from './run-script.js';

const discardSeedFile = shellFile(new URL('../shell/discard-seed.sh', import.meta.url));

/** Stops a seed, deletes the data that it copied, and fences the host. */
export async function discardSeed(target: ActionTarget): Promise<Outcome> {
  const outcome = await runScript(target, discardSeedFile({}));
  return outcome.kind === 'done' ? checkPortsClosed(target, outcome.evidence) : outcome;
}
