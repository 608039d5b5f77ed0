import {
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
  sortedEnsemble,
} from '../../../model/ensemble.js';
import type { Transport } from '../../../remote/transport.js';
import type { TaskOutputs } from '../../../engine/contract/task-data.js';
import type { FormerAction } from '../../../engine/contract/former-action.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import {
  fenceScript,
  installScript,
  restartScript,
  startMasterScript,
  stopScript,
  upgradeScript,
} from '../masters/action-script.js';
import type { HostReach } from '../../hosts/ask-host.js';
import type { DcosHosts } from '../cluster-file.js';
import { readGenconfFiles } from '../configuration/genconf-files.js';
import { authorityKeyPath } from '../enterprise-places.js';
import { electingMembers } from './electing-members.js';
import { proveFence } from './fence.js';
import { clusterVersion } from '../versions.js';
import { activeUnits, forgetDetached, runDetached } from '../../../remote/detached.js';
import { pause } from '../../../remote/pause.js';
import { actionReport } from '../../hosts/shell-report.js';
import { explainFailure } from './explain-failure.js';
import { failed } from '../../outcome.js';

/** Two rounds of `systemctl stop`, and the checks after them. */
const stopMs = 7 * 60_000;
/** 10 min for Exhibitor and ZooKeeper, and 3 min for the steps before. */
const startMs = 13 * 60_000;
/** Limit of a script that runs `dcos_node_upgrade.sh`. */
export const upgradeMs: number = 35 * 60_000;
const installMs = 45 * 60_000;

/** Runs a script on the host, and for `fence` and `install` also checks from other masters. Never throws. */
export async function performOnMaster(
  hosts: DcosHosts,
  action: FormerAction,
  context: ActionContext,
): Promise<Outcome> {
  const { cluster, transport } = hosts;
  const { address, kind } = action;
  const run = (script: string, timeoutMs: number): Promise<Outcome> =>
    runHostAction(transport, { address, kind, script, timeoutMs }, context);
  const aside = 'emptyReplicas' in action ? `succession-${context.id}` : null;
  switch (action.kind) {
    case 'stop':
      return run(stopScript, stopMs);
    case 'fence': {
      const done = await run(fenceScript, stopMs);
      if (done.kind !== 'done') return done;
      // The cluster file can lack new masters, and the newest configuration can lack old ones.
      const known = new Set([...cluster.masters, ...(context.outputs.configuration?.masters ?? [])]);
      const others = [...known].filter((other) => other !== address);
      return proveFence({ transport, address, others, signal: context.signal }, done.evidence);
    }
    case 'start':
      return run(startMasterScript({ aside }), startMs);
    case 'update': {
      const list = describeEnsemble(action.ensemble);
      const newest = configurationFor(context.outputs, action.ensemble);
      // The master has every older configuration already.
      if (newest === null) return run(restartScript({ list, aside }), startMs);
      const { version, skipsChecks } = clusterVersion(cluster);
      const { upgradeUrl: url, package: name } = newest;
      return run(upgradeScript({ url, package: name, version, list, skipsChecks, aside }), upgradeMs);
    }
    case 'install':
      return install(hosts, action, context);
    case 'seed':
    case 'join':
    case 'add':
    case 'remove':
      return failed(`DC/OS has a static server list, so '${kind}' is impossible`, 'make a new plan');
  }
}

