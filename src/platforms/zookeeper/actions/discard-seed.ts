import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { checkPortsClosed } from './fence.js';
import { type ActionTarget, runScript } from './run-script.js';
import { firstSeedId } from '../../../engine/contract/action.js';

const discardSeedFile = shellFile(new URL('../shell/discard-seed.sh', import.meta.url), ['first_seed_id']);

/** Stops a seed, deletes the data that it copied, and fences the host. */
export async function discardSeed(target: ActionTarget): Promise<Outcome> {
  const outcome = await runScript(target, discardSeedFile({ first_seed_id: firstSeedId }));
  return outcome.kind === 'done' ? checkPortsClosed(target, outcome.evidence) : outcome;
}
