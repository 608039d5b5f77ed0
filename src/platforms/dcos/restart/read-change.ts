// Reads what the operator has changed in `genconf/` since the masters got their configuration.

import { isDeepStrictEqual } from 'node:util';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { NewConfiguration, Plan } from '../../../planner/plan.js';
import { askHost, type HostReach, textAt } from '../../hosts/ask-host.js';
import { outputFunctions } from '../../hosts/shell-report.js';
import { agentReach, deadAmong, readInventory } from '../agents/inventory.js';
import type { DcosHosts } from '../cluster-file.js';
import { sameAddresses } from '../configuration/config-yaml.js';
import { sha256 } from '../configuration/configuration-job.js';
import { readBootstrapConfig, readDetectScripts } from '../configuration/genconf-files.js';
import {
  readMasterConfiguration,
  userConfigIn,
  userConfigOf,
} from '../configuration/master-configuration.js';
import { editableList, unexpectedList } from '../configuration/master-list.js';
import { mapConcurrent } from '../map-concurrent.js';
import { detectedLater, detectFunction } from '../masters/ip-detect.js';
import { silentFault } from '../preflight/judge-hosts.js';
import { mesosAccess } from '../services/mesos-access.js';
import { changedSettings, changeFindings, obstacles, type GenconfSettings } from './changed-settings.js';

type Hosts = DcosHosts & HostReach;

interface Faults {
  readonly faults: readonly HostFault[];
}

/** The plan with the change that its restarts roll out. Other plans stay as they are. Read-only; never throws. */
export async function withNewConfiguration(hosts: Hosts, plan: Plan): Promise<Plan | Faults> {
  const [stage] = plan.stages;
  if (stage?.restarts === undefined) return plan;
  const newConfiguration = await readChange(hosts, addressesIn(plan.from));
  if ('faults' in newConfiguration) return newConfiguration;
  const { changes } = newConfiguration;
  if (changes.length === 0) return plan;
  if (stage.restarts.length < plan.from.length)
    return fault(
      hosts.cluster.bootstrap.address,
      `genconf/ changes ${changes.map(({ key }) => key).join(', ')}, and all masters must run the same configuration`,
      'name no master after --restart',
    );
  return {
    ...plan,
    stages: [{ ...stage, newConfiguration }],
    findings: [...changeFindings(changes), ...plan.findings],
  };
}

/** Faults if `genconf/` or the masters are not as the operator saw them in the plan. Read-only; never throws. */
export async function unplannedChange(
  hosts: Hosts,
  masters: readonly Address[],
  planned: NewConfiguration,
): Promise<readonly HostFault[]> {
  const found = await readChange(hosts, masters);
  if ('faults' in found) return found.faults;
  if (isDeepStrictEqual(found, planned)) return [];
  const seen =
    found.replaces === planned.replaces
      ? 'genconf/ is not as it was when the plan was made'
      : `the plan replaces ${planned.replaces}, but the masters run ${found.replaces}`;
  const remedy = 'undo that change, or make the plan again. If this run has begun, roll it back first';
  return fault(hosts.cluster.bootstrap.address, seen, remedy).faults;
}

async function readChange(hosts: Hosts, masters: readonly Address[]): Promise<NewConfiguration | Faults> {
  const [wanted, running] = await Promise.all([readWanted(hosts, masters), readRunning(hosts, masters)]);
  if ('faults' in wanted) return wanted;
  if ('faults' in running) return running;
  const changes = changedSettings(running, wanted);
  const host = hosts.cluster.bootstrap.address;
  const remedy = 'restore the former value in genconf/config.yaml';
  const faults = [
    ...obstacles(changes, running.keys).map((seen) => ({ host, seen, remedy })),
    ...(changes.some(({ key }) => key === 'ip-detect')
      ? await otherAddresses(hosts, masters, wanted.scripts.get('detect_ip') ?? '')
      : []),
  ];
  return faults.length > 0 ? { faults } : { replaces: running.package, digest: wanted.digest, changes };
}

