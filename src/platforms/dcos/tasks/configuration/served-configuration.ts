import type { TaskReading } from '../../../../engine/contract/task.js';
import { type Address, addressesIn, describeEnsemble, type Ensemble } from '../../../../model/ensemble.js';
import { masterListIn } from '../agents/agent-host.js';
import { yamlIn } from '../../../../cluster-file/yaml-text.js';
import { listInWords, sameAddresses } from './config-yaml.js';
import { type ConfigurationJob, type GeneratedConfiguration, refused } from './configuration-job.js';
import { versionIn } from './generator.js';
import {
  comparedIn,
  differencesFrom,
  type MasterConfiguration,
  restoreGenconf,
} from './master-configuration.js';
import { compact } from '../../../../model/compact.js';
import type { HostUnknown } from '../../../../engine/contract/observation.js';
import { valueAt } from '../../../../cluster-file/plain-hosts.js';
import { masterListKey, textListIn } from './master-list.js';

/**
 * Whether the bootstrap node serves the configuration of the stage, and every master can download it. The
 * result is `to-do` if another run of the generator would correct what is wrong, and otherwise `refused`.
 *
 * @param isOnlyUpgraded true in a rollback and for a planned change of settings. No host is installed from
 * the package then, and its settings may differ from those that the masters run.
 * @param served the values that read-served.sh has printed.
 */
export function judgeServed(
  { target, cluster }: ConfigurationJob,
  generated: GeneratedConfiguration,
  isOnlyUpgraded: boolean,
  served: ReadonlyMap<string, string>,
  masters: readonly (MasterConfiguration | HostUnknown)[],
): TaskReading {
  const configurationPackage = generated.package;
  const installs = served.get('install') === 'yes';
  const lost = compact([
    served.get('script') !== 'yes' && 'the upgrade script does not exist any more',
    !installs && !isOnlyUpgraded && `dcos_install.sh does not install ${configurationPackage}`,
    served.get('upgrade') !== 'yes' && `the upgrade script does not install ${configurationPackage}`,
  ]);
  if (lost.length > 0) return { kind: 'to-do', evidence: lost };
  const known = masters.filter((master) => master.kind === 'known');
  const silent = masters.flatMap((master) =>
    master.kind === 'unknown' ? [`${master.address}: ${master.reason}`] : [],
  );
  const { differing, notes } = isOnlyUpgraded
    ? { differing: [], notes: [] }
    : differencesFrom(comparedIn(served), known);
  return (
    judgeContent(configurationPackage, target, cluster.dcos.version, served) ??
    judgeDownload(generated.upgradeUrl, served.get('url') ?? '', known, silent) ??
    judgeActive(configurationPackage, addressesIn(target), known) ??
    (differing.length > 0
      ? refused('genconf differs from what the masters run in more than the master list', {
          seen: differing,
          expected: 'a change of masters changes only their list',
          remedy: restoreGenconf,
        })
      : {
          kind: 'done',
          evidence: compact([
            `${configurationPackage} has the server ids and the master list of the target`,
            ...known.map(
              (master) =>
                `${master.address} can download the upgrade script. It runs ${master.package ?? 'no active configuration'}`,
            ),
            ...silent.map((reason) => `not checked: ${reason}`),
            !installs &&
              'dcos_install.sh installs another package. Run the generator before you install a host with it.',
            ...notes,
          ]),
        })
  );
}

/** The files of a served package that have other masters or another version. */
export function otherPackageContent(
  target: Ensemble,
  version: string,
  served: ReadonlyMap<string, string>,
): readonly string[] {
  const addresses = addressesIn(target);
  const serversSpec = describeEnsemble(target);
  const found = {
    'etc/master_list': masterListIn(served.get('master_list') ?? ''),
    'etc/user.config.yaml': masterListInUserConfig(served.get('user.config.yaml') ?? ''),
  };
  const ids = /^EXHIBITOR_STATICENSEMBLE=(.*)$/m.exec(served.get('exhibitor') ?? '')?.[1]?.trim();
  const generatedVersion = versionIn(served.get('dcos-version.json') ?? '');
  return compact([
    ...Object.entries(found).flatMap(([file, list]) =>
      sameAddresses(list, addresses) ? [] : [`${file}: ${listInWords(list) || 'no list'}`],
    ),
    ids !== serversSpec && `etc/exhibitor: ${ids ?? 'no ensemble'}`,
    !['', version].includes(generatedVersion) && `etc/dcos-version.json: ${generatedVersion}, not ${version}`,
  ]);
}

function judgeContent(
  configurationPackage: string,
  target: Ensemble,
  version: string,
  served: ReadonlyMap<string, string>,
): TaskReading | null {
  const seen = otherPackageContent(target, version, served);
  if (seen.length === 0) return null;
  return refused(`the generated ${configurationPackage} does not have the masters of this stage`, {
    seen,
    expected: `the masters ${listInWords(addressesIn(target))} with the server ids ${describeEnsemble(target)}`,
    remedy:
      'check that bootstrap.directory and bootstrap.generator in the cluster file belong to this cluster',
  });
}

function judgeDownload(
  upgradeUrl: string,
  ownStatus: string,
  masters: readonly MasterConfiguration[],
  silent: readonly string[],
): TaskReading | null {
  const failing = masters.filter(({ urlStatus }) => urlStatus !== null && urlStatus !== '200');
  if (ownStatus === '200' && failing.length === 0 && masters.some(({ urlStatus }) => urlStatus === '200'))
    return null;
  return refused(`the bootstrap node or a master can't download ${upgradeUrl}`, {
    seen: [
      `the bootstrap node: ${statusText(ownStatus)}`,
      ...failing.map(({ address, urlStatus }) => `${address}: ${statusText(urlStatus ?? '')}`),
      ...silent,
    ],
    expected: 'HTTP status 200 on the bootstrap node and on every master',
    remedy:
      'start the web server for genconf/serve, and check bootstrap_url in config.yaml and the firewall between the hosts',
  });
}

function judgeActive(
  configurationPackage: string,
  target: readonly Address[],
  masters: readonly MasterConfiguration[],
): TaskReading | null {
  const edited = masters.filter(
    (master) => master.package === configurationPackage && !sameAddresses(master.masterList, target),
  );
  if (edited.length === 0) return null;
  return refused(`${configurationPackage} is active on masters that have another master list`, {
    seen: edited.map(({ address, masterList }) => `${address}: ${masterList.join(', ') || 'no list'}`),
    expected: 'each package has one master list',
    remedy: 'restore the changed files of this package on these masters',
  });
}

function statusText(status: string): string {
  return ['', '000'].includes(status) ? 'no answer' : `HTTP status ${status}`;
}

/** The generator writes every value as text, so the list is YAML or JSON in a string. */
function masterListInUserConfig(text: string): readonly string[] {
  return textListIn(valueAt(yamlIn(text), [masterListKey])) ?? [];
}
