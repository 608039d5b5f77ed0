// The next command after a plan, with the options that the operator gave.

import type { Command } from 'commander';
import { optionWords } from '../../engine/contract/host-problem.js';
import type { OfferedCommand } from '../../engine/contract/next-command.js';
import { typedCommand } from '../../model/shell-word.js';
import { formatList } from '../../model/wording.js';
import type { AnnotatedPlan } from '../../operations/operator.js';
import type { Failed } from '../../operations/problem.js';
import { pastedState } from '../../operations/planning/pasted-state.js';
import { versionsOf } from '../../output/plan/wording.js';
import type { Consent, Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { reboots, rollingWorkOf } from '../../planner/work/stage-work.js';
import { assumedPlatformLines } from '../options/assumed-platform.js';
import { type ChangeOptions, hostsValue } from '../options/change-options.js';
import { programName } from '../options/program-name.js';
import { isFailed } from '../terminal/terminal-operator.js';

/** What to type after a plan; null when there is nothing to do, or nothing that helps. */
export function commandAfterPlan(plan: Plan, command: Command, hasCluster: boolean): OfferedCommand | null {
  if (plan.stages.length > 0)
    return hasCluster
      ? { purpose: runPurpose(plan), command: commandLine('apply', command) }
      : rehearsal(plan, command);
  const [alternative] = plan.alternatives;
  if (alternative === undefined) return null;
  const consents = alternative.needs.map((consent) => `--${consent}`);
  const prices = formatList(alternative.needs.map((consent) => priceOf[consent]));
  const isAssumed = assumedPlatformLines(command.opts()).length > 0;
  const isDryRun = command.getOptionValueSource('dryRun') === 'cli';
  const goal = isAssumed ? 'Only if these are DC/OS masters' : 'To keep this target';
  // The proof is closest to real servers if no running server changes its id (docs/explanation/proof.md).
  const isSurest =
    plan.alternatives.length > 1 && alternative.needs.every((need) => need === 'allow-rebuild');
  return {
    purpose: `${goal}, plan it ${prices}${isSurest ? '. Another way can be faster, but the proof is less exact when ids change' : ''}`,
    command: commandLine(command.name(), command, [...consents, ...(isDryRun ? ['--dry-run'] : [])]),
  };
}

/** `apply` with each option that a warning offers, so that the operator need not put the command together. */
export function variantsOfApply(
  { offeredOptions = [] }: Pick<AnnotatedPlan, 'offeredOptions'>,
  command: Command,
): readonly OfferedCommand[] {
  return [...Map.groupBy(offeredOptions, ({ purpose }) => purpose)].map(([purpose, options]) => ({
    purpose,
    command: commandLine('apply', command, options.flatMap(optionWords)),
  }));
}

/** A refusal that an option lifts gets the whole command with that option. */
export function withVariants<Outcome extends { readonly kind: string }>(
  outcome: Outcome | Failed,
  command: Command,
): Outcome | Failed {
  if (!isFailed(outcome) || outcome.problem.kind !== 'not-ready') return outcome;
  const { problem } = outcome;
  const commands = [...(problem.failure.commands ?? []), ...variantsOfApply(problem, command)];
  return { ...outcome, problem: { ...problem, failure: { ...problem.failure, commands } } };
}

/** Replaces Exhibitor's status in `--current` by options that say the same, for the next command. */
export function spellOutStatus(command: Command, options: ChangeOptions): void {
  const { current } = options;
  if (current === undefined || command.getOptionValueSource('current') !== 'cli') return;
  const { leader, down } = pastedState(current, options);
  if (leader !== options.leader) command.setOptionValueWithSource('leader', leader, 'cli');
  if (down.length > options.down.length) command.setOptionValueWithSource('down', down, 'cli');
  command.setOptionValueWithSource('current', hostsValue(current), 'cli');
}

function runPurpose({ findings }: Plan): string {
  const keys = findings.filter(({ rule }) => rule === 'unknown-setting').map(({ subject }) => subject);
  return keys.length === 0
    ? 'Run it'
    : `Check the spelling of ${formatList(keys)}. If it is right, run the plan`;
}

const priceOf: Readonly<Record<Consent, string>> = {
  'allow-rebuild': 'with a wipe of hosts that stay',
  'allow-renumber': 'with new ids in a proved order',
  'allow-outage': 'with a stop of all servers',
};

/** Without a version, `rehearse` takes the installed ZooKeeper, whose rules can give another order of steps. */
function rehearsal(plan: Plan, command: Command): OfferedCommand {
  const namesVersion = ['zookeeper', 'dcos'].some((name) => command.getOptionValue(name) !== undefined);
  const { supervised, title } = traitsOf(plan.platform);
  const differences = [
    ...(supervised === null ? [] : [`without ${title} around ZooKeeper`]),
    ...(reboots(plan) ? ['with restarts for the reboots'] : []),
    ...(plan.stages.some((stage) => (rollingWorkOf(stage)?.whileStopped ?? null) !== null)
      ? ['without your command']
      : []),
    ...(versionsOf(plan.stages).length === 0 ? [] : ['with the lab’s own command for the installation']),
    ...(plan.soakMs === undefined ? [] : ['without the soak']),
  ];
  return {
    purpose: `Rehearse it on this machine${differences.length === 0 ? '' : `, ${formatList(differences)}`}`,
    command: commandLine('rehearse', command, namesVersion ? [] : ['--zookeeper', plan.zookeeper]),
  };
}

/**
 * The same command, with the operator's consent to outages and other risks. `cluster`: its name. With `plan`, `--before` names the
 * time of that plan in UTC, because `5m` or `14:05` can mean another moment when the operator runs the command.
 */
export function confirmedCommand(command: Command, cluster: string, plan?: Plan): string {
  const source = plan && (plan.restore ?? recoveryOf(plan))?.source;
  const moment = source !== undefined && 'cut' in source ? source.cut?.moment : undefined;
  const fixed = moment?.kind === 'time' ? { before: new Date(moment.at).toISOString() } : {};
  return commandLine(command.name(), command, ['--confirm', cluster], fixed);
}

/** Options that the next command does not need. */
const ownOptions: readonly string[] = [
  'details',
  'dryRun',
  'output',
  'configuration',
  'verbose',
  'quiet',
  'color',
];

/** The command `name` with the options from the command line of `command`. `fixed`: other values for some of them. */
function commandLine(
  name: string,
  command: Command,
  more: readonly string[] = [],
  fixed: Readonly<Partial<Record<string, string>>> = {},
): string {
  // `apply` reads the platform and the members from the cluster file, and a rehearsal has no soak.
  const omitted = [
    ...ownOptions,
    ...(name === 'apply' ? ['platform', 'current', 'ensemble', 'byHand'] : []),
    ...(name === 'rehearse' ? ['soak', 'byHand'] : []),
  ];
  const given = [command, command.parent ?? command].flatMap((level) =>
    level.options
      .filter((option) => level.getOptionValueSource(option.attributeName()) === 'cli')
      .filter((option) => !option.hidden && !omitted.includes(option.attributeName()))
      .flatMap((option) =>
        wordsOf(
          option.long ?? '',
          fixed[option.attributeName()] ?? level.getOptionValue(option.attributeName()),
        ),
      ),
  );
  const files = name === command.name() ? command.args : [];
  return typedCommand([programName(), name, ...files, ...given, ...more]);
}

function wordsOf(flag: string, value: unknown): readonly string[] {
  // False is the value of an option such as `--no-shortcuts`.
  if (typeof value === 'boolean') return [flag];
  // Only a value of `--set` can contain a comma.
  const values: readonly unknown[] = !Array.isArray(value)
    ? [value]
    : flag === '--set'
      ? value
      : [value.join()];
  return values.flatMap((item) => (item === '' ? [flag] : [flag, String(item)]));
}
