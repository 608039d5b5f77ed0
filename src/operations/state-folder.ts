// The folder of runs and labs, and the name of the user who works with it.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, userInfo } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { badInput, type ProblemError } from './problem.js';
import { refuseForeign } from './trusted-files.js';

const remedy = '  Name a writable folder: --home FOLDER, or SUCCESSION_HOME.';

/**
 * The state folder when `--home` is not given. By the XDG Base Directory Specification a relative or empty
 * `XDG_STATE_HOME` counts as unset.
 */
export function defaultHome(env: Readonly<Record<string, string | undefined>>): string {
  const folder = folderOf(env);
  // As for `--home`: files that are read line by line contain the path.
  if (/\p{Cc}/u.test(folder))
    throw badInput(`The state folder ${folder} contains a control character.`, remedy);
  return folder;
}

function folderOf(env: Readonly<Record<string, string | undefined>>): string {
  const given = env['XDG_STATE_HOME'] ?? '';
  if (isAbsolute(given)) return join(given, 'succession');
  const home = env['HOME'] || homeOfUser();
  if (!isAbsolute(home)) throw badInput('There is no home folder for runs.', remedy);
  return join(home, '.local', 'state', 'succession');
}

/** Empty when the user id has no home folder, as in some containers. */
function homeOfUser(): string {
  try {
    return userInfo().homedir;
  } catch {
    return '';
  }
}

/** The user of this process, as `user@host`. */
export function defaultOperatorName(): string {
  return `${userName()}@${hostname()}`;
}

/** In some containers the user id has no name. */
function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return `uid-${process.getuid?.() ?? 'unknown'}`;
  }
}

/**
 * Creates the state folder and tests it with a file: a run needs its journal. Throws bad input when it is not
 * the operator's own. `refusal`: the error for a folder that can't be written.
 */
export function makeStateFolder(
  home: string,
  refusal = (fault: string): ProblemError => badInput(fault, remedy),
): void {
  const probe = join(home, `.write-test-${process.pid}`);
  try {
    makeFolder(home);
    // As long as a small journal: a full disk can still take an empty file.
    rmSync(probe, { force: true });
    writeFileSync(probe, Buffer.alloc(16 * 1024), { mode: 0o600, flag: 'wx', flush: true });
  } catch (error) {
    throw refusal(describeFault(home, error));
  } finally {
    rmSync(probe, { force: true });
  }
  refuseForeign(home, join(home, 'runs'));
}

/** Node's own recursive `mkdir` reports a read-only file system as ENOENT (seen on v20.20.2). */
function makeFolder(path: string): void {
  try {
    mkdirSync(path, { mode: 0o700 });
  } catch (error) {
    const code = codeOf(error);
    if (code === 'ENOENT' && dirname(path) !== path) {
      makeFolder(dirname(path));
      mkdirSync(path, { mode: 0o700 });
    } else if (code !== 'EEXIST') throw error;
  }
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined;
}

function describeFault(home: string, error: unknown): string {
  if (codeOf(error) === undefined) throw error;
  const reason = error instanceof Error ? error.message : String(error);
  return `The state folder ${home} can't be written: ${reason}.`;
}
