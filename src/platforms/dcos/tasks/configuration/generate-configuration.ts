import type { Outcome } from '../../../../engine/contract/platform.js';
import { addressesIn } from '../../../../model/ensemble.js';
import { type DetachedResult, forgetDetached, runDetached } from '../../../../remote/detached.js';
import { hostLines } from '../../../../servers/host/shell-libraries.js';
import { generateScript, tagScript, versionScript } from './bootstrap-scripts.js';
import { sameAddresses } from './config-yaml.js';
import {
  runOnBootstrap,
  type ConfigurationJob,
  type GeneratedPackage,
  readMasters,
  taskBefore,
  unknown,
  writeState,
} from './configuration-job.js';
import {
  type GeneratorReading,
  isBuildOfMasters,
  otherBuild,
  readGeneratorEnd,
  useSameGenerator,
} from './generator.js';
import type { MasterConfiguration } from './master-configuration.js';
import { earlierScript, usePackageScript, rollbackUpgradeScript } from './served-scripts.js';
import { failed } from '../../../../engine/contract/outcome.js';

/** The first run loads gigabytes into Docker. */
const generatorMs = 20 * 60_000;
const repeatRemedy = 'no change is needed: the next attempt runs the generator again';

/**
 * Checks that the generator makes the DC/OS of the cluster: by the name of its image, otherwise by its
 * `--version`.
 */
export async function checkBuild(
  job: ConfigurationJob,
  masters: readonly MasterConfiguration[],
): Promise<Outcome> {
  const { cluster, context, signal, transport } = job;
  const { bootstrap, dcos } = cluster;
  const answer = await runOnBootstrap(job, tagScript(bootstrap));
  if (answer.kind === 'unknown') return unknown(answer.reason);
  const tag = answer.values.get('tag') ?? '';
  if (isBuildOfMasters(tag, masters)) {
    const compared = masters.filter(({ versionFile }) => versionFile !== '').map(({ address }) => address);
    return { kind: 'done', evidence: [`the generator has the same build as ${compared.join(', ')}: ${tag}`] };
  }
  const unit = `succession-${context.id}-version`;
  const end = await runGenerator(job, unit, versionScript(bootstrap));
  if (end.kind === 'unknown') return unknown(end.reason);
  await forgetDetached(transport, bootstrap.address, unit, signal);
  if (end.kind === 'cut-off') return failed(end.reason, repeatRemedy);
  const reading = readGeneratorEnd(end);
  if (end.status !== 0 && reading.kind === 'failed')
    return failed(reading.reason, reading.remedy, reading.output);
  const other = otherBuild(end.stdout, dcos);
  return other === null
    ? { kind: 'done', evidence: [`the generator makes DC/OS ${dcos.version}`] }
    : failed(other, useSameGenerator);
}

export interface GenerateOptions {
  /** sha256 of config.yaml. */
  readonly sha: string;
  readonly evidence: readonly string[];
  /**
   * The package that hosts must get; null: the generated one. Up to DC/OS 1.10 the generator gives the same
   * settings another id at each run if config.yaml has a mapping: Python 3.5 writes its keys in random order.
   */
  readonly expected: string | null;
  /**
   * The package of the masters, if config.yaml can't make it again. Its upgrade script is then made from the
   * new one.
   */
  readonly replaces?: string;
}

/** Generates the configuration from config.yaml with the cluster's own generator. */
export async function generate(job: ConfigurationJob, options: GenerateOptions): Promise<Outcome> {
  const { cluster, context, signal, transport } = job;
  const { bootstrap, dcos } = cluster;
  const unit = generatorUnit(context.id);
  const script = generateScript(bootstrap, context.id, dcos.version);
  const end = await runGenerator(job, unit, script);
  if (end.kind === 'unknown') return unknown(end.reason, options.evidence);
  const outcome =
    end.kind === 'cut-off'
      ? failed(end.reason, repeatRemedy, options.evidence)
      : await storeResult(job, options, end);
  // After an unknown outcome the next attempt reads the result of this run.
  if (outcome.kind !== 'unknown') await forgetDetached(transport, bootstrap.address, unit, signal);
  return outcome;
}

function generatorUnit(taskId: string): string {
  return `succession-${taskId}-generate`;
}

/**
 * Waits for a generator that the previous stage left running, because it would overwrite restored files.
 * Null: none runs.
 */
export async function awaitEarlierGenerator(job: ConfigurationJob): Promise<Outcome | null> {
  const { cluster, context, signal, transport } = job;
  const { address } = cluster.bootstrap;
  const unit = generatorUnit(taskBefore(job));
  const untilMs = context.elapsedMs() + generatorMs;
  for (;;) {
    const found = await forgetDetached(transport, address, unit, signal);
    if (found.kind === 'gone') return null;
    if (found.kind === 'unknown') return unknown(found.reason);
    if (signal.aborted || context.elapsedMs() >= untilMs)
      return failed(
        `the generator still runs on ${address}`,
        `wait for its end, or run there: systemctl stop ${unit}`,
      );
    context.progress({ kind: 'note', text: `waiting for the end of the generator on ${address}` });
    await context.sleep(2000, signal);
  }
}