async function install(
  hosts: DcosHosts,
  { address, ensemble, stamp, leftovers }: FormerAction & { readonly kind: 'install' },
  context: ActionContext,
): Promise<Outcome> {
  const { cluster, transport } = hosts;
  const { bootstrap } = cluster;
  const { signal, outputs } = context;
  const newest = configurationFor(outputs, ensemble);
  const list = describeEnsemble(ensemble);
  if (newest === null || idOf(ensemble, address) === undefined)
    return failed(
      `no configuration was generated for ${list}; the newest is for ${outputs.configuration?.masters.join(', ') ?? 'no masters'}`,
      `check that genconf/config.yaml on ${bootstrap.address} lists these masters`,
    );
  const genconf = await readGenconfFiles({ ...hosts, signal });
  if (genconf.kind === 'unknown') {
    const remedy = `check that commands reach ${bootstrap.address}, and its genconf/`;
    return { kind: 'unknown', reason: genconf.reason, evidence: [], remedy };
  }
  const detect = genconf.scripts.get('detect_ip') ?? '';
  if (detect.trim() === '')
    return failed(`there is no ip-detect on ${bootstrap.address}`, 'restore the file in genconf/');
  const electing = await electingMembers({ transport, signal }, ensemble, address);
  if (electing.kind === 'failed') return failed(electing.reason, electing.remedy);
  const script = installScript({
    url: newest.installUrl,
    address,
    list,
    stamp,
    // DC/OS has no observers, whose data would be kept.
    leftovers: leftovers === 'keep' ? 'refuse' : leftovers,
    reachable: electing.members,
    authorityKey: (outputs.authorityKey ?? null) === null ? null : authorityKeyPath,
  });
  const hostAction = { address, kind: 'install', script, stdin: detect, timeoutMs: installMs };
  const outcome = await runHostAction(transport, hostAction, context);
  return { ...outcome, evidence: [...electing.evidence, ...outcome.evidence] };
}

/** The newest configuration, if it was generated for this ensemble; else null. */
function configurationFor(
  { configuration }: TaskOutputs,
  ensemble: Ensemble,
): NonNullable<TaskOutputs['configuration']> | null {
  if (configuration === undefined) return null;
  return sameEnsemble(sortedEnsemble(configuration.masters), ensemble) ? configuration : null;
}

/** A script and its host. `kind` ends the name of the unit: `succession-<run>-<step>-<kind>`. */
export interface HostAction {
  readonly address: string;
  readonly kind: string;
  readonly script: string;
  readonly stdin?: string;
  readonly timeoutMs: number;
}

const pollMs = 3000;

/** Waits until earlier actions on the host have ended, then runs this one. Never throws. */
export async function runHostAction(
  transport: Transport,
  { address, kind, ...action }: HostAction,
  { id, signal, say }: ActionContext,
): Promise<Outcome> {
  const unit = `succession-${id}-${kind}`;
  const waited = await awaitOthers({ transport, signal }, address, unit, action.timeoutMs);
  if (waited.kind !== 'done') return waited;
  const result = await runDetached(transport, address, {
    ...action,
    unit,
    signal,
    say: (line) => say?.(`${address}: ${actionReport({ stdout: line, stderr: '' }).evidence[0] ?? line}`),
  });
  const report = actionReport(result.kind === 'unknown' ? { stdout: '', stderr: '' } : result);
  const evidence = [...waited.evidence, ...report.evidence];
  if (result.kind !== 'exited')
    return { kind: 'unknown', reason: result.reason, evidence, remedy: `check ${address}` };
  if (result.status === 0) {
    // The files of a failed action stay on the host: they help to find the cause.
    await forgetDetached(transport, address, unit, signal);
    return { kind: 'done', evidence };
  }
  return { kind: 'failed', evidence, ...explainFailure(address, report.code, report.detail) };
}

/** The action of an earlier process can still run. Its effect must be complete before the next action looks at the host. */
async function awaitOthers(
  { transport, signal }: HostReach,
  address: string,
  unit: string,
  limitMs: number,
): Promise<Outcome> {
  const until = performance.now() + limitMs;
  const seen = new Set<string>();
  for (;;) {
    const active = await activeUnits(transport, address, signal);
    if (active.kind === 'unknown')
      return { ...active, evidence: [], remedy: `check that commands reach ${address}` };
    const others = active.units.filter((other) => other !== unit);
    if (others.length === 0)
      return { kind: 'done', evidence: [...seen].map((other) => `waited for ${other} to end`) };
    others.forEach((other) => seen.add(other));
    if (signal.aborted || performance.now() > until) {
      const reason = `an earlier action still runs on ${address}: ${others.join(', ')}`;
      return {
        kind: 'unknown',
        reason,
        evidence: [],
        remedy: `read journalctl -u ${others[0]} on ${address}`,
      };
    }
    await pause(pollMs, signal);
  }
}
