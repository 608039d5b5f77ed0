// Plans: made from options, read from files, and printed.

import { readFile } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import type { Address, Ensemble, IdPolicy } from '../../model/ensemble.js';
import { compareVersions } from '../../model/change/upgrade.js';
import { familyOf } from '../../model/family.js';
import { checkPlan } from '../../planner/verify/check-plan.js';
import type { MeasuredElections } from '../../planner/durations.js';
import { makePlan } from '../../planner/plan-change.js';
import type { PlanRequest, PlanResult, StageFindings } from '../../planner/request.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import type { Silence } from '../../output/status/silence.js';
import { findingLines } from '../../output/status/failure-text.js';
import { planHtml } from '../../output/html/plan-page.js';
import { planMarkdown } from '../../output/plan/change-request.js';
import { planText } from '../../output/plan/plan-document.js';
import { type SummaryContext, summaryLines } from '../../output/plan/summary.js';
import type { Palette } from '../../output/text/palette.js';
import { joinLines } from '../../model/visible.js';
import { addresses, type ChangeOptions, requestedChange } from '../options/change-options.js';
import { namedDcos, namedStageFindings } from '../options/dcos-option.js';
import { badInput } from '../exit-status.js';
import { measuredTimes } from '../history/measured-times.js';
import { withProgress } from '../terminal/progress.js';
import { printResult } from '../terminal/print-result.js';
import type { CommandContext } from '../terminal/terminal.js';
import { version } from '../version.js';
import { planIn } from './plan-text.js';

/** The current ensemble, and what a live cluster reports. Options override `leader` and `zookeeper`. */
export interface PlanningFacts {
  readonly current: Ensemble;
  /** What these facts come from. */
  readonly snapshot?: ClusterSnapshot;
  readonly platform?: string;
  readonly cluster?: string;
  readonly idPolicy?: IdPolicy;
  readonly leader?: Address | null;
  readonly zookeeper?: string;
  /** What each member and observer reports. */
  readonly versions?: ReadonlyMap<Address, string>;
  /** Members whose server does not run. */
  readonly down?: readonly Address[];
  /** Members that do not answer: neither the server nor its host. */
  readonly silent?: readonly Address[];
  /** Members whose server answers, but not their host. */
  readonly unseen?: readonly Omit<Silence, 'serves'>[];
  /** Members that run, and whose client ports this machine does not reach. */
  readonly closed?: readonly Silence[];
  /** What can't be checked during a run, a sentence each. */
  readonly unchecked?: readonly string[];
  /** What the platform adds to the findings about the stages. */
  readonly stageFindings?: StageFindings;
  readonly observers?: readonly KnownObserver[];
  /** Whether the servers run with `reconfigEnabled=true`. */
  readonly reconfigure?: boolean;
  /** Whether the servers authenticate each other by Kerberos. */
  readonly quorumKerberos?: boolean;
}

/** The ZooKeeper version for a plan: from the options, the cluster, or the default of the platform. An upgrade begins with the oldest one that runs. */
export function versionFor(options: ChangeOptions, live: PlanningFacts): string {
  const [oldest] = [...(live.versions?.values() ?? [])].sort(compareVersions);
  return (
    (options.upgradeTo === undefined ? undefined : oldest) ??
    options.zookeeper ??
    live.zookeeper ??
    namedDcos(options)?.zookeeper ??
    traitsOf(options.platform).zookeeper
  );
}

/**
 * Plans the requested change. Throws bad input when it is invalid. `listed`: the members in the order of a configuration
 * file.
 */
