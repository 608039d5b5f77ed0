// Differences between the versions of DC/OS. The lab's hosts load this file too, so it imports no package.

interface VersionFacts {
  /** Version of ZooKeeper (`packages/exhibitor/buildinfo.json`). */
  readonly zookeeper: string;
  /**
   * When the services of a master can start (`packages/bootstrap`; pull requests 7441, 7437 and 7432 of
   * dcos/dcos). `all`: every server of the master's list serves, and one leads. `majority`: a majority
   * serves, and one leads. `own`: the master's own ZooKeeper serves.
   */
  readonly bootstrapGate: 'all' | 'majority' | 'own';
  /** Program that runs the node checks. */
  readonly checkTool: '3dt' | 'dcos-diagnostics' | 'dcos-check-runner';
  /** Effect of a positional argument on `dcos_node_upgrade.sh`: from 1.13.0 on its loop never ends. */
  readonly upgradeArgument: 'ignored' | 'hangs';
  /**
   * What `dcos_node_upgrade.sh` checks at its end: Exhibitor's answer, the node checks, or nothing that can
   * fail.
   */
  readonly upgradeChecks: 'exhibitor' | 'real' | 'void';
  /** Whether `dcos_node_upgrade.sh` has the option `--skip-checks`. */
  readonly skipsChecks: boolean;
  /**
   * What Exhibitor does on a host outside its server list (`packages/exhibitor/extra/start_exhibitor.py`).
   */
  readonly unlistedHost: 'standalone' | 'refuses';
  /** File or variable in `/etc/mesosphere/setup-flags` that names the packages. */
  readonly packageList: 'cluster-packages.json' | 'cluster-package-list';
  /** Whether the metric `registrar/log/ensemble_size` exists (Mesos 1.4). */
  readonly ensembleSize: boolean;
  /** Metric for the recovery of the overlay's log. */
  readonly overlayRecovered: 'overlay/log/recovered' | 'overlay/master/log/recovered';
  /** Variants that keep their IAM in CockroachDB. */
  readonly cockroach: 'none' | 'enterprise' | 'both';
  readonly etcd: boolean;
  /**
   * Whether the open variant has `dcos-oauth`. All masters share its secret. Later versions keep the file,
   * but do not use it.
   */
  readonly oauth: boolean;
  /**
   * Whether the enterprise variant accepts a certificate authority of the operator (`ca_certificate_path`).
   */
  readonly customAuthority: boolean;
  /** Whether Exhibitor of the enterprise variant can require a client certificate (`start_exhibitor.py`). */
  readonly exhibitorTls: boolean;
  /**
   * Whether the bootstrap node signs these certificates (`exhibitor_tls_enabled`). Before, operators copy
   * them to the masters.
   */
  readonly bootstrapCa: boolean;
  /** Whether `dcos-zk backup` exists. */
  readonly zookeeperBackup: boolean;
  /** Whether the generator's container publishes port 9000. */
  readonly publishesPort: boolean;
}

/** A version of DC/OS, as installed: `1.9.10`. */
export type DcosVersion = VersionFacts & { readonly version: string };
export type BootstrapGate = VersionFacts['bootstrapGate'];
export type CheckTool = VersionFacts['checkTool'];

const first: VersionFacts = {
  zookeeper: '3.4.8',
  bootstrapGate: 'all',
  checkTool: '3dt',
  upgradeArgument: 'ignored',
  upgradeChecks: 'exhibitor',
  skipsChecks: false,
  unlistedHost: 'standalone',
  packageList: 'cluster-packages.json',
  ensembleSize: false,
  overlayRecovered: 'overlay/log/recovered',
  cockroach: 'none',
  etcd: false,
  oauth: true,
  customAuthority: false,
  exhibitorTls: false,
  bootstrapCa: false,
  zookeeperBackup: false,
  publishesPort: true,
};

/** Each row changes what the rows before it say. */
const changes: readonly (readonly [since: string, changed: Partial<VersionFacts>])[] = [
  ['1.10.0', { zookeeper: '3.4.10', checkTool: 'dcos-diagnostics', packageList: 'cluster-package-list' }],
  ['1.10.0', { upgradeChecks: 'real', skipsChecks: true, ensembleSize: true }],
  ['1.10.0', { cockroach: 'enterprise', customAuthority: true }],
  ['1.10.9', { unlistedHost: 'refuses' }],
  ['1.11.0', { unlistedHost: 'standalone', exhibitorTls: true }],
  ['1.11.5', { unlistedHost: 'refuses' }],
  ['1.11.6', { zookeeper: '3.4.13' }],
  ['1.11.11', { zookeeper: '3.4.14' }],
  ['1.12.0', { zookeeper: '3.4.13', checkTool: 'dcos-check-runner', upgradeChecks: 'void' }],
  ['1.12.4', { zookeeper: '3.4.14', zookeeperBackup: true }],
  ['1.13.0', { upgradeArgument: 'hangs', cockroach: 'both', oauth: false }],
  ['1.13.10', { bootstrapGate: 'majority' }],
  ['2.0.0', { bootstrapGate: 'all', bootstrapCa: true, publishesPort: false }],
  ['2.0.0', { overlayRecovered: 'overlay/master/log/recovered' }],
  ['2.0.6', { bootstrapGate: 'majority' }],
  ['2.1.0', { bootstrapGate: 'all', etcd: true }],
  ['2.1.1', { bootstrapGate: 'own' }],
];

/** The facts of a version from 1.9.0 to 2.2; undefined for other versions, which are not studied. */
export function dcosVersion(version: string): DcosVersion | undefined {
  const order = orderOf(version);
  if (!(order >= orderOf('1.9.0') && order < orderOf('2.3.0'))) return undefined;
  return changes
    .filter(([since]) => order >= orderOf(since))
    .reduce<DcosVersion>((facts, [, changed]) => ({ ...facts, ...changed }), { version, ...first });
}

/** The facts of a cluster's version. The cluster file accepts only known versions. */
export function clusterVersion({ dcos }: { readonly dcos: { readonly version: string } }): DcosVersion {
  const version = dcosVersion(dcos.version);
  if (version === undefined) throw new Error(`unknown version of DC/OS: ${dcos.version}`);
  return version;
}

/** Later versions have higher numbers; NaN for a text that is no version. */
function orderOf(version: string): number {
  const [, major, minor, patch = 0] = /^(\d+)\.(\d+)(?:\.(\d+))?$/.exec(version) ?? [];
  return Number(major) * 1e6 + Number(minor) * 1e3 + Number(patch);
}
