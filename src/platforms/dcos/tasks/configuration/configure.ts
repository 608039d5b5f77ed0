import type { Outcome } from '../../../../engine/contract/platform.js';
import type { Task, TaskReading } from '../../../../engine/contract/task.js';
import { addressesIn, type Ensemble, sameEnsemble } from '../../../../model/ensemble.js';
import type { Fault } from '../../../../model/fault.js';
import type { DcosHosts } from '../../cluster-file.js';
import { writeConfigScript } from './bootstrap-scripts.js';
import { preferEarlier, withMasterList } from './config-edit.js';
import { listInWords, readConfig, sameAddresses } from './config-yaml.js';
import {
  runOnBootstrap,
  bootstrapUnknown,
  type ConfigurationJob,
  configurationJob,
  type ConfiguredStage,
  configureId,
  type GeneratedConfiguration,
  readGenconf,
  readMasters,
  refused,
  sha256,
  unknown,
  writeState,
} from './configuration-job.js';
import {
  awaitEarlierGenerator,
  checkBuild,
  generate,
  type GenerateOptions,
  servedUrl,
} from './generate-configuration.js';
import { type MasterConfiguration, restoreGenconf } from './master-configuration.js';
import { judgeServed } from './served-configuration.js';
import { restoreScript, servedScript } from './served-scripts.js';
import { failed } from '../../../../engine/contract/outcome.js';
import { compact } from '../../../../model/compact.js';
import type { HostUnknown } from '../../../../engine/contract/observation.js';

/**
 * The task before each stage: config.yaml lists the target, the generator has run, and every master can
 * download the result. A rollback runs the same task with both lists exchanged. `last`: the masters
 * after the last stage of the plan.
 */
export function configureTask(hosts: DcosHosts, stage: ConfiguredStage, last?: Ensemble): Task {
  const { number, from, ensemble } = stage;
  const { address } = hosts.cluster.bootstrap;
  return {
    id: configureId(number),
    kind: 'configure',
    sentence: sameEnsemble(from, ensemble)
      ? `check that ${address} serves the configuration that the masters run`
      : `generate the configuration with the masters ${listInWords(addressesIn(ensemble))} on ${address}`,
    check: (context) => checkConfigured(configurationJob(hosts, stage, context, last)),
    perform: (context) => configure(configurationJob(hosts, stage, context, last)),
  };
}

async function checkConfigured(job: ConfigurationJob): Promise<TaskReading> {
  const { file, present, target } = job;
  const genconf = await readGenconf(job);
  if (genconf.kind === 'unknown') return bootstrapUnknown(genconf.reason);
  const { text, sha, state } = genconf;
  const edited = withMasterList(text, file, present, addressesIn(target), job.last);
  if (!edited.ok) {
    const { message, seen, remedy } = describeFaults(job, edited.faults);
    return refused(message, { seen, expected: `a 'master_list' with ${listInWords(present)}`, remedy });
  }
  if (edited.value !== text)
    return { kind: 'to-do', evidence: [`${file} does not list ${listInWords(addressesIn(target))} yet`] };
  if (state?.configSha !== sha)
    return {
      kind: 'to-do',
      evidence: [`this task has not run the generator with the present ${file}`],
    };
  const { configuration } = state;
  const reading = await (configuration.upgradeUrl === '' ? checkMasters : checkServed)(job, configuration);
  if (reading.kind !== 'done') return reading;
  const evidence = [`${file} (sha256 ${sha}) lists the target`, ...reading.evidence];
  return { kind: 'done', evidence, outputs: { configuration } };
}

/**
 * There is no upgrade script when no master needs one: for a rebuild, and after a rollback before any master
 * was changed.
 */
async function checkMasters(
  job: ConfigurationJob,
  { package: name }: GeneratedConfiguration,
): Promise<TaskReading> {
  const masters = await readMasters(job, null);
  if (!noneNeedsUpgrade(job, masters, name))
    return { kind: 'to-do', evidence: [`not every master that stays reports that it runs ${name}`] };
  const evidence = [withoutUpgrade(masters, name)];
  if (!isRebuild(job)) return { kind: 'done', evidence };
  const served = await runOnBootstrap(job, servedScript(job.cluster.bootstrap, '', name));
  if (served.kind === 'unknown') return bootstrapUnknown(served.reason);
  return served.values.get('install') === 'yes'
    ? { kind: 'done', evidence: [...evidence, `dcos_install.sh installs ${name}`] }
    : { kind: 'to-do', evidence: [`dcos_install.sh does not install ${name}`] };
}