export function planFromOptions(
  context: CommandContext,
  options: ChangeOptions,
  live: PlanningFacts,
  measured?: MeasuredElections,
  listed?: readonly Address[],
): Exclude<PlanResult, { readonly kind: 'invalid' }> {
  const { addressKind: kind, idPolicy } = traitsOf(options.platform);
  const zookeeper = versionFor(options, live);
  if (familyOf(zookeeper) === undefined) {
    throw badInput(
      `--zookeeper: version '${zookeeper}' is not supported.`,
      '  Supported are 3.4.5 and later, such as 3.4.8 or 3.8.',
    );
  }
  const stageFindings = live.stageFindings ?? namedStageFindings(options);
  const gone = addresses(options.gone, kind, '--gone');
  const [leader] =
    options.leader === undefined ? [live.leader ?? null] : addresses([options.leader], kind, '--leader');
  const request: PlanRequest = {
    platform: options.platform,
    idPolicy: live.idPolicy ?? idPolicy,
    zookeeper,
    cluster: live.cluster ?? null,
    createdBy: `succession ${version}`,
    current: live.current,
    change: requestedChange(options),
    leader: leader ?? null,
    consents: {
      allowRebuild: options.allowRebuild === true,
      allowRenumber: options.allowRenumber === true,
      allowOutage: options.allowOutage === true,
    },
    faults: options.faults,
    spares: addresses(options.spare, kind, '--spare'),
    candidates: options.candidate,
    down: [...new Set([...addresses(options.down, kind, '--down'), ...gone, ...(live.down ?? [])])],
    gone,
    observers: (live.observers ?? []).map(({ id, address }) => ({ id, address })),
    ...(live.versions === undefined ? {} : { versions: live.versions }),
    ...(measured === undefined ? {} : { measured }),
    ...(stageFindings === undefined ? {} : { stageFindings }),
    ...(listed === undefined ? {} : { listed }),
    ...(options.reconfig === true || live.reconfigure === true ? { reconfigure: true } : {}),
    ...(live.quorumKerberos === true ? { quorumKerberos: true } : {}),
  };
  const result = withProgress(context, (onStage) => makePlan({ ...request, onStage }));
  if (result.kind !== 'invalid') return result;
  throw badInput(...result.findings.flatMap((finding) => findingLines(finding, context.palette)));
}

/** Prints a plan, with durations of earlier runs. As text it fits a screen, unless `--details` is given. */
export async function printPlan(
  context: CommandContext,
  plan: Plan,
  about: Pick<SummaryContext, 'notes' | 'next' | 'assumesHealth'> = {},
): Promise<void> {
  const measured = context.output === 'json' ? null : await measuredTimes(context.home, plan);
  if (context.output !== 'text') context.say(...(about.notes ?? []));
  printResult(context, plan, {
    text: (value, palette, columns) => planView(context, value, palette, { ...about, measured, columns }),
    markdown: (value) => planMarkdown(value, measured),
    html: (value) => planHtml(value, measured),
  });
}

/** Shows on standard error what a run will do, before it starts. */
export async function showPlan(
  context: CommandContext,
  plan: Plan,
  about: Pick<SummaryContext, 'assumesHealth'> & { readonly notes: readonly string[] },
): Promise<void> {
  const { terminal, palette } = context;
  if (context.output === 'json' && !terminal.asks) return context.say(...about.notes);
  if (context.quiet && !terminal.asks) return;
  const measured = await measuredTimes(context.home, plan);
  const { columns } = terminal.size();
  terminal.err(`${planView(context, plan, palette, { ...about, measured, columns })}\n`);
}

/** The summary, or with `--details` the whole plan. Ends in a line break. */
export function planView(
  { details }: CommandContext,
  plan: Plan,
  palette: Palette,
  about: SummaryContext,
): string {
  return details ? planText(plan, palette, about) : `${joinLines(summaryLines(plan, palette, about))}\n`;
}

/** The text of a file, or of standard input for `-`. Throws bad input with the remedy. */
export async function readInput(file: string, remedy: string): Promise<string> {
  try {
    return file === '-' ? await text(process.stdin) : await readFile(file, 'utf8');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT')
      throw badInput(`There is no file ${file}.`, `  ${remedy}`);
    throw badInput(`${file}: ${error instanceof Error ? error.message : String(error)}`, `  ${remedy}`);
  }
}

/** Reads a plan file without a check of its steps. Throws bad input when it is no plan. */
export async function parsePlanFile(file: string): Promise<Plan> {
  return planIn(await readInput(file, 'Name a plan file from `succession plan --output json`.'), file);
}

/** Reads a plan file and checks its steps. Throws bad input with the place of the fault. */
export async function readPlanFile(file: string): Promise<Plan> {
  const plan = await parsePlanFile(file);
  const faults = checkPlan(plan);
  if (faults.length > 0) {
    throw badInput(
      `${file} has steps that can't be run:`,
      ...faults.map((fault) => `  ${fault}`),
      '  Make it again with `succession plan --output json`.',
    );
  }
  return plan;
}
