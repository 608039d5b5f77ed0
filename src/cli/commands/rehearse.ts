import type { Command } from 'commander';
import { legendLines } from '../../lab/simulation/events.js';
import { labInstallCommand } from '../../lab/processes/lab-versions.js';
import { familyOf } from '../../model/family.js';
import type { Plan } from '../../planner/plan.js';
import { badInput, exitStatus } from '../exit-status.js';
import {
  type ChangeOptions,
  commonChangeOptions,
  currentEnsemble,
  withChangeOptions,
} from '../options/change-options.js';
import { namedDcos } from '../options/dcos-option.js';
import { detailsOption, EnvironmentCommand, integer } from '../options/environment-command.js';
import { type NotifyOptions, recipientsOf, withNotifyOptions } from '../options/run-options.js';
import { parsePlanFile, planFromOptions, planView, readPlanFile } from '../plan/plan-document.js';
import { planToRun } from '../plan/plan-to-run.js';
import { rehearseOnLab } from '../rehearse/rehearse-on-lab.js';
import { distributionFor } from '../rehearse/rehearsal-lab.js';
import { usualRehearsal } from '../rehearse/repeat-simulation.js';
import { downMembers, rehearseSimulated } from '../rehearse/simulate.js';
import { replayPlan } from '../replay/replay-plan.js';
import type { CommandContext, CommandHost } from '../terminal/terminal.js';

interface RehearseOptions extends ChangeOptions, NotifyOptions {
  readonly tick: number;
  readonly clients: number;
  readonly pause: number;
  readonly simulate?: true;
  readonly seed?: number;
  readonly simulateFaults?: number;
  readonly counterexample?: true;
  readonly watch?: true;
}

/** `succession rehearse`: runs a plan on real or simulated ZooKeeper servers on this machine. */
export function rehearseCommand(host: CommandHost): Command {
  const command = withChangeOptions(new EnvironmentCommand('rehearse'))
    .description(
      'Run a plan on ZooKeeper servers on this machine while clients write. The report shows what they notice.',
    )
    .argument('[plan]', 'plan file; or describe the change with options')
    .addOption(detailsOption())
    .option('--tick <ms>', 'tickTime of the servers', integer(1), usualRehearsal.tickMs)
    .option('--clients <n>', 'clients that write and read', integer(1), usualRehearsal.clients)
    .option('--pause <ms>', 'time between two writes of a client', integer(1), usualRehearsal.pauseMs)
    .option('--watch', 'show the rehearsal on the dashboard; on a terminal until Ctrl-C')
    .option('--simulate', 'simulate the servers; fast, and needs no Java')
    .option('--seed <n>', 'seed of the simulation; the same seed repeats it (default 1)', integer(0))
    .option('--simulate-faults <n>', 'random crashes and hangs in the simulation (default 0)', integer(0))
    .option('--counterexample', 'reproduce the failure of an unsafe plan file on real servers')
    .common('--platform', '--current', '--ensemble', ...commonChangeOptions, '--watch', '--simulate')
    .example(
      'Replace one of three members',
      'succession rehearse --platform zookeeper --ensemble 1:zk1,2:zk2,3:zk3 --replace zk2=zk4',
    )
    .example('Rehearse a plan file', 'succession rehearse plan.json')
    .example('Simulate two faults', 'succession rehearse plan.json --simulate --seed 7 --simulate-faults 2')
    .example(
      'Show how an unsafe plan loses writes',
      'succession rehearse examples/runbook-expansion.json --counterexample --tick 300',
    )
    .note(
      [
        'Events of a simulation (--verbose, and events.log of the run):',
        ...legendLines().map((line) => `  ${line}`),
      ].join('\n'),
    )
    .action(async (file: string | undefined, options: RehearseOptions, self: Command) => {
      const context = host.context(self);
      const zookeeper = options.zookeeper ?? namedDcos(options)?.zookeeper ?? null;
      if (options.counterexample) {
        if (file === undefined)
          throw badInput(
            '--counterexample needs a plan file.',
            '  For example: succession rehearse plan.json --counterexample',
          );
        const plan = await parsePlanFile(file);
        const isGiven = self.getOptionValueSource('faults') !== 'default';
        const faults = isGiven ? options.faults : plan.proof.faults;
        const replay = { name: file, faults, zookeeper, tickMs: options.tick };
        return host.end(await replayPlan(context, plan, replay));
      }
      checkSimulationOptions(options);
      const given = file === undefined ? null : planToRun(context, file, await readPlanFile(file));
      const distribution = options.simulate
        ? null
        : await distributionFor(zookeeper ?? given?.zookeeper ?? null);
      const version = distribution?.version ?? zookeeper;
      if (given !== null && version !== null) checkVersion(given, version);
      const installing = options.upgradeTo === undefined ? {} : { whileStopped: labInstallCommand };
      const plan = given ?? planned(context, { ...options, ...installing, zookeeper: version ?? undefined });
      if (plan === null) return host.end(exitStatus.noSafePlan);
      if (plan.stages.length === 0)
        return context.say('The ensemble already matches the target. There is nothing to do.');
      const isWatched = options.watch === true;
      const load = { clients: options.clients, pauseMs: options.pause };
      if (distribution !== null) {
        const reconfig = options.reconfig === true;
        const setting = { distribution, tickMs: options.tick, reconfig };
        return host.end(await rehearseOnLab(context, plan, setting, { load, notify: options }, isWatched));
      }
      const recipients = recipientsOf(options, null);
      const down = downMembers(plan, options.down);
      const facts = { seed: options.seed ?? 1, faults: options.simulateFaults ?? 0, ...load, down };
      host.end(await rehearseSimulated(context, plan, options.tick, facts, recipients, isWatched));
    });
  return withNotifyOptions(command);
}

function checkSimulationOptions({ simulate, seed, simulateFaults }: RehearseOptions): void {
  if (simulate || (seed === undefined && simulateFaults === undefined)) return;
  throw badInput(
    `${seed === undefined ? '--simulate-faults' : '--seed'} is for simulated servers only.`,
    '  Add --simulate. For faults on real servers, use `succession lab kill` and `lab pause`.',
  );
}

/** A schedule is valid for the joining rules of one version family. */
function checkVersion(plan: Plan, version: string): void {
  if (familyOf(plan.zookeeper) === familyOf(version)) return;
  throw badInput(
    `The plan is for ZooKeeper ${plan.zookeeper}. Version ${version} has other joining rules.`,
    `  Make the plan again with --zookeeper ${version}, or describe the change with options.`,
  );
}

/** Null after it has printed why no plan is safe. */
function planned(context: CommandContext, options: RehearseOptions): Plan | null {
  const result = planFromOptions(context, options, { current: currentEnsemble(options) });
  if (result.kind !== 'unreachable') return result.plan;
  context.terminal.err(planView(context, result.plan, context.palette, {}));
  return null;
}
