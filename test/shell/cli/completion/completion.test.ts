import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkCodes } from '../../../../src/engine/contract/check-codes.js';
import { failureCodes } from '../../../../src/engine/contract/failure.js';
import { buildProgram } from '../../../../src/cli/program.js';
import { processTerminal } from '../../../../src/cli/terminal/terminal.js';
import { offersFor } from '../../../../src/cli/completion/offers.js';
import { shells } from '../../../../src/cli/completion/shells.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const program = await buildProgram(processTerminal(), () => undefined, null);
let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-completion-'));
  await mkdir(join(folder, 'runs', '20261123-063144-9f3a'), { recursive: true });
  await mkdir(join(folder, 'other', 'runs', '20270101-000000-0001'), { recursive: true });
  await writeFile(join(folder, 'plan.json'), '');
  await writeFile(join(folder, 'succession.bash'), shells.bash);
  await writeFile(join(folder, '_succession'), shells.zsh);
  await writeFile(join(folder, 'succession.fish'), shells.fish);
  await writeFile(join(folder, 'given.zsh'), givenZsh);
});

afterAll(async () => {
  await rm(folder, { recursive: true });
});

function shell(name: string, args: readonly string[], input = ''): string {
  const end = spawnSync(name, args, {
    cwd: folder,
    input,
    encoding: 'utf8',
    // The scripts call the built program.
    env: { PATH: `${root}/bin:${process.env['PATH'] ?? ''}`, HOME: folder, SUCCESSION_HOME: folder },
  });
  expect(end.error).toBeUndefined();
  expect(end.stderr).toBe('');
  return end.stdout;
}

function has(name: string): boolean {
  return spawnSync(name, ['-c', 'true']).status === 0;
}

/** zsh prints what it would offer, and ends after the first time. */
const givenZsh = String.raw`
PS1=
autoload -Uz compinit
compinit -D
source ./_succession
zstyle ':completion:*' insert-tab false
compadd() {
  if [[ ${'$'}{@[1,(i)(-|--)]} == *-(O|A|D)' '* ]]; then
    builtin compadd "$@"
    return
  fi
  local -a hits
  builtin compadd -A hits "$@"
  print -rl -- OFFER:$^hits
  builtin compadd "$@"
}
done-here() { print DONE; exit }
comppostfuncs=(done-here)
bindkey '^I' complete-word
print READY
`;

/** What each shell offers after these words, the last of which is being typed. */
type Case = readonly [words: readonly string[], offered: readonly string[]];

const cases: readonly Case[] = [
  [['pl'], ['plan']],
  [['lab', 'con'], ['continue']],
  [
    ['plan', '--platform', ''],
    ['dcos', 'kubernetes', 'zookeeper'],
  ],
  [['--home', 'other', 'plan', '--allow-reb'], ['--allow-rebuild']],
  [['show', '2026'], ['20261123-063144-9f3a']],
  [['show', '-o', 'm'], ['markdown']],
  [['resume', '--ignore', 'a'], ['audit']],
  [['apply', '--upgrade-to', '3.9'], ['3.9.7']],
  [['apply', 'pl'], ['plan.json']],
  [['explain', 'two'], ['two-leaders']],
  [
    ['completion', ''],
    ['bash', 'fish', 'zsh'],
  ],
];

function offeredByBash(words: readonly string[]): readonly string[] {
  const list = ['succession', ...words].map((word) => `'${word}'`).join(' ');
  // As in the bash 3.2 of macOS.
  const script = `enable -n mapfile readarray compopt; source ./succession.bash; COMP_WORDS=(${list}); COMP_CWORD=${words.length}; _succession; printf '%s\\n' "\${COMPREPLY[@]}"`;
  return shell('bash', ['--norc', '-c', script]).trim().split('\n').sort();
}

describe('bash', () => {
  // bash breaks words at = and : as well.
  const broken: readonly Case[] = [
    [['show', '--output', '=', 'j'], ['json']],
    [
      ['show', '--output', '='],
      ['html', 'json', 'markdown', 'text'],
    ],
    [['plan', '--replace', 'a', '=', 'b', '--ensemble', '1', ':', 'zk1', '--cur'], ['--current']],
    [['--home', 'other', 'show', ''], ['20270101-000000-0001']],
    [['runs', '--abandon', '2'], ['20261123-063144-9f3a']],
  ];

  test.each([...cases, ...broken])('%j', (words, expected) => {
    expect(offeredByBash(words)).toEqual(expected);
  });
});

describe.skipIf(!has('fish'))('fish', () => {
  test.each(cases)('%j', (words, expected) => {
    const line = ['succession', ...words].join(' ');
    const lines = shell('fish', ['--no-config', '-c', `source ./succession.fish; complete -C '${line}'`]);
    const offers = lines
      .trim()
      .split('\n')
      .map((one) => one.split('\t')[0] ?? '');
    expect(offers.sort()).toEqual(expected);
  });
});

describe.skipIf(!has('zsh'))('zsh', () => {
  test.each(cases)('%j', (words, expected) => {
    // A terminal of its own, in which a key is pressed; what would be offered is told instead.
    const script = `
zmodload zsh/zpty
zpty shell zsh -f -i
zpty -w shell 'source ./given.zsh'
zpty -r -m shell out '*READY*'
zpty -w -n shell 'succession ${words.join(' ')}'$'\\t'
zpty -r -m shell out '*DONE*'
print -r -- "$out"
`;
    const out = shell('zsh', ['-f'], script);
    const offers = [...out.matchAll(/OFFER:(\S+)/g)].map(([, one]) => one ?? '');
    expect([...new Set<string>(offers)].sort()).toEqual(expected);
  });
});

test('every command offers its own options and those of the program', async () => {
  for (const command of [...program.commands, ...program.commands.flatMap((one) => one.commands)]) {
    const path = [...(command.parent === program ? [] : [command.parent?.name() ?? '']), command.name()];
    const offers = await offersFor(program, [...path, '--'], () => Promise.resolve([]));
    const names = offers.map((line) => line.split('\t')[0]);
    for (const { long, hidden } of [...command.options, ...program.options])
      expect(names.includes(long), long).toBe(!hidden);
  }
});

test('explain offers the code of every failure and check', async () => {
  expect(await offersFor(program, ['explain', ''], () => Promise.resolve([]))).toEqual([
    ...failureCodes,
    ...checkCodes,
  ]);
});
