import type { ActionContext } from '../../../src/engine/contract/platform.js';

/** The context of an action outside a run. */
export function actionContext(signal: AbortSignal): ActionContext {
  return { id: 'test', outputs: {}, signal };
}
