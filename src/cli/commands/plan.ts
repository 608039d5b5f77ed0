import { type Command, Option } from 'commander';
import { addressesIn } from '../../model/ensemble.js';
import { plan as planChange } from '../../operations/plan.js';
import { withTimesByHand } from '../../output/plan/checklist-document.js';
import { exitStatus } from '../exit-status.js';
import { assumedPlatformLines } from '../options/assumed-platform.js';
import {
  changeFieldsOf,
  type ChangeOptions,
  commonChangeOptions,
  withChangeOptions,
} from '../options/change-options.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { clusterOption, inputOf } from '../options/file-options.js';
import { soakOption } from '../options/run-options.js';
import { commandAfterPlan, spellOutStatus, variantsOfApply, withVariants } from '../plan/next-command.js';
import { printChecklist, printPlan } from '../plan/print-plan.js';
import { terminalOperator, unlessFailed } from '../terminal/terminal-operator.js';
import type { Program } from '../terminal/terminal.js';

interface PlanCommandOptions extends ChangeOptions {
  readonly cluster?: string;
  readonly configuration?: string;
  readonly soak?: string;
  readonly byHand?: 'open' | 'enterprise';
}

export function planCommand(program: Program): Command {
  return withChangeOptions(new EnvironmentCommand('plan'))
    .description('Plan a change: the steps, their reasons and their risks. Planning changes nothing.')
    .addOption(clusterOption())
    .option('--configuration <file>', 'genconf/config.yaml; names the members, or is compared with them')
    .addOption(soakOption())
    .addOption(
      new Option('--by-hand [variant]', 'DC/OS: print a checklist with each command and its check')
        .choices(['enterprise', 'open'])
        .preset('enterprise'),
    )
    .addOption(detailsOption())
    .common(
      '--cluster',
      '--platform',
      '--current',
      '--ensemble',
      ...commonChangeOptions,
      '--allow-rebuild',
      '--details',
    )
    .example(
      'Replace two of five DC/OS masters',
      'succession plan --current 10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.4,10.0.0.5 \\',
      '  --replace 10.0.0.2=10.0.0.25 --replace 10.0.0.4=10.0.0.41',
    )
    .example(
      'Plan for a running cluster, with succession.yaml in the current folder',
      'succession plan --replace 10.0.0.2=10.0.0.25',
    )
    .example(
      'Save the plan for a review, and write a change request',
      'succession plan --replace 10.0.0.2=10.0.0.25 -o json > plan.json',
      'succession plan --replace 10.0.0.2=10.0.0.25 -o html > plan.html',
    )
    .example(
      'Grow a plain ensemble from three to five members',
      'succession plan --platform zookeeper --ensemble 1:zk1,2:zk2,3:zk3 --add zk4 --add zk5',
    )
    .example(
      'Write the commands for a DC/OS cluster that no tool may log in to',
      'succession plan --by-hand --dcos 1.9.10 --current 10.0.0.1,10.0.0.2,10.0.0.3 --leader 10.0.0.2 \\',
      '  --replace 10.0.0.3=10.0.0.4',
    )
    .example(
      'Find addresses in a subnet that keep the id order',
      'succession plan --current 10.0.0.1,10.0.0.2,10.0.0.3 --replace 10.0.0.3=10.0.0.15 \\',
      '  --candidate 10.0.1.0/24',
    )
    .action(async (options: PlanCommandOptions, command: Command) => {
      const context = program.context(command);
      const { platform, current, ensemble, configuration } = options;
      const listsMembers = current !== undefined || ensemble !== undefined;
      // A cluster file in the environment does not count when the options list the members.
      const cluster =
        listsMembers && command.getOptionValueSource('cluster') === 'env' ? undefined : options.cluster;
      const request = {
        ...changeFieldsOf(options),
        configuration: configuration === undefined ? undefined : await inputOf(configuration),
        home: context.home,
        cluster,
        platform,
        current,
        ensemble,
        soak: options.soak,
        byHand: options.byHand,
      };
      const outcome = await planChange(request, terminalOperator(context));
      const assumption = assumedPlatformLines(options);
      if (outcome.kind === 'failed' && outcome.problem.kind === 'invalid-change') context.warn(...assumption);
      const { kind, plan, checklist, ...about } = unlessFailed(context, withVariants(outcome, command));
      // As text, the line is part of the result: it must stay above the advice in a saved plan too.
      for (const line of assumption)
        if (context.output === 'text') context.terminal.out(`${line}\n`);
        else if (kind === 'unreachable') context.warn(line);
        else context.say(line);
      if (checklist !== undefined) return printChecklist(context, plan, checklist, about);
      const hasCluster = plan.cluster !== null;
      // The next command has no `--configuration`.
      if (!hasCluster && !listsMembers)
        command.setOptionValueWithSource('current', addressesIn(plan.from).join(), 'cli');
      spellOutStatus(command, options);
      const shown = options.byHand === undefined || context.output === 'json' ? plan : withTimesByHand(plan);
      const next = commandAfterPlan(plan, command, hasCluster);
      await printPlan(context, shown, { ...about, next, variants: variantsOfApply(about, command) });
      if (kind === 'unreachable') program.end(exitStatus.noSafePlan);
    });
}
