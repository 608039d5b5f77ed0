// The version of this program, and the commit that it was built from.

import { readFileSync } from 'node:fs';

/** scripts/bundle.mjs replaces these names with texts. They do not exist when tests import the sources. */
declare const builtVersion: string | undefined;
declare const builtCommit: string | undefined;

/** As in package.json. */
export const version: string = typeof builtVersion === 'string' ? builtVersion : versionOfSources();

/**
 * A text for people: `c547619d0a1b`, `c547619d0a1b with uncommitted changes`, or `unknown` if the build found
 * no commit or the sources run without a build.
 */
export const commit: string = typeof builtCommit === 'string' ? builtCommit : 'unknown';

function versionOfSources(): string {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  return /"version": "(.*)"/.exec(manifest)?.[1] ?? 'unknown';
}
