import { createWriteStream } from 'node:fs';
import { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import type { Command } from 'commander';
import { backup } from '../../operations/backup.js';
import { badInput } from '../../operations/problem.js';
import { backupDocument } from '../../output/recovery/backup-document.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption } from '../options/file-options.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';
import { untilSignal } from '../terminal/until-signal.js';

export function backupCommand(program: Program): Command {
  return new EnvironmentCommand('backup')
    .description('Copy the data of a running ensemble into a tar.gz. No server stops.')
    .argument('<file>', 'new file for the archive, or - for standard output')
    .addOption(clusterOption())
    .example('Write an archive', 'succession backup zookeeper.tar.gz')
    .example('Send it to another program', 'succession backup - | aws s3 cp - s3://backups/zookeeper.tar.gz')
    .note(
      'Exit status 0: the archive is intact, and has each write that was acknowledged before the command.',
    )
    .action(async (name: string, { cluster }: { cluster?: string }, command: Command) => {
      const context = program.context(command);
      const [request, operator] = [{ home: context.home, cluster }, terminalOperator(context)];
      const outcome =
        name === '-'
          ? await backup({ ...request, file: standardOutput() }, operator)
          : await untilSignal((signal) => backup({ ...request, file: name, signal }, operator));
      const saved = unlessFailed(context, outcome).backup;
      const terminal = name === '-' ? { ...context.terminal, out: context.terminal.err } : context.terminal;
      printResult({ ...context, terminal }, saved, viewsOf(backupDocument(saved)));
    });
}

function standardOutput(): Writable {
  if (process.stdout.isTTY)
    throw badInput(
      'An archive is not written to a terminal.',
      '  Name a file, or add a pipe to another program.',
    );
  // For a file, `process.stdout` does not notice that a full disk has taken only a part of a write.
  return process.stdout instanceof Socket
    ? process.stdout
    : createWriteStream('', { fd: 1, autoClose: false });
}
