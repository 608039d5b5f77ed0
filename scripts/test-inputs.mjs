// What the result of a test file depends on, so that a commit keeps the results that it can't affect.
//
// - Each result depends on the product and the rigs. These are all files but test files and pages.
// - It depends on the test file, and on each page or test file whose relative path is in the test file or in its rigs.
// - If that code has any other sign that it reads pages or test files, the result depends on all files of the commit.
//
// The signs are wide on purpose: a needless run costs minutes, but a result that is wrongly kept can release a fault.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './checkout.mjs';

const testFile = /\.test\.ts$/;
/** Golden files end with `.md` too, and docs/examples/ has expected output. */
const page = /^(?:[^/]+|docs\/(?!examples\/).+|tools\/.+\/README)\.md$/;
const code = /\.(?:tsx?|mjs)$/;

const relativePath = /(?<=['"`])\.\.?\/[\w./-]+(?=['"`])/g;
const commentLine = /^\s*(?:\/\/|\/\*\*|\*[ /]).*$/gm;
const signs = [
  // A path that the code puts together, or a filter of names.
  /\.md\b|\bdocs\b|README|\.test\b(?!\(|\.example)/,
  // The product reads pages only for `succession help` and for completion.
  /(?<![\w-])help\b(?!:)|\bcompletion\b|__complete|\/manual\//,
  // Programs that read the whole checkout.
  /['"`](?:git|npm|npx)\b/,
  // A search or a copy of a folder in the checkout.
  /^(?=[^]*(?:import\.meta|process\.cwd))[^]*(?:\bglob(?:Sync)?\(|\b(?:readdir|cp)(?:Sync)?\([^;]*recursive)/,
];

/**
 * @param {ReadonlyMap<string, string>} files the paths of the commit, with the hashes of their contents
 * @param {string} folder a checkout of that commit
 * @returns {{ ofAllFiles: string, ofTestFiles: Map<string, string> }} digests that change with the inputs
 */
export function inputDigests(files, folder = root) {
  /** @param {readonly string[]} paths */
  const digestOf = (paths, start = '') =>
    createHash('sha256')
      .update([start, ...paths.map((path) => `${path} ${files.get(path)}`)].join('\0'))
      .digest('hex')
      .slice(0, 32);
  const paths = [...files.keys()];
  const ofAllFiles = digestOf(paths);
  const ofProductAndRigs = digestOf(paths.filter((path) => !testFile.test(path) && !page.test(path)));

  /** @type {Map<string, ReturnType<typeof readCode>>} */
  const known = new Map();
  /** @param {string} test */
  const digestOfTest = (test) => {
    const reached = new Set([test]);
    for (const path of reached) {
      if (!code.test(path) || (path.startsWith('src/') && !testFile.test(path))) continue;
      const read = known.get(path) ?? readCode(path, files, folder);
      known.set(path, read);
      if (read.hasSign) return ofAllFiles;
      for (const named of read.named) reached.add(named);
    }
    return digestOf([...reached], ofProductAndRigs);
  };
  const tests = paths.filter((path) => testFile.test(path));
  return { ofAllFiles, ofTestFiles: new Map(tests.map((test) => [test, digestOfTest(test)])) };
}

/** @param {string} path @param {ReadonlyMap<string, string>} files @param {string} folder */
function readCode(path, files, folder) {
  /** @type {string[]} */
  const named = [];
  const text = readFileSync(join(folder, path), 'utf8').replaceAll(commentLine, '');
  const rest = text.replaceAll(relativePath, (literal) => {
    const target = join(path, '..', literal);
    const found = [target, target.replace(/\.js$/, '.ts')].find((one) => files.has(one));
    if (found !== undefined) named.push(found);
    return found !== undefined && found.endsWith('.md') ? '' : literal;
  });
  return { named, hasSign: signs.some((sign) => sign.test(rest)) };
}
