// Answers command lines that people try first with the command that they mean. It never runs that command.

import { existsSync, statSync } from 'node:fs';
import type { Command } from 'commander';
import { listItems } from '../../model/address-sets/list-items.js';
import { shellWord } from '../../model/shell-word.js';
import { visible } from '../../model/visible.js';
import { badInput } from '../../operations/problem.js';

type Words = readonly string[];

const hostsOr = (hosts: Words, otherwise: Words): Words =>
  hosts.length === 0 ? otherwise : [hosts.flatMap(listItems).join()];
const withHosts = (option: string) => (hosts: Words) => ['apply', option, ...hostsOr(hosts, ['HOST'])];
const withAll = (option: string) => (hosts: Words) => ['apply', option, ...hostsOr(hosts, [])];

/** Words that are no commands, each with the command for the words that follow it. */
const meantCommands: ReadonlyMap<string, (operands: Words) => Words> = new Map([
  ['replace', (hosts) => ['apply', '--replace', replacements(hosts)]],
  ['add', withHosts('--add')],
  ['remove', withHosts('--remove')],
  ['rebuild', withHosts('--rebuild')],
  ['promote', withHosts('--promote')],
  ['demote', withHosts('--demote')],
  ['restart', withAll('--restart')],
  ['reboot', withAll('--reboot')],
  ['upgrade', (words) => ['apply', '--upgrade-to', release(words.find((word) => word !== 'to'))]],
  ['version', () => ['--version']],
]);

/** `OLD=NEW` for `OLD NEW` and `OLD with NEW`. */
function replacements(words: Words): string {
  const hosts = words.filter((word) => !['with', 'by', '->', '='].includes(word));
  if (hosts.length > 0 && hosts.every((host) => host.includes('='))) return hosts.join();
  const [old = 'OLD', added = 'NEW'] = hosts.length > 2 || hosts.join().includes('=') ? [] : hosts;
  return `${old}=${added}`;
}

function release(version: string = 'VERSION'): string {
  return /^\d+\.\d+$/.test(version) ? `${version}.x` : version;
}

function shown(words: Words): string {
  return visible(
    ['succession', ...words].map((word) => (/^[\w@=:,./-]+$/.test(word) ? word : shellWord(word))).join(' '),
  );
}

/** The words before the first option. */
function operandsOf(words: Words): Words {
  const end = words.findIndex((word) => /^--?[a-z]/i.test(word));
  return end === -1 ? words : words.slice(0, end);
}

/** Throws bad input with the command that is meant, if `words` start with a word such as `replace`. */
export function refuseGuessedCommand([name = '', ...rest]: Words): void {
  const operands = operandsOf(rest);
  const meant = meantCommands.get(name)?.(operands);
  if (meant === undefined) return;
  const options = rest.slice(operands.length);
  const isChange = meant[0] === 'apply';
  const install =
    name === 'upgrade' && !options.includes('--while-stopped')
      ? ['--while-stopped', 'COMMAND THAT INSTALLS {version}']
      : [];
  throw badInput(
    `There is no command '${name}'. Use:`,
    `  ${shown([...meant, ...install, ...options])}`,
    ...(isChange
      ? ['`apply` shows the plan and asks before it starts. `plan` takes the same options, and only plans.']
      : []),
  );
}

