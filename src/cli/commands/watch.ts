import { constants, setPriority } from 'node:os';
import type { Command } from 'commander';
import { chooseRun } from '../../operations/history/choose-run.js';
import { readRun } from '../../operations/history/run-report.js';
import { EnvironmentCommand, integer } from '../options/environment-command.js';
import { withCommandConnections } from '../terminal/terminal-operator.js';
import type { CommandContext, Program } from '../terminal/terminal.js';
import { type Access, newAddress, readAddress, saveAddress } from '../watch/dashboard-address.js';
import { namesPlan, readPlanSource } from '../watch/plan-source.js';
import { markingWatched, watchRun } from '../watch/run-source.js';
import { type DashboardSetup, type Listen, localHost, serveDashboard } from '../watch/serve-dashboard.js';

export function watchCommand(program: Program): Command {
  return new EnvironmentCommand('watch')
    .description('Serve a dashboard of a run, or of a plan before its run, until Ctrl-C.')
    .argument('[run]', 'name of a run, or a plan file; default: the newest run')
    .option('--port <n>', 'port of the dashboard; default: the last one, or a free port', integer(1, 65_535))
    .option('--host <address>', 'address to listen on; with 0.0.0.0, other machines can connect', localHost)
    .option('--read-only', 'show the run without approvals')
    .example('Show the newest run', 'succession watch')
    .example(
      'Show a run on another machine over SSH',
      'ssh -L 8080:127.0.0.1:8080 bastion succession watch --port 8080',
    )
    .example('Share the page with your team', 'succession watch --read-only --host 0.0.0.0 --port 8080')
    .example('Show a plan, and why it is unsafe', 'succession watch examples/runbook-expansion.json')
    .action(async (name: string | undefined, options: Listen & { readOnly?: true }, command: Command) => {
      const context = program.context(command);
      const access = options.readOnly ? 'read-only' : 'approving';
      await withCommandConnections(context, async () => {
        const dashboard = namesPlan(name) ? await ofPlan(context, name) : await ofRun(context, name, access);
        lowerPriority();
        try {
          await serveDashboard(context, dashboard, access, options);
        } finally {
          dashboard.source.close();
        }
      });
    });
}

async function ofRun(
  context: CommandContext,
  name: string | undefined,
  access: Access,
): Promise<DashboardSetup> {
  const folder = await chooseRun(context, name);
  await readRun(folder);
  return {
    source: access === 'approving' ? markingWatched(await watchRun(folder), folder) : await watchRun(folder),
    address: await readAddress(folder, access),
    save: (address) => saveAddress(folder, access, address),
    note: `Dashboard of run ${folder.run}. Ctrl-C closes only the dashboard.`,
  };
}

async function ofPlan(context: CommandContext, file: string): Promise<DashboardSetup> {
  context.say('Proving the plan …');
  return {
    source: await readPlanSource(context, file),
    address: newAddress(),
    save: () => Promise.resolve(),
    note: `Dashboard of ${file}. Ctrl-C closes the dashboard.`,
  };
}

/** A run on the same machine goes first. */
function lowerPriority(): void {
  try {
    setPriority(constants.priority.PRIORITY_BELOW_NORMAL);
  } catch {
    // Some systems forbid it. The page works without.
  }
}
