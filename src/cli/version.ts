// The version of this program, and the commit that it was built from.

import { readFileSync } from 'node:fs';

/** scripts/build.mjs replaces this name with a text. It does not exist when tests import the sources. */
declare const builtFromCommit: string | undefined;

/** The bundle is in dist/. */
const path = import.meta.url.endsWith('.ts') ? '../../package.json' : '../package.json';
const manifest = readFileSync(new URL(path, import.meta.url), 'utf8');

/** As in package.json. */
export const version: string = /"version": "(.*)"/.exec(manifest)?.[1] ?? 'unknown';

/**
 * A text for people: `c547619d0a1b`, `c547619d0a1b with uncommitted changes`, or `unknown` if the build found no commit or
 * the sources run without a build.
 *
 * @public
 */
export const commit: string = typeof builtFromCommit === 'string' ? builtFromCommit : 'unknown';
