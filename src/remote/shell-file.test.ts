import { expect, test } from 'vitest';
import { localTransport } from './local.js';
import { shellFile, shellScript } from './shell-file.js';

const library = shellFile(
  {
    pathname: 'library.sh',
    text: '# Prints.\n: "${prefix?}" # A text.\nshow() { printf "%s\\n" "$prefix$1"; }\n',
  },
  ['prefix'],
);
const source = {
  pathname: 'script.sh',
  text: `. ../shared/library.sh
: "\${flag?}"
: "\${count?}" # A number.
: "\${names?}" # Quoted words.
  # A comment.
show "$flag $count"
eval "set -- $names"
for name; do show "$name"; done
`,
};
const script = shellFile(source, ['names', 'flag', 'count']);

test('a shell reads each value back unchanged', async () => {
  const prefix = "it's $(exit 1)\n# no comment\n. ./other.sh\n";
  const names = ['a b', '', '`*`'];
  const text = shellScript([library({ prefix })], script({ flag: true, count: 3, names }), 'show end');
  const options = { timeoutMs: 10_000, signal: new AbortController().signal };
  expect(await localTransport().run('', text, options)).toEqual({
    kind: 'exited',
    status: 0,
    stdout: ['yes 3', ...names, 'end'].map((line) => `${prefix}${line}\n`).join(''),
    stderr: '',
  });
});

test('the host gets neither the header nor the comments', () => {
  expect(shellScript(library({ prefix: false }))).toBe('prefix=no\nshow() { printf "%s\\n" "$prefix$1"; }\n');
});

test.each([[['flag', 'count']], [['flag', 'count', 'names', 'other']]])(
  'a file is refused with the inputs %j',
  (inputs) => {
    expect(() => shellFile(source, inputs)).toThrow('script.sh has the inputs [flag, count, names]');
  },
);

test('a file is refused unless its library comes before it', () => {
  const filled = script({ flag: false, count: 0, names: [] });
  expect(() => shellScript(filled, library({ prefix: '' }))).toThrow('script.sh needs library.sh');
});
