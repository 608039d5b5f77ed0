// The documents of a master, with the fields that tests and `succession` read (src/master/http.cpp in Mesos).

import type { DcosVersion } from '../../../../src/platforms/dcos/versions.js';
import type { Host } from '../host/host.js';
import { agentCounts, type AgentInfo, type AgentRecord, type Agents } from './agents.js';
import type { Leader } from './masters.js';

/** The Mesos version of each DC/OS version. */
export function mesosVersion({ version }: DcosVersion): string {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if (major === 2) return minor === 0 ? '1.9.1' : '1.10.1';
  const versions: Readonly<Record<number, string>> = {
    9: '1.2.3',
    10: '1.4.2',
    11: '1.5.1',
    12: '1.7.3',
    13: '1.8.2',
  };
  return versions[minor] ?? '1.2.3';
}

function minorOf(version: DcosVersion): number {
  return Number(mesosVersion(version).split('.')[1]);
}

/** `/slaves`. Empty until the registry is read. Before 1.4, Mesos ignores `slave_id`. */
export function slavesDocument(
  version: DcosVersion,
  agents: Agents | null,
  slaveId: string | null = null,
): Readonly<Record<'slaves' | 'recovered_slaves', readonly object[]>> {
  const isAsked = ({ id }: AgentInfo): boolean => slaveId === null || minorOf(version) < 4 || id === slaveId;
  return {
    slaves: [...(agents?.registered.values() ?? [])].filter(isAsked).map((agent) => slaveOf(version, agent)),
    recovered_slaves: [...(agents?.recovered.values() ?? [])].filter(isAsked).map(infoOf),
  };
}

function infoOf({ id, address, role }: AgentInfo): object {
  return {
    id,
    hostname: address,
    port: 5051,
    attributes: role === 'slave_public' ? { public_ip: 'true' } : {},
  };
}

function slaveOf(version: DcosVersion, agent: AgentRecord): object {
  return {
    ...infoOf(agent),
    pid: `slave(1)@${agent.address}:5051`,
    registered_time: agent.registeredAt,
    ...(agent.reregisteredAt === null ? {} : { reregistered_time: agent.reregisteredAt }),
    active: agent.isActive,
    version: mesosVersion(version),
  };
}

/** What a leader knows. Times in seconds since 1970. */
export interface MasterState {
  readonly host: Host;
  readonly address: string;
  readonly id: string;
  readonly quorum: number;
  readonly leader: Leader | null;
  readonly agents: Agents | null;
  readonly startedAt: number;
  readonly electedAt: number;
  readonly marathon: 'never-registered' | 'active' | 'disconnected';
}

/** A new leader learns of a framework from the agents that run its tasks. */
function frameworksOf({ marathon, agents }: MasterState): readonly object[] {
  const recovered = marathon === 'never-registered';
  if (recovered && agentCounts(agents).tasks === 0) return [];
  const active = marathon === 'active';
  return [{ id: 'marathon', name: 'marathon', active, connected: active, recovered }];
}

/** `/state-summary` has no time of the election, and no recovered agents. */
export function summaryDocument(master: MasterState): object {
  const { slaves } = slavesDocument(master.host.version, master.agents);
  return { hostname: master.address, cluster: 'lab', slaves, frameworks: frameworksOf(master) };
}

/** The answer to `GET_MASTER`. It has the times since Mesos 1.5. */
export function masterDocument({ host, id, address, startedAt, electedAt }: MasterState): object {
  const info = { id, pid: `master@${address}:5050`, hostname: address, port: 5050 };
  const times = minorOf(host.version) < 5 ? {} : { start_time: startedAt, elected_time: electedAt };
  return { type: 'GET_MASTER', get_master: { master_info: info, ...times } };
}

/** `/state` of a leader. */
export function stateDocument(master: MasterState): object {
  const { host, address, id, quorum, leader, agents } = master;
  const counts = agentCounts(agents);
  return {
    version: mesosVersion(host.version),
    id,
    pid: `master@${address}:5050`,
    hostname: address,
    leader: leader === null ? null : `master@${leader.address}:${leader.port}`,
    cluster: 'lab',
    start_time: master.startedAt,
    elected_time: master.electedAt,
    activated_slaves: counts.activeAgents,
    deactivated_slaves: counts.inactiveAgents,
    unreachable_slaves: counts.unreachableAgents,
    flags: {
      quorum: String(quorum),
      work_dir: '/var/lib/dcos/mesos/master',
      log_auto_initialize: 'true',
      zk: 'zk://zk-1.zk:2181,zk-2.zk:2181,zk-3.zk:2181,zk-4.zk:2181,zk-5.zk:2181/mesos',
    },
    ...slavesDocument(host.version, agents),
    frameworks: frameworksOf(master),
    completed_frameworks: [],
  };
}
