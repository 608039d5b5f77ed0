import { mkdir, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { newRunName, runFolder } from '../../engine/journal/run-folder.js';
import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { observersIn } from '../../engine/observe/observers.js';
import { type ApprovalScope, approvalScopes } from '../../engine/contract/approvals.js';
import { startRun } from '../../engine/lifecycle/lifecycle.js';
import { withSyncTime } from '../../engine/contract/settings.js';
import { describeEnsemble, idOf } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { checkPlan } from '../../planner/verify/check-plan.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';
import { clientNotes } from '../cluster/client-notes.js';
import { withoutBackup } from '../cluster/cluster.js';
import { clusterFile, clusterOption } from '../cluster/cluster-file.js';
import { observeCluster, readCluster } from '../cluster/observe-cluster.js';
import { unmonitoredWords } from '../../output/status/silence.js';
import { observerNotes, refuseConflicts } from '../cluster/observers.js';
import { badInput, CommandError, exitStatus } from '../exit-status.js';
import { measuredElections } from '../history/measured-times.js';
import {
  type ChangeOptions,
  commonChangeOptions,
  namesChange,
  typesChange,
  withEditOptions,
} from '../options/change-options.js';
import { detailsOption, EnvironmentCommand } from '../options/environment-command.js';
import { ignoredKinds, ignoreOption, type NotifyOptions, withNotifyOptions } from '../options/run-options.js';
import { type NewPlan, planLive, unlistedHosts, withPlannedHosts } from '../plan/live-plan.js';
import { commandAfterPlan, confirmedCommand } from '../plan/next-command.js';
import { printPlan, readPlanFile, showPlan } from '../plan/plan-document.js';
import { withTrueTasks } from '../plan/true-tasks.js';
import { planToRun } from '../plan/plan-to-run.js';
import { askConsent, type ConsentOptions } from '../run/consent.js';
import { executeRun } from '../run/execute-run.js';
import { conclude } from '../run/finish-run.js';
import { interruptsHint } from '../run/interrupts.js';
import { productionLoad, saveRecipients } from '../run/run-choices.js';
import { makeStateFolder } from '../state-folder.js';
import type { CommandContext, CommandHost } from '../terminal/terminal.js';
import { visible } from '../../model/visible.js';

interface ApplyOptions extends Omit<ChangeOptions, 'platform'>, NotifyOptions, ConsentOptions {
  readonly cluster?: string;
  readonly dryRun?: true;
  readonly backup: boolean;
  readonly ignore: readonly string[];
  readonly approve?: ApprovalScope;
}

/** How long a check of the hosts counts. After a longer look at the plan, they are checked again. */
const readyMs = 10_000;

/** `succession apply`: runs a change on a cluster, from a plan file or from options. */
export function applyCommand(host: CommandHost): Command {
  const command = withEditOptions(new EnvironmentCommand('apply'))
    .description(
      'Plan a change, show its cost and risks, ask, and run it. The run checks the cluster before and after each step.',
    )
    .argument(
      '[plan]',
      'plan file from `succession plan -o json`, or -; without it, name the change with options',
    )
    .addOption(clusterOption())
    .addOption(detailsOption())
    .option('--dry-run', 'show the plan and change nothing')
    .option('--no-backup', 'do not save data before the run')
    .option('-y, --yes', 'start without a question; does not include outages and other risks')
    .option('--confirm <name>', 'name of the cluster, to accept outages and other risks')
    .addOption(
      new Option('--approve <scope>', 'wait for an approval before each stage or step').choices(
        approvalScopes,
      ),
    )
    .addOption(ignoreOption())
    .common(...commonChangeOptions, '--cluster', '--dry-run', '--yes', '--confirm', '--approve')
    .example(
      'Replace a member, with succession.yaml in the current folder',
      'succession apply --replace zk2=zk4',
    )
    .example('Restart all members, one at a time', 'succession apply --restart')
    .example(
      'Upgrade ZooKeeper',
      "succession apply --upgrade-to 3.9.x --while-stopped 'ln -sfn /opt/zookeeper-{version} /opt/zookeeper'",
    )
    .example('Run a reviewed plan', 'succession apply plan.json --cluster succession.yaml')
    .example(
      'Run a plan from a script and notify the team',
      'succession apply plan.json --cluster succession.yaml --yes --notify-command ./notify-team -o json',
    )
    .note(`${interruptsHint} \`succession resume\` continues it.`)
    .action(async (file: string | undefined, options: ApplyOptions, self: Command) => {
      const context = host.context(self);
      const ignore = ignoredKinds(options.ignore);
      const given = file === undefined ? null : { file, plan: await readPlanFile(file) };
      if (given === null ? !namesChange(options) : typesChange(self))
        throw badInput(
          given === null ? 'No change is named.' : 'The plan file has the change, but options name one too.',
          '  Give a plan file, or any of --replace OLD=NEW, --add A, --remove A, --rebuild A, --restart, --target A,B,C.',
        );
      const path = clusterFile(context, options.cluster);
      const described = await readCluster(path);
      const known = options.backup ? described : withoutBackup(described);
      const {
        plan: reviewed,
        notes,
        assumesHealth,
        snapshot: planned,
        readyAtMs,
      } = given === null
        ? await planLive(context, { ...options, platform: known.platform }, { file: path, cluster: known })
        : await provedPlan(context, given, known, path);
      const cluster = await withPlannedHosts(known, reviewed);
      if (reviewed.stages.length === 0 || options.dryRun) {
        const plan = reviewed;
        await printPlan(context, plan, { notes, assumesHealth, next: commandAfterPlan(plan, self, true) });
        const isRefused = plan.findings.some((finding) => finding.severity === 'error');
        return host.end(isRefused ? exitStatus.noSafePlan : exitStatus.done);
      }

      const snapshot = traitsOf(cluster.platform).supervised
        ? null
        : (planned ?? (await observeCluster(cluster)));
      const observers = snapshot === null ? [] : observersIn(snapshot, cluster.ensemble);
      refuseConflicts(reviewed, observers);
      const plan = given === null ? reviewed : await withTrueTasks(context, cluster, reviewed, observers);
      const facts = new Set([
        ...notes,
        ...observerNotes(observers, cluster.hosts.listed),
        ...unmonitoredWords([...(snapshot?.services.values() ?? [])]),
      ]);
      await showPlan(context, plan, { notes: [...facts], assumesHealth });
      await askConsent(context.terminal, plan, cluster.name, options, confirmedCommand(self, cluster.name));

      makeStateFolder(context.home);
      const folder = runFolder(context.home, newRunName(context.terminal.now()));
      await mkdir(folder.path, { recursive: true, mode: 0o700 });
      await writeFile(folder.cluster, cluster.completeFile, { mode: 0o600 });
      await writeFile(folder.plan, `${visible(JSON.stringify(plan, null, 2))}\n`);
      await saveRecipients(folder, options);
      const settings = withSyncTime(cluster.settingsFor(plan), longestSyncMs(snapshot));
      const end = await executeRun(
        context,
        { cluster, plan, observers },
        folder,
        settings,
        { backup: options.backup, ignore, load: productionLoad, notify: options },
        (session) =>
          startRun(session, {
            folder,
            purpose: 'apply',
            cluster: cluster.name,
            clusterFile: resolve(path),
            plan,
            areHostsReady: readyAtMs !== null && performance.now() - readyAtMs < readyMs,
            settings,
            observers,
            approvals: options.approve,
          }),
      );
      host.end(await conclude(context, folder, end));
    });
  return withNotifyOptions(command);
}

/** The plan of a file, after a check that it fits the cluster, and a new proof. */
async function provedPlan(
  context: CommandContext,
  { file, plan }: { readonly file: string; readonly plan: Plan },
  cluster: LiveCluster,
  clusterPath: string,
): Promise<Omit<NewPlan, 'kind'>> {
  checkPlanFits(plan, cluster, clusterPath);
  const measured = await measuredElections(context.home, plan.zookeeper);
  return {
    plan: planToRun(context, file, plan, measured),
    notes: await clientNotes(cluster, plan),
    // The checks before the first step wait for all members.
    assumesHealth: false,
    snapshot: null,
    readyAtMs: null,
  };
}

/** The longest time that a member gives a follower to copy the data. Null when no host reports it. */
function longestSyncMs(snapshot: ClusterSnapshot | null): number | null {
  const hosts = [...(snapshot?.hosts.values() ?? [])];
  const times = hosts.flatMap((host) => (host.kind === 'observed' ? (host.syncTimeMs ?? []) : []));
  return times.length === 0 ? null : Math.max(...times);
}

/** Throws with exit status 5 when the plan is for another cluster, or for other members. */
function checkPlanFits(plan: Plan, cluster: LiveCluster, file: string): void {
  const faults = [...faultsOf(plan, cluster, file)];
  if (faults.length === 0) return;
  throw new CommandError(exitStatus.notAsExpected, [
    ...faults,
    `  Make the plan again: succession plan --cluster ${file} …. Nothing was changed.`,
  ]);
}

function* faultsOf(plan: Plan, cluster: LiveCluster, file: string): Iterable<string> {
  if (plan.cluster !== null && plan.cluster !== cluster.name)
    yield `The plan is for ${plan.cluster}, but ${file} describes ${cluster.name}.`;
  // A plain ensemble can run the plan of any platform, as a test.
  if (cluster.platform !== plan.platform && traitsOf(cluster.platform).supervised)
    yield `The plan is for ${plan.platform}, but ${file} describes a cluster of ${cluster.platform}.`;
  if (
    !traitsOf(cluster.platform).supervised &&
    plan.stages.some((stage) => stage.newConfiguration !== undefined)
  )
    yield `The plan changes the configuration of ${traitsOf(plan.platform).title}, but ${file} describes a plain ensemble.`;
  const unlisted = unlistedHosts(plan, cluster);
  if (unlisted.length > 0)
    yield `The plan needs ${formatList(unlisted)}, but ${file} has no such entry under hosts.`;
  const unknown = plan.from.filter(({ id, address }) => idOf(cluster.ensemble, address) !== id);
  if (unknown.length > 0)
    yield `The plan starts with ${describeEnsemble(unknown)}, but \`${cluster.membersKey}\` in ${file} does not.`;
  if (cluster.idPolicy === 'sorted' && plan.idPolicy !== 'sorted')
    for (const fault of checkPlan({ ...plan, idPolicy: 'sorted' }))
      yield `Server ids in ${file} must follow the order of the addresses. ${fault}`;
}
