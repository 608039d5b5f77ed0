// After a stage with `--set`, checks that each restarted server has the new values.

import { serverReach } from '../../../clients/zookeeper/access.js';
import { sendFourLetterWord } from '../../../clients/zookeeper/four-letter.js';
import type { RunTasks, Task } from '../../../engine/contract/task.js';
import type { Address } from '../../../model/ensemble.js';
import type { Settings } from '../../../model/settings/quorum-security.js';
import { formatList } from '../../../model/wording.js';
import type { Stage } from '../../../planner/plan.js';
import { restartFactsOf, rollingWorkOf } from '../../../planner/work/stage-work.js';
import type { Transport } from '../../../remote/transport.js';
import type { Cluster, ClusterHosts } from '../cluster-file/cluster-file.js';
import { settingsOnHost } from '../actions/new-folders.js';
import { clientReach, viewOf } from '../managers/host-view.js';
import { observeHost } from '../../../servers/member/observe-host.js';
import { settingsIn } from '../../../servers/member/zoo-cfg/properties.js';
import { reconfigKey } from '../../../model/change/setting.js';
import { shownSetting } from '../../../model/secrets.js';

/** `idle`: servers that the run does not restart although a stage names them. Read-only. */
export function settingTasks(cluster: Cluster, transport: Transport, idle: readonly Address[]): RunTasks {
  const tasksAfter = (stage: Stage): readonly Task[] => {
    const work = rollingWorkOf(stage);
    if (work?.config.kind !== 'set' || !restartFactsOf(stage).isPlain) return [];
    const { settings } = work.config;
    const servers = work.servers.filter((address) => !idle.includes(address));
    const check: Task['check'] = async ({ signal }) => {
      const found = await Promise.all(
        servers.map((address) =>
          compareServer(
            { cluster, transport, signal },
            address,
            settingsOnHost(viewOf(cluster, address), settings),
          ),
        ),
      );
      const seen = found.flatMap(({ differences }) => differences);
      if (seen.length === 0) return { kind: 'done', evidence: found.map(({ evidence }) => evidence) };
      const failure = {
        code: 'checks',
        ignoredAs: 'settings',
        responsible: 'operator',
        message: `a new setting is not in effect: ${seen[0]}`,
        seen,
        expected: formatList(Object.entries(settings).map(([key, value]) => shownSetting(key, value))),
        next: [
          'find what writes zoo.cfg, such as a configuration management or a start script, and make the change there too',
          'then roll back and apply again',
        ],
      } as const;
      return { kind: 'refused', failure };
    };
    return [
      {
        id: `${stage.number}.settings`,
        kind: 'checks',
        narrowName: 'settings',
        sentence: 'check that the servers have the new settings',
        estimateMs: 500,
        check,
        perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
      },
    ];
  };
  return { beforeRun: () => [], beforeStage: () => [], afterStage: tasksAfter, afterRun: () => [] };
}

/** Compares `zoo.cfg`, and the answer to `conf`, which has the times and a few limits. */
async function compareServer(
  hosts: ClusterHosts,
  address: Address,
  settings: Settings,
): Promise<{ readonly differences: readonly string[]; readonly evidence: string }> {
  const { address: dial, port, access } = serverReach(clientReach(hosts.cluster), address);
  const [host, conf] = await Promise.all([
    observeHost(hosts, address),
    sendFourLetterWord(dial, port, 'conf', { timeoutMs: 3000, signal: hosts.signal, access }),
  ]);
  const reported = settingsIn(conf.kind === 'answered' ? conf.text : '');
  const lines = Object.entries(settings);
  // For -1, a server reports its default.
  const comparable = lines.filter(([key, value]) => reported.has(key) && Number(value) >= 0);
  const differences = lines.flatMap(([key, value]) => {
    if (comparable.some(([one]) => one === key) && Number(reported.get(key)) !== Number(value))
      return [`${address} reports ${key}=${reported.get(key)}`];
    if (host.kind === 'unknown' || host.settings.get(key) === value) return [];
    return [`zoo.cfg on ${address} no longer has ${shownSetting(key, value)}`];
  });
  // key-tasks.ts checks the effect of `reconfigEnabled`.
  const unreported = lines.filter(([key]) => !reported.has(key) && key !== reconfigKey).map(([key]) => key);
  const parts = [
    host.kind === 'unknown' ? `zoo.cfg was not read (${host.reason})` : 'zoo.cfg has the new lines',
    ...comparable.map(([key]) => `the server reports ${key}=${reported.get(key)}`),
    ...(unreported.length === 0 ? [] : [`the server does not report ${formatList(unreported)}`]),
  ];
  return { differences, evidence: `${address}: ${parts.join('; ')}` };
}