async function checkServed(
  job: ConfigurationJob,
  configuration: GeneratedConfiguration,
): Promise<TaskReading> {
  const { cluster } = job;
  const { upgradeUrl, package: name } = configuration;
  const served = await runOnBootstrap(job, servedScript(cluster.bootstrap, upgradeUrl, name));
  if (served.kind === 'unknown') return bootstrapUnknown(served.reason);
  const masters = await readMasters(job, upgradeUrl);
  const isRestored = !isRebuild(job) && existingPackage(job, masters) === name;
  const reading = judgeServed(job, configuration, isRestored, served.values, masters);
  if (reading.kind !== 'done' || !isRebuild(job)) return reading;
  const others = masters.flatMap((master) =>
    master.kind === 'known' && master.package !== null && master.package !== name
      ? [`${master.address} runs ${master.package}`]
      : [],
  );
  if (others.length === 0) return reading;
  return refused(`genconf makes ${name}, which the masters do not run, although their list is the same`, {
    seen: others,
    expected: 'a rebuilt host gets the configuration of the other masters',
    remedy: restoreGenconf,
  });
}

async function configure(job: ConfigurationJob): Promise<Outcome> {
  const { bootstrap } = job.cluster;
  if (/\s/.test(bootstrap.directory))
    return failed(
      `the path of the generator's folder contains a space: ${bootstrap.directory}`,
      'move the folder, because the generator fails with such a path',
    );
  const running = await awaitEarlierGenerator(job);
  if (running !== null) return running;
  const masters = await readMasters(job, null);
  const expected = existingPackage(job, masters);
  const known = masters.filter((master) => master.kind === 'known');
  const build = expected === null ? await checkBuild(job, known) : null;
  if (build !== null && build.kind !== 'done') return build;
  const edit = await writeMasterList(job, expected);
  if (edit.kind !== 'written') return edit;
  const { text, sha } = edit;
  const evidence = [...(build?.evidence ?? []), ...edit.evidence];
  if (expected === null) return generate(job, { sha, evidence, expected });
  const restored = await restoreConfiguration(job, expected, { text, sha, masters, evidence });
  if (restored !== null) return restored;
  const checked = await checkBuild(job, known);
  return checked.kind === 'done'
    ? generate(job, { sha, evidence: [...evidence, ...checked.evidence], expected })
    : checked;
}

/** config.yaml with the masters of the stage, as it is on the bootstrap node. */
interface WrittenConfig {
  readonly kind: 'written';
  readonly text: string;
  readonly sha: string;
  readonly evidence: readonly string[];
}

/**
 * Writes the masters of the stage into config.yaml. `expected`: the package for them, if it exists already.
 */
async function writeMasterList(
  job: ConfigurationJob,
  expected: string | null,
): Promise<WrittenConfig | Outcome> {
  const { cluster, context, file, present, target } = job;
  const genconf = await readGenconf(job);
  if (genconf.kind === 'unknown') return unknown(genconf.reason);
  const edited = withMasterList(genconf.text, file, present, addressesIn(target), job.last);
  if (!edited.ok) {
    const { message, seen, remedy } = describeFaults(job, edited.faults);
    return failed(message, remedy, seen);
  }
  // If the operator has edited the list before the run, the copy has the masters after the last stage.
  const copy = withMasterList(genconf.earlier ?? '', file, job.last, addressesIn(target));
  const earlier = copy.ok ? copy.value : genconf.earlier;
  const text = preferEarlier(edited.value, earlier, file);
  const sha = sha256(text);
  const script = writeConfigScript(cluster.bootstrap, context.id, genconf.sha, sha);
  const written = await runOnBootstrap(job, script, text);
  if (written.kind === 'unknown')
    return written.ran
      ? failed(written.reason, 'check the file on the bootstrap node')
      : unknown(written.reason);
  const evidence = compact([
    `${file}: ${written.values.get('did') ?? ''}`,
    `sha256 ${genconf.sha} → ${sha}`,
    expected !== null &&
      earlier !== null &&
      earlier !== text &&
      'the file has later changes. They stay in it, and the masters do not get them',
  ]);
  return { kind: 'written', text, sha, evidence };
}

function describeFaults(
  { file, cluster }: ConfigurationJob,
  faults: readonly Fault[],
): { readonly message: string; readonly seen: readonly string[]; readonly remedy: string } {
  return {
    message: `${file} on ${cluster.bootstrap.address} can't be changed`,
    seen: faults.map(({ place, message, rule }) => `${place}: ${message} (${rule})`),
    remedy: [...new Set(faults.map((fault) => fault.remedy))].join(' '),
  };
}

