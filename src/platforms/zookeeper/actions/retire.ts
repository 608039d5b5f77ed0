import type { RetireAction } from '../../../engine/contract/action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { type ActionTarget, runScript } from './run-script.js';

const retireFile = shellFile(new URL('../shell/retire.sh', import.meta.url));

/** Stops an outgoing server, so that nothing can start it again. */
export function retireServer(target: ActionTarget, { isInUse }: RetireAction): Promise<Outcome> {
  return runScript(target, retireFile({}), { isInUse });
}