function runGenerator(
  { transport, cluster, signal, context }: ConfigurationJob,
  unit: string,
  script: string,
): Promise<DetachedResult> {
  return runDetached(transport, cluster.bootstrap.address, {
    unit,
    script,
    timeoutMs: generatorMs,
    signal,
    say: (line) => context.progress({ kind: 'note', text: `generator: ${line}` }),
  });
}

async function storeResult(
  job: ConfigurationJob,
  { sha, evidence, expected, replaces }: GenerateOptions,
  end: DetachedResult & { readonly kind: 'exited' },
): Promise<Outcome> {
  const reading = readGeneratorEnd(end);
  if (reading.kind === 'failed')
    return failed(reading.reason, reading.remedy, [...evidence, ...reading.output]);
  const { generatedFrom, installer } = Object.fromEntries(hostLines(end.stdout));
  if (generatedFrom !== sha)
    return failed(
      'genconf/config.yaml changed while the generator ran',
      'make sure that no other program or person edits the file',
      evidence,
    );
  if (installer !== 'new')
    return failed(
      'the generator did not write dcos_install.sh',
      'check that genconf/ is in the folder of the generator',
      evidence,
    );
  const { upgradeUrl, installUrl, configurationPackage: made } = reading;
  const configurationPackage = expected ?? made;
  if (configurationPackage !== made) {
    const order = { made, wanted: configurationPackage, upgradeUrl };
    const replaced = await runOnBootstrap(job, usePackageScript(job.cluster.bootstrap, order));
    if (replaced.kind === 'unknown' && !replaced.ran) return unknown(replaced.reason, evidence);
    if (replaced.kind === 'unknown')
      return failed(
        `genconf makes ${made}, not ${configurationPackage}, which the masters run or ran before: ${replaced.reason}`,
        'restore genconf/ (config.yaml, ip-detect) and the generator. Copies of config.yaml are beside the file',
        evidence,
      );
  }
  const rollback =
    replaces === undefined
      ? await previousOf(job, configurationPackage, installUrl)
      : await serveRollbackTo(job, replaces, reading);
  if (rollback.kind !== 'found') return { ...rollback, evidence };
  const { previous } = rollback;
  const rollbackNote =
    previous.upgradeUrl === ''
      ? `no upgrade script for ${previous.package} is served: a rollback must run the generator`
      : `upgrade script for a rollback to ${previous.package}: ${previous.upgradeUrl}`;
  const generated = { package: configurationPackage, upgradeUrl, installUrl, previous };
  return writeState(job, sha, generated, [
    ...evidence,
    upgradeUrl,
    configurationPackage,
    ...(configurationPackage === made
      ? []
      : [`the generator made ${made} with the same settings in another order, which no host gets`]),
    ...(['', configurationPackage].includes(previous.package) ? [] : [rollbackNote]),
  ]);
}

/** The configuration to which a rollback returns. */
interface PreviousConfiguration {
  readonly kind: 'found';
  readonly previous: GeneratedPackage['previous'];
}

/** The configuration that the masters run. With an unchanged list it can be the generated one. */
async function previousOf(
  job: ConfigurationJob,
  generated: string,
  installUrl: string,
): Promise<PreviousConfiguration | Outcome> {
  const { cluster, present, target } = job;
  const packages = (await readMasters(job, null)).flatMap((master) =>
    master.kind === 'known' && master.package !== null ? [master.package] : [],
  );
  const same = sameAddresses(present, addressesIn(target)) ? packages[0] : undefined;
  const running = packages.find((name) => name !== generated) ?? same;
  if (running === undefined) return { kind: 'found', previous: { package: '', upgradeUrl: '' } };
  const script = earlierScript(cluster.bootstrap, running, cluster.dcos.version);
  const answer = await runOnBootstrap(job, script);
  if (answer.kind === 'unknown') return unknown(answer.reason);
  return {
    kind: 'found',
    previous: { package: running, upgradeUrl: servedUrl(installUrl, answer.values.get('path') ?? '') },
  };
}

/**
 * Serves an upgrade script for the package `wanted`, so that a rollback is possible before the first master
 * stops.
 */
async function serveRollbackTo(
  job: ConfigurationJob,
  wanted: string,
  { configurationPackage: made, upgradeUrl, installUrl }: GeneratorReading & { readonly kind: 'generated' },
): Promise<PreviousConfiguration | Outcome> {
  const answer = await runOnBootstrap(
    job,
    rollbackUpgradeScript(job.cluster.bootstrap, { made, wanted, upgradeUrl }),
  );
  if (answer.kind === 'answered')
    return {
      kind: 'found',
      previous: { package: wanted, upgradeUrl: servedUrl(installUrl, answer.values.get('path') ?? '') },
    };
  if (!answer.ran) return unknown(answer.reason);
  return failed(
    `a rollback to ${wanted} would be impossible: ${answer.reason}`,
    'restore genconf/serve/packages as it was when the masters got their configuration',
  );
}

/** The URL of a path in the served folder; empty for an empty path. */
export function servedUrl(installUrl: string, path: string): string {
  return path === '' ? '' : installUrl.replace(/dcos_install\.sh$/, path);
}