/** Whether the stage rebuilds a master at its address, so that the list stays the same. */
function isRebuild({ present, target }: ConfigurationJob): boolean {
  return sameAddresses(present, addressesIn(target));
}

/**
 * The package with the target's master list, if it exists: from the outputs of earlier stages, or from
 * masters that run it. Null: the generator must make it.
 */
function existingPackage(
  job: ConfigurationJob,
  masters: readonly (MasterConfiguration | HostUnknown)[],
): string | null {
  const { configuration } = job.context.outputs;
  const addresses = addressesIn(job.target);
  const isKnown = configuration !== undefined && !isRebuild(job);
  const generated = isKnown ? [configuration.previous, configuration] : [];
  const known = generated.find(
    (earlier) => earlier.package !== '' && sameAddresses(earlier.masters, addresses),
  );
  if (known !== undefined) return known.package;
  const running = masters.flatMap((master) =>
    master.kind === 'known' && master.package !== null && sameAddresses(master.masterList, addresses)
      ? [master.package]
      : [],
  );
  return new Set(running).size === 1 ? (running[0] ?? null) : null;
}

/**
 * Whether every master runs the package. At a rebuild, the lost master does not have to answer or to have
 * one.
 */
function noneNeedsUpgrade(
  job: ConfigurationJob,
  masters: readonly (MasterConfiguration | HostUnknown)[],
  configurationPackage: string,
): boolean {
  return masters.every((master) => {
    const name = master.kind === 'known' ? master.package : null;
    return name === configurationPackage || (name === null && isRebuild(job));
  });
}

/** The evidence when {@link noneNeedsUpgrade} is true. */
function withoutUpgrade(
  masters: readonly (MasterConfiguration | HostUnknown)[],
  configurationPackage: string,
): string {
  const running = masters.filter(
    (master) => master.kind === 'known' && master.package === configurationPackage,
  );
  const others = masters.filter((master) => !running.includes(master));
  const names = (some: typeof masters): string => some.map(({ address }) => address).join(', ');
  return compact([
    running.length > 0 &&
      `${configurationPackage} runs on ${names(running)}, so no upgrade script is needed there`,
    others.length > 0 && `no active configuration was read on ${names(others)}`,
  ]).join('; ');
}

interface RestoreOptions extends Omit<GenerateOptions, 'expected'> {
  /** The text of config.yaml for the package. */
  readonly text: string;
  readonly masters: readonly (MasterConfiguration | HostUnknown)[];
}

/**
 * Finds the served upgrade script of the package, and restores its `dcos_install.sh`. The generator deletes
 * no script. Null: a host needs a script that is not served, so the generator must run.
 */
async function restoreConfiguration(
  job: ConfigurationJob,
  configurationPackage: string,
  { text, sha, masters, evidence }: RestoreOptions,
): Promise<Outcome | null> {
  const { bootstrap, dcos } = job.cluster;
  const answer = await runOnBootstrap(job, restoreScript(bootstrap, configurationPackage, dcos.version));
  if (answer.kind === 'unknown')
    return answer.ran
      ? failed(answer.reason, 'correct what the message names', evidence)
      : unknown(answer.reason, evidence);
  const config = readConfig(text, job.file);
  const installUrl = `${config.ok ? String(config.value.content['bootstrap_url']) : ''}/dcos_install.sh`;
  const upgradeUrl = servedUrl(installUrl, answer.values.get('path') ?? '');
  if (upgradeUrl === '' && !noneNeedsUpgrade(job, masters, configurationPackage)) return null;
  if (isRebuild(job) && answer.values.get('install') !== 'yes') return null;
  const { package: before = '', upgradeUrl: urlBefore = '' } = job.context.outputs.configuration ?? {};
  const previous = isRebuild(job)
    ? { package: configurationPackage, upgradeUrl }
    : { package: before, upgradeUrl: urlBefore };
  const copy = answer.values.get('restored');
  return writeState(job, sha, { package: configurationPackage, upgradeUrl, installUrl, previous }, [
    ...evidence,
    upgradeUrl === ''
      ? `${withoutUpgrade(masters, configurationPackage)}. The generator does not run`
      : `the upgrade script ${upgradeUrl} for ${configurationPackage} is still served. The generator does not run`,
    ...(copy === undefined ? [] : [`the former dcos_install.sh is restored from ${copy}`]),
  ]);
}