async function readWanted(
  hosts: Hosts,
  masters: readonly Address[],
): Promise<(GenconfSettings & { readonly digest: string }) | Faults> {
  const host = hosts.cluster.bootstrap.address;
  const unreadable = 'check the bootstrap node, and genconf/ in its folder';
  const read = await readBootstrapConfig(hosts);
  if (read.kind === 'unknown') return fault(host, read.reason, unreadable);
  const { config } = read;
  const list = editableList(config);
  if (!list.ok)
    return {
      faults: list.faults.map(({ place, message, remedy }) => ({
        host,
        seen: `${place}: ${message}`,
        remedy,
      })),
    };
  if (!sameAddresses(list.value.addresses, masters))
    return fault(
      host,
      `a restart can't change the masters. ${unexpectedList(list.value, masters)[0]?.message ?? ''}`,
      'restore master_list. To change masters, use --replace, --add or --remove: the run then edits the list',
    );
  const found = await readDetectScripts(hosts, config);
  if (found.kind === 'unknown') return fault(host, found.reason, unreadable);
  const { scripts } = found;
  return { keys: userConfigOf(config), scripts, digest: sha256(JSON.stringify([config.text, ...scripts])) };
}

/** The settings of the one package that all masters run. */
async function readRunning(
  hosts: Hosts,
  masters: readonly Address[],
): Promise<(GenconfSettings & { readonly package: string }) | Faults> {
  const readings = await mapConcurrent(masters, (address) => readMasterConfiguration(hosts, address, null));
  const silent = readings.flatMap((one) => (one.kind === 'unknown' ? silentFault(one) : []));
  const known = readings.filter((one) => one.kind === 'known');
  const [first] = known;
  if (first === undefined || silent.length > 0) return { faults: silent };
  if (first.package === null || known.some((one) => one.package !== first.package))
    return {
      faults: known.map((one) => ({
        host: one.address,
        seen: `runs the configuration ${one.package ?? 'none'}; all masters must run the same one`,
        remedy:
          'resume or roll back the run that changed it, or run the same dcos_node_upgrade.sh on every master',
      })),
    };
  // Only root can read this file. Without it, a changed secret would be rolled out unseen.
  const full = await textAt(hosts, first.address, '/opt/mesosphere/etc/user.config.full.yaml');
  const keys = (full.kind === 'text' ? userConfigIn(full.text) : null) ?? first.userConfig;
  return keys === null
    ? fault(first.address, '/opt/mesosphere/etc/user.config.yaml is not readable', 'restore the file')
    : { keys, scripts: first.scripts, package: first.package };
}

/** Hosts on which a new `ip-detect` does not print their address. A master would lose its server id, an agent its tasks. */
async function otherAddresses(
  hosts: Hosts,
  masters: readonly Address[],
  ipDetect: string,
): Promise<readonly HostFault[]> {
  const sources = { ...hosts, access: mesosAccess(hosts), masters };
  const agents = (await readInventory(sources)).agents.map(({ address }) => address);
  const silent: Address[] = [];
  const script = `${outputFunctions}${detectFunction}copy=$(mktemp) || fail 'mktemp failed'
cat >"$copy"
say detected "$(detect_address "$copy")"
rm -f "$copy"
`;
  const faults = await mapConcurrent([...masters, ...agents], async (address) => {
    const isAgent = !masters.includes(address);
    const reach = isAgent ? agentReach(hosts) : hosts;
    const answer = await askHost(reach, address, script, { stdin: ipDetect, timeoutMs: 60_000 });
    if (isAgent && answer.kind === 'unknown' && !answer.ran) silent.push(address);
    if (answer.kind === 'unknown') return silentFault({ ...answer, address });
    const detected = answer.values.get('detected') ?? '';
    if (detected === address) return [];
    const seen =
      detected === detectedLater
        ? "the new genconf/ip-detect can't be tried: it needs a program of DC/OS"
        : `the new genconf/ip-detect prints '${detected}', not the address of the host`;
    return fault(address, seen, 'write a shell script that prints the present address on every host').faults;
  });
  const dead = await deadAmong(sources, silent);
  return faults.flat().filter(({ host }) => !dead.has(host));
}

function fault(host: string, seen: string, remedy: string): Faults {
  return { faults: [{ host, seen, remedy }] };
}
