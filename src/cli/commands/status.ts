import type { Command } from 'commander';
import { status } from '../../operations/status.js';
import { nagiosResult, prometheusText } from '../../output/status/monitors.js';
import { statusDocument } from '../../output/status/status.js';
import { exitStatus } from '../exit-status.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption } from '../options/file-options.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

export function statusCommand(program: Program): Command {
  return new EnvironmentCommand('status')
    .description(
      'Show id, role and epoch of each member, and how many failures the ensemble tolerates. Check that each member could start again, and has the same data. For DC/OS also show Exhibitor, Mesos and the agents.',
    )
    .argument('[servers...]', 'connection string, to ask the client ports without a cluster file')
    .addOption(clusterOption())
    .option(
      '--deep',
      'also verify the newest snapshot and the transaction logs of each member, also of a stopped one',
    )
    .addOption(detailsOption())
    .example(
      'Show the leader and the failure tolerance, with succession.yaml in the current folder',
      'succession status',
    )
    .example(
      'Ask the servers of a connection string, without SSH',
      'succession status zk1:2181,zk2:2181/kafka',
    )
    .example(
      'Print metrics for Prometheus, or act as a plugin of Nagios',
      'succession status -o prometheus',
      'succession status --cluster succession.yaml -o nagios',
    )
    .note(
      'Exit status: 0 clients can write and the members agree, also in their data; 5 otherwise, or not known.\nWith -o nagios: 0 healthy, 1 at risk, 2 failing, 3 unknown.',
    )
    .action(
      async (servers: readonly string[], options: { cluster?: string; deep?: boolean }, command: Command) => {
        const context = program.context(command);
        // A variable is meant for all commands, and the argument for this one.
        const typed = (name: keyof typeof options): boolean =>
          servers.length === 0 || command.getOptionValueSource(name) === 'cli';
        const outcome = unlessFailed(
          context,
          await status(
            {
              connectionString: servers.length === 0 ? undefined : servers.join('\n'),
              cluster: typed('cluster') ? options.cluster : undefined,
              deep: typed('deep') ? options.deep : undefined,
              home: context.home,
            },
            terminalOperator(context),
          ),
        );
        const { output, terminal } = context;
        if (output === 'nagios') {
          const result = nagiosResult(outcome.status);
          terminal.out(result.text);
          return program.end(result.exitStatus);
        }
        if (output === 'prometheus') terminal.out(prometheusText(outcome.status, terminal.now()));
        else printResult(context, outcome.status, viewsOf(statusDocument(outcome.status, context.details)));
        if (outcome.kind !== 'healthy') program.end(exitStatus.notAsExpected);
      },
    );
}
