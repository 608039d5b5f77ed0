// Writes the manual page of each command from its help, for the package. `tsx scripts/man.mjs [FOLDER]`

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { buildProgram } from '../src/cli/program.js';
import { processTerminal } from '../src/cli/terminal/terminal.js';
import { root } from './checkout.mjs';

/**
 * @typedef {import('commander').Command & { examples?: readonly { what: string, lines: readonly string[] }[], notes?:
 * readonly string[] }} Command
 */

/** @type {Command} */
const program = await buildProgram(processTerminal(), () => undefined, null);
const help = program.createHelp();
/** @type {readonly Command[]} */
const commands = help.visibleCommands(program).filter((command) => command.name() !== 'help');

const folder = process.argv[2] ?? join(root, 'man');
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder);
// Manual pages are complete.
for (const command of commands) command.setOptionValue('details', true);
for (const command of [program, ...commands])
  writeFileSync(join(folder, `${pageOf(command)}.1`), `${page(command).join('\n')}\n`);

/** @param {Command} command */
function page(command) {
  const others = [program, ...commands].filter((one) => one !== command);
  return [
    `.TH ${text(pageOf(command).toUpperCase())} 1 "" "succession ${program.version()}" "Succession"`,
    // No justification and no hyphenation: readers copy from these pages.
    '.ad l',
    '.nh',
    '.SH NAME',
    `${text(pageOf(command))} \\- ${text(command.summary() || command.description())}`,
    '.SH SYNOPSIS',
    text(help.commandUsage(command)),
    '.SH DESCRIPTION',
    ...body(command),
    ...help
      .visibleCommands(command)
      .filter((child) => command !== program && child.name() !== 'help')
      .flatMap((child) => [`.SH ${text(help.commandUsage(child))}`, ...body(child)]),
    '.SH SEE ALSO',
    others.map((one) => `\\fB${text(pageOf(one))}\\fR(1)`).join(',\n'),
  ];
}

/** @param {Command} command */
function body(command) {
  return [
    text(command.description()),
    ...help
      .visibleArguments(command)
      .flatMap((one) => tagged(help.argumentTerm(one), help.argumentDescription(one))),
    ...help
      .visibleOptions(command)
      .flatMap((one) => tagged(help.optionTerm(one), help.optionDescription(one))),
    ...(command.examples ?? []).flatMap(({ what, lines }) => [
      '.PP',
      text(`${what}:`),
      ...verbatim(lines.join('\n')),
    ]),
    ...(command.notes ?? []).flatMap(verbatim),
  ];
}

/** @param {import('commander').Command} command */
function pageOf(command) {
  return command === program ? 'succession' : `succession-${command.name()}`;
}

/**
 * @param {string} term
 * @param {string} description
 */
function tagged(term, description) {
  return ['.TP', `\\fB${text(term)}\\fR`, text(description)];
}

/** @param {string} block */
function verbatim(block) {
  return ['.PP', '.RS 4', '.nf', ...block.split('\n').map(text), '.fi', '.RE'];
}

/** @param {string} plain */
function text(plain) {
  return plain
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replaceAll('’', "'")
    .replaceAll('…', '...')
    .replaceAll("'", '\\(aq')
    .replaceAll(/^\./gm, '\\&.');
}
