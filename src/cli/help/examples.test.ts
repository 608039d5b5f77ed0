import type { Command } from 'commander';
import { describe, expect, test } from 'vitest';
import { EnvironmentCommand } from '../options/environment-command.js';
import { buildProgram } from '../program.js';
import { processTerminal } from '../terminal/terminal.js';

const commands = everyCommand(await build());

/** The commands, none of which does anything. */
async function build(): Promise<Command> {
  const program = await buildProgram({ ...processTerminal(), out: ignore, err: ignore }, ignore, null);
  idle(program);
  return program;
}

function ignore(): void {
  return undefined;
}

function idle(command: Command): void {
  if (command.commands.length === 0 || command.name() === 'backups') command.action(ignore);
  for (const child of command.commands) idle(child);
}

function everyCommand(command: Command): readonly EnvironmentCommand[] {
  expect(command).toBeInstanceOf(EnvironmentCommand);
  return [
    ...(command instanceof EnvironmentCommand ? [command] : []),
    // Not hidden commands, and not `help`, which commander makes itself.
    ...command
      .createHelp()
      .visibleCommands(command)
      .filter((child) => child.name() !== 'help')
      .flatMap(everyCommand),
  ];
}

/** The command lines of an example. A backslash joins lines; pipes and redirections are left out. */
function commandLines({ examples }: EnvironmentCommand): readonly string[] {
  return examples
    .flatMap(({ lines }) =>
      lines
        .join('\n')
        .replaceAll(/\\\n\s*/g, '')
        .split('\n'),
    )
    .flatMap((line) => /(?:^|<\()(succession [^|>)]*)/.exec(line)?.[1]?.trim() ?? []);
}

describe('examples in --help', () => {
  test('every command has examples', () => {
    expect(commands.filter(({ examples }) => examples.length === 0).map((one) => one.name())).toEqual([]);
  });

  test.each(commands.flatMap((command) => commandLines(command).map((line) => [line, command] as const)))(
    '%s',
    async (line, command) => {
      const [, ...words] = line.match(/'[^']*'|\S+/g) ?? [];
      await (await build()).parseAsync(words, { from: 'user' });
      if (command.parent !== null) expect(words.slice(0, 2)).toContain(command.name());
    },
  );
});

describe('a typing error', () => {
  test.each([
    [['pln'], 'Did you mean plan?'],
    [['lab', 'strat', 'a'], 'Did you mean start?'],
    [['plan', '--curent', 'a'], 'Did you mean --current?'],
    [['show', '--ouput', 'json'], 'Did you mean --output?'],
    [['completion', 'tcsh'], 'Allowed choices are bash, zsh, fish'],
    [['plan', '--platform', 'dcsos'], 'Allowed choices are dcos, zookeeper'],
  ])('%j', async (words, hint) => {
    let said = '';
    const terminal = { ...processTerminal(), out: ignore, err: (text: string) => void (said += text) };
    const program = await buildProgram(terminal, ignore, words);
    idle(program);
    await expect(program.parseAsync(words, { from: 'user' })).rejects.toThrow();
    expect(said).toContain(hint);
  });
});
