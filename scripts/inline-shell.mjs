// Puts the text of each `.sh` file into the bundle that uses it. See src/remote/shell-file.ts.
//
// A run can last for hours. With the text in the bundle, an upgrade of the package in the meantime can't give
// the run a script of another version.

import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const shellUrl = /(?<=shellFile\(\s*)new URL\(\s*'([^']+\.sh)',\s*import\.meta\.url,?\s*\)/g;

/** `shellFile` leaves these lines out anyway, and they are a third of the text. @param {string} file */
function withoutComments(file) {
  return readFileSync(file, 'utf8').replaceAll(/^[ \t]*#(?: .*)?\n/gm, '');
}

/** @type {import('esbuild').Plugin} */
export const inlineShell = {
  name: 'inline-shell',
  setup(bundler) {
    bundler.onLoad({ filter: /\/src\/.*\.ts$/, namespace: 'file' }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll(shellUrl, (_url, file) =>
        JSON.stringify({ pathname: basename(file), text: withoutComments(join(dirname(path), file)) }),
      ),
      loader: 'ts',
    }));
  },
};
