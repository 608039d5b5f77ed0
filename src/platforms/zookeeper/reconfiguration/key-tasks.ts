// The tasks around a stage that turns dynamic reconfiguration on, and around its rollback.
//
// The first leader with the key gives the server list a version. A server without the key may not adopt that list, and begins its
// election again for ever (`FastLeaderElection`, `QuorumPeer.processReconfig`). So all files get the key before the first restart.

import { stampOf } from '../../../engine/contract/action.js';
import { offer } from '../../../engine/contract/next-command.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { RunTasks, Task } from '../../../engine/contract/task.js';
import { reconfigKey } from '../../../model/change/setting.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import type { Stage } from '../../../planner/plan.js';
import { beginsReconfiguration, rollingWorkOf } from '../../../planner/work/stage-work.js';
import { shellFile } from '../../../remote/shell-file.js';
import type { Transport } from '../../../remote/transport.js';
import { readMemberFiles } from '../actions/prepare-files.js';
import { savedFileName } from '../actions/restart.js';
import { runScript } from '../actions/run-script.js';
import type { Cluster, ClusterHosts } from '../cluster-file/cluster-file.js';
import { withSettings } from '../server-list/edit-settings.js';
import { versionInName, writesItsList } from '../../../servers/member/zoo-cfg/server-files.js';
import type { MemberFiles } from '../server-list/with-list.js';

const writeKeyFile = shellFile(new URL('./shell/write-key.sh', import.meta.url), ['save_as']);

type HostsFor = (signal: AbortSignal) => ClusterHosts;

/** `idle`: observers that do not serve. They get the key if their hosts answer. */
export function reconfigurationTasks(
  cluster: Cluster,
  transport: Transport,
  idle: readonly Address[],
): RunTasks {
  const hostsFor: HostsFor = (signal) => ({ cluster, transport, signal });
  return {
    beforeRun: () => [],
    beforeStage: (stage) => (beginsReconfiguration(stage) ? [writeKeyTask(hostsFor, stage, idle)] : []),
    afterStage: (stage) => {
      if (beginsReconfiguration(stage)) return [versionedTask(hostsFor, stage)];
      const config = rollingWorkOf(stage)?.config;
      return config?.kind === 'restore' && config.endsReconfiguration
        ? [sameVersionTask(hostsFor, stage)]
        : [];
    },
    afterRun: () => [],
  };
}

function writeKeyTask(hostsFor: HostsFor, stage: Stage, idle: readonly Address[]): Task {
  const servers = rollingWorkOf(stage)?.servers ?? [];
  const read = async (hosts: ClusterHosts) => {
    const found = await readMemberFiles(hosts, servers);
    const unread = servers.filter((address) => !found.some(({ host }) => host.address === address));
    const lacking = found.filter(({ files }) => !writesItsList(hosts.cluster, files));
    return { unread, lacking, missing: unread.filter((address) => !idle.includes(address)) };
  };
  return {
    id: `${stage.number}.write-key`,
    kind: 'write-key',
    sentence: `write ${reconfigKey}=true into the zoo.cfg of all servers, without a restart`,
    check: async ({ signal }) => {
      const { unread, lacking, missing } = await read(hostsFor(signal));
      if (lacking.length + missing.length > 0) return { kind: 'to-do', evidence: [] };
      const left = unread.map(
        (address) => `${address} does not answer: write the key there before its server starts`,
      );
      return {
        kind: 'done',
        evidence: [`${formatList(servers.filter((one) => !unread.includes(one)))} have the key`, ...left],
      };
    },
    perform: async ({ run, signal }) => {
      const hosts = hostsFor(signal);
      const { lacking, missing } = await read(hosts);
      if (missing.length > 0)
        return failed(
          `zoo.cfg on ${formatList(missing)} can't be read`,
          `check that commands reach ${formatList(missing)}`,
        );
      const outcomes = await Promise.all(
        lacking.map((member) => writeKey(hosts, member, stampOf(run, stage.number))),
      );
      return outcomes.find(({ kind }) => kind !== 'done') ?? { kind: 'done', evidence: [] };
    },
  };
}

function writeKey(hosts: ClusterHosts, { host, files }: MemberFiles, stamp: string): Promise<Outcome> {
  const zooCfg = { ...files.zooCfg, text: withSettings(files.zooCfg.text, { [reconfigKey]: 'true' }) };
  const newFiles = { files: { ...files, zooCfg }, id: files.serverId ?? 0, stamp };
  return runScript({ hosts, host }, writeKeyFile({ save_as: savedFileName(stamp) }), { newFiles });
}

function versionedTask(hostsFor: HostsFor, { number, ensemble }: Stage): Task {
  return {
    id: `${number}.reconfiguration`,
    kind: 'write-key',
    sentence: 'check that the members manage their server list',
    check: async ({ signal }) => {
      const members = await readMemberFiles(hostsFor(signal), addressesIn(ensemble));
      const versioned = members.filter(({ files }) => versionInName(files) !== null);
      const lacking = addressesIn(ensemble).filter(
        (address) => !versioned.some(({ host }) => host.address === address),
      );
      if (lacking.length === 0)
        return { kind: 'done', evidence: ['each member has written the list into its dynamicConfigFile'] };
      const failure = {
        code: 'write-key',
        responsible: 'operator',
        message: `${formatList(lacking)} did not show a server list with a version`,
        seen: [],
        expected: 'a dynamicConfigFile that the server has written',
        next: [
          'check that the host answers, that the server can write the folder of zoo.cfg, and that nothing else writes that file',
        ],
      } as const;
      return { kind: 'refused', failure };
    },
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
}

/** A member with the key can win an election in the middle of a rollback. The members before it then lack the list's version. */
function sameVersionTask(hostsFor: HostsFor, { number, ensemble }: Stage): Task {
  return {
    id: `${number}.write-key`,
    kind: 'write-key',
    sentence: 'check that all members have one version of the server list',
    check: async ({ run, signal }) => {
      const members = await readMemberFiles(hostsFor(signal), addressesIn(ensemble));
      const seen = members.map(
        ({ host, files }) => `${host.address}: ${versionInName(files) ?? 'no version'}`,
      );
      if (new Set(members.map(({ files }) => versionInName(files))).size <= 1)
        return { kind: 'done', evidence: seen };
      const failure = {
        code: 'write-key',
        responsible: 'operator',
        message:
          'a member with the key has led during the rollback, and the members without its list will fail at the next election',
        seen,
        expected: 'the same version on all members',
        next: [
          `end this run, and turn reconfiguration on after all: succession apply --restart --set ${reconfigKey}=true`,
        ],
        commands: [offer({ kind: 'abandon', run }, 'end this run')],
      } as const;
      return { kind: 'refused', failure };
    },
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
}
