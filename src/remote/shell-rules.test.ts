// Rules for all shell in src/ that ShellCheck does not know.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { shellStringsIn, sourceFilesIn, syntaxNodesOf } from '../../test/support/dcos/host-commands.js';

const sources = sourceFilesIn('src').map((file) => ({ file, text: readFileSync(file, 'utf8') }));
const shellFiles = sources.filter(({ file }) => file.endsWith('.sh'));
const modules = sources.filter(({ file }) => !file.endsWith('.sh'));

/** The first line of each string that has more than 5 lines of shell. */
function longShellIn(file: string, source: string): readonly string[] {
  return shellStringsIn(file, source)
    .filter((text) => !text.startsWith('<')) // XML looks like redirections.
    .map((text) => text.split('\n').filter((line) => line.trim() !== ''))
    .flatMap((lines) => (lines.length > 5 ? lines.slice(0, 1) : []));
}

/** The lines that look like comments, but are data: they are between quotes or in a here-document. */
function falseCommentsIn(script: string): readonly string[] {
  const data = syntaxNodesOf(script).filter(
    (node) =>
      node.type === 'SingleQuoted' ||
      node.type === 'Literal' ||
      (node.type === 'HereDocBody' && node.parts === undefined),
  );
  return [...script.matchAll(/^[ \t]*#(?: .*)?$/gm)]
    .filter(({ index }) => data.some(({ pos, end }) => pos <= index && index < end))
    .map(([line]) => line);
}

test('no string has more than 5 lines of shell', () => {
  const examples = [5, 6].map((lines) => `const a = \`${'rm -f "$a"\n'.repeat(lines)}\`;`);
  expect(examples.map((source) => longShellIn('a.ts', source).length)).toEqual([0, 1]);
  // The completion scripts run on no host. They are output for the operator's bash, zsh or fish.
  const long = modules
    .filter(({ file }) => file !== 'src/cli/completion/shells.ts')
    .flatMap(({ file, text }) => longShellIn(file, text).map((line) => `${file}: ${line}`));
  expect(long).toEqual([]);
});

test('removing the comment lines of a shell file changes none of its texts', () => {
  const example = `# a\nawk '\n# b\n'\necho "$x\n  # c\n"\ncat <<'END'\n# d\nEND\ncat <<END\n$x\n# e\nEND\nx=$(\n# f\n)`;
  expect(falseCommentsIn(example)).toEqual(['# b', '  # c', '# d', '# e']);
  expect(shellFiles.flatMap(({ file, text }) => falseCommentsIn(text).map((line) => [file, line]))).toEqual(
    [],
  );
});

test('a module loads each shell file with the inputs of its header, in the form that the bundler finds', async () => {
  const call = /shellFile\(\s*new URL\(\s*'([^']+\.sh)',\s*import\.meta\.url,?\s*\)/g;
  const uses = modules.flatMap(({ file, text }) =>
    [...text.matchAll(call)].map(([, path = '']) => ({ module: file, script: join(dirname(file), path) })),
  );
  expect(new Set(uses.map(({ script }) => script))).toEqual(new Set(shellFiles.map(({ file }) => file)));
  // `shellFile` throws if the inputs differ.
  for (const { module } of uses) await import(pathToFileURL(module).href);
});
