import type { StopAction } from '../../../engine/contract/action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { shellFile } from '../../../remote/shell-file.js';
import { type ActionTarget, runScript } from './run-script.js';

const stopFile = shellFile(new URL('../shell/stop.sh', import.meta.url));

export function stopServer(target: ActionTarget, { isInUse }: StopAction): Promise<Outcome> {
  return runScript(target, stopFile({}), { isInUse });
}
