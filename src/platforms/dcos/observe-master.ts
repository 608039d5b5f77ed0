import * as z from 'zod';
import { type Address, describeEnsemble, type Ensemble, idOf, sameEnsemble } from '../../model/ensemble.js';
import { parseServersSpec } from '../../clients/exhibitor.js';
import { serverIdIn } from '../../clients/zookeeper/server-lines.js';
import type { HostObservation, HostUnknown } from '../../engine/contract/observation.js';
import { type HostReach, printed, readServer } from '../hosts/ask-host.js';
import { namedList } from '../zookeeper/server-list/named-list.js';
import { readServerList } from '../zookeeper/server-list/server-list.js';
import { masterLibrary } from './shell-libraries.js';
import { shellFile, shellScript } from '../../remote/shell-file.js';
import { compact } from '../compact.js';

const observe = shellFile(new URL('./shell/master/observe.sh', import.meta.url));
const observeScript = shellScript(masterLibrary, observe({}));

/** The script's answer. An empty value: there is no such file or process. */
const answerSchema = z.object({
  /** systemd's ActiveState of dcos-exhibitor. */
  exhibitor: printed.text.pipe(
    z.enum(['active', 'inactive', 'activating', 'deactivating', 'failed', 'reloading']),
  ),
  /** ZooKeeper's process, as in `HostObservation`. */
  process: printed.text,
  enabled: printed.flag,
  myid: printed.text,
  /** The text of `zoo.cfg`. */
  zooCfg: printed.text,
  /** The list of the active configuration package. The next Exhibitor loads it. */
  onDisk: printed.text,
  /** The list that the running Exhibitor loaded. */
  loaded: printed.text,
  stamp: printed.text,
  data: printed.flag,
  dcos: printed.flag,
  /** `/opt/mesosphere/install_progress`: a package activation runs, or was interrupted. */
  progress: printed.text,
  /** Units of this tool that run on the host. */
  units: printed.text,
});

export type MasterAnswer = z.infer<typeof answerSchema>;

/** Observes Exhibitor, ZooKeeper and the configuration of a master. Read-only; never throws. */
export async function observeMaster(
  hosts: HostReach,
  address: Address,
): Promise<HostObservation | HostUnknown> {
  const place = { address, dial: address };
  const answer = await readServer(hosts, place, observeScript, answerSchema);
  return answer.kind === 'unknown' ? answer : masterObservation(address, answer);
}

/**
 * Interprets the answer. Pure.
 *
 * Exhibitor restarts ZooKeeper by itself, so a master counts as running while Exhibitor runs. The master's
 * server list is the one in zoo.cfg, with which ZooKeeper last started. If the configuration on disk has
 * another list, `dcos_node_upgrade.sh` has run, but ZooKeeper has not restarted yet:
 * - If Exhibitor has loaded the new list, it will restart ZooKeeper at its next check. The host is `busy`.
 * - If Exhibitor still has the former list, nothing happens by itself. The master is behind its
 *   configuration.
 * - If the master is down, its next start uses the list on disk, so that list counts.
 */
export function masterObservation(address: Address, answer: MasterAnswer): HostObservation | HostUnknown {
  const busy = (reason: string): HostUnknown => ({ kind: 'unknown', address, obstacle: 'busy', reason });
  const { exhibitor, process, progress, stamp, units } = answer;
  if (units.trim() !== '')
    return busy(`an earlier action still runs: ${units.trim()}${progress && ', which activates packages'}`);
  const running = !['inactive', 'failed'].includes(exhibitor) || process !== '';
  const [written, onDisk, loaded] = [
    writtenList(answer.zooCfg),
    parseServersSpec(answer.onDisk),
    parseServersSpec(answer.loaded),
  ];
  const next = (running ? loaded : null) ?? onDisk;
  const halfWay = written !== null && onDisk !== null && !sameEnsemble(written, onDisk);
  if (running && halfWay && (loaded === null || !sameEnsemble(loaded, written)))
    return busy(
      `Exhibitor will restart ZooKeeper with the server list ${describeEnsemble(onDisk)}; it last ran with ${describeEnsemble(written)}`,
    );
  const ensemble = running ? (written ?? next) : (next ?? written);
  const isWritten = ensemble !== null && written !== null && sameEnsemble(ensemble, written);
  const myid = serverIdIn(answer.myid);
  return {
    kind: 'observed',
    address,
    running,
    process: process === '' ? null : process,
    ...(running && halfWay ? { isBehind: true } : {}),
    enabled: answer.enabled,
    start: 'unsupported',
    // Exhibitor writes `myid` before each start.
    serverId: isWritten || ensemble === null ? myid : (idOf(ensemble, address) ?? null),
    ensemble,
    stamp: stamp === '' ? null : stamp,
    // A DC/OS that this tool did not install makes the host unclean too.
    hasData: answer.data || (stamp === '' && answer.dcos),
    remarks: compact([
      !running &&
        !answer.data &&
        stamp === '' &&
        answer.dcos &&
        'has files of an earlier DC/OS in /opt/mesosphere or /etc/mesosphere',
      progress !== '' && `a package activation was interrupted: ${progress}`,
      halfWay &&
        `its configuration has the server list ${describeEnsemble(onDisk)}; ZooKeeper last started with ${describeEnsemble(written)}`,
    ]),
  };
}

/** The list that Exhibitor wrote. DC/OS has ZooKeeper 3.4. */
function writtenList(zooCfg: string): Ensemble | null {
  const list = readServerList(zooCfg, { syntax: '3.4', file: 'static' });
  const servers = namedList(list, null, ([first]) => first?.host ?? '');
  return servers.kind === 'list' && servers.ensemble.length > 0 ? servers.ensemble : null;
}