/** The placeholders of options that take hosts: `<A>`, `[A]`, `<A,B,C>`, `<1:A,2:B>`, `<OLD=NEW>`. */
const takesHosts = /[<[](?:1:)?A\b|<OLD=NEW>|--for /;

/**
 * Throws bad input with the command that is meant, if blanks separate the hosts of an option: `--replace zk2 zk4`.
 * `words`: all that follow the name of `command`.
 */
export function refuseStrayHosts(command: Command, words: Words): void {
  if (command.name() === 'status') refuseFileAsServer(operandsOf(words));
  const strays = words.flatMap((flag, index) => {
    const hosts = operandsOf(words.slice(index + 1));
    return areStray(command, flag, hosts) ? [{ flag, index, hosts }] : [];
  });
  const [first, ...others] = strays;
  if (first === undefined) return;
  const meant = strays.reduceRight(
    (line, { flag, index, hosts }) =>
      line.toSpliced(
        index + 1,
        hosts.length,
        flag === '--replace' ? replacements(hosts) : listItems(hosts.join(' ')).join(),
      ),
    words,
  );
  const flags = [...new Set(strays.map(({ flag }) => flag))];
  throw badInput(
    others.length === 0
      ? `${first.flag} takes one word, but ${first.hosts.length} follow it. Use:`
      : `Each ${flags.join(' and each ')} takes one word, but several follow. Use:`,
    `  ${shown([command.name(), ...meant])}`,
  );
}

/** Whether `hosts`, which follow `flag`, are several words for an option that takes one list. */
function areStray(command: Command, flag: string, hosts: Words): boolean {
  const option = command.options.find(({ long }) => long === flag);
  if (option === undefined || !takesHosts.test(option.flags) || hosts.length < 2) return false;
  // The last word can be the plan file, or the name of the run.
  const [argument] = command.registeredArguments;
  const last = hosts.at(-1) ?? '';
  const isArgument =
    argument?.name() === 'run' || last === '-' || /\/|\.json$/.test(last) || existsSync(last);
  return argument === undefined || !isArgument;
}

function refuseFileAsServer([first = '']: Words): void {
  // A folder can have the name of a host.
  if (/\.ya?ml$/.test(first) || (existsSync(first) && statSync(first).isFile()))
    throw badInput(
      '`status` takes the cluster file as an option. Use:',
      `  ${shown(['status', '--cluster', first])}`,
    );
}

/**
 * Throws bad input with the command of `recover`, if `restore` gets no path of a znode, or an archive in its place.
 * `words`: all that follow the name of `command`.
 */
export function refuseRestoreOfAll(command: Command, words: Words): void {
  if (command.name() !== 'restore' || words.includes('--help') || words.includes('-h')) return;
  const takesValue = (flag = ''): boolean =>
    command.options.some(({ long, required }) => long === flag && required);
  const index = words.findIndex((word, at) => !word.startsWith('-') && !takesValue(words[at - 1]));
  const [operand, options] = [words[index], words.filter((_, at) => at !== index)];
  const namesSource = options.some((word) => /^--(?:from|before)/.test(word));
  // Options that only `restore` has, or another source, show that a znode is meant.
  const isZnodeMeant = options.some((word) => /^--(?:from|to\b|overwrite)/.test(word));
  if (operand !== undefined && (isZnodeMeant || !isArchive(operand))) return;
  const source = operand === undefined && namesSource ? [] : ['--from-file', operand ?? 'FILE'];
  throw badInput(
    `\`restore\` takes the path of a znode, such as /app. To give all servers the whole tree of a backup, use:`,
    `  ${shown(['recover', ...source, ...options])}`,
    ...(operand?.startsWith('/') === true
      ? [`If ${visible(operand)} is a znode, end its path with a slash.`]
      : []),
  );
}

function isArchive(word: string): boolean {
  // Any other word is a path that lacks its first slash.
  if (!word.startsWith('/')) return /[.~]|^FILE$/.test(word) || existsSync(word);
  if (/\.(?:tar|tgz|gz|zip|xz|zst|bz2)$|\/(?:version-2|snapshot\.[\da-f]+(?:\.snappy)?)$/.test(word))
    return true;
  return (
    !word.endsWith('/') && existsSync(word) && (statSync(word).isFile() || existsSync(`${word}/version-2`))
  );
}

/** Throws bad input for `recover --yes` and `restore --yes`. `words`: all that follow the name of `command`. */
export function refuseYesForRecovery(command: Command, words: Words): void {
  const others = words.filter((word) => word !== '--yes' && word !== '-y');
  const name = command.name();
  if ((name !== 'recover' && name !== 'restore') || others.length === words.length) return;
  const reason = name === 'recover' ? 'writes can be lost' : 'it writes the znodes of applications';
  throw badInput(
    `\`${name}\` has no --yes, because ${reason}. Confirm with the \`name\` in the cluster file:`,
    `  ${shown([name, ...others, ...(others.includes('--confirm') ? [] : ['--confirm', 'NAME'])])}`,
  );
}
