// The shell scripts that start, find, await and remove a detached action on its host.

import { base64, quote } from './quote.js';
import { shellFile, type ShellPart, shellScript } from './shell-file.js';

/** Holds one folder for each unit, readable by root only. */
export const stateRoot = '/var/lib/succession';

const unitFunctions = shellFile(new URL('./shell/detached-unit.sh', import.meta.url), ['unit', 'folder']);
const start = shellFile(new URL('./shell/detached-start.sh', import.meta.url), ['runner']);
const run = shellFile(new URL('./shell/detached-run.sh', import.meta.url), ['folder']);
const forget = shellFile(new URL('./shell/detached-forget.sh', import.meta.url));
const activeUnits = shellFile(new URL('./shell/active-units.sh', import.meta.url));

/** Waits for the end on the host, at most `waitMs`. */
export function awaitScript(root: string, unit: string, waitMs: number): string {
  return shellScript(functionsFor(root, unit), awaitEnd(waitMs));
}

/**
 * Starts the action unless it was started before, then waits. Reads the action's script and its input from the
 * standard input, one base64 line each.
 */
export function startScript(root: string, unit: string, waitMs: number): string {
  const runner = shellScript(
    '# Written by Succession: runs the script beside it once, and keeps what came of it.',
    run({ folder: `${root}/${unit}` }),
  );
  return shellScript(functionsFor(root, unit), start({ runner: base64(runner) }), awaitEnd(waitMs));
}

/** Removes the files of an action that has ended. */
export function forgetScript(root: string, unit: string): string {
  return shellScript(functionsFor(root, unit), forget({}));
}

/** Prints the names of all detached actions that run, one a line. */
export const activeUnitsScript = shellScript(activeUnits({}));

function functionsFor(root: string, unit: string): ShellPart {
  return unitFunctions({ unit, folder: `${root}/${unit}` });
}

/** `await` counts ticks of 200 ms. */
function awaitEnd(waitMs: number): ShellPart {
  return quote('await', String(Math.max(1, Math.round(waitMs / 200))));
}
