import type { Platform } from '../../engine/contract/platform.js';
import { settingsFor, withSyncTime } from '../../engine/contract/settings.js';
import { addressesIn } from '../../model/ensemble.js';
import { backupMs } from '../../planner/durations.js';
import type { Plan } from '../../planner/plan.js';
import { resizeIn, keptPodsIn } from '../../planner/work/stage-work.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { readClients } from '../../servers/actions/clients/read-clients.js';
import { sessionTasks } from '../../servers/actions/clients/session-tasks.js';
import { readShortSessions } from '../../servers/actions/clients/short-sessions.js';
import { runBackupTask } from '../../servers/backup/before-run/run-backup.js';
import { clusterObserver } from '../../servers/member/cluster-observer.js';
import { syncTimeMs, tickOf } from '../../servers/host/cluster-spec.js';
import type { LiveCluster, ParseFile } from '../contract/live-cluster.js';
import { recoveryTasks } from '../../servers/recovery/recovery-tasks.js';
import { keepAfterLoss } from '../../servers/storage/retention/keep-before-change.js';
import { actOnPod } from './actions/act-on-pod.js';
import { podLimitMs } from './actions/pod-context.js';
import { restartProcessInPod } from './actions/restart-container.js';
import { parseSetFile, placeOfPod, renderSetFile, type SetCluster } from './cluster-file.js';
import { withEarlierServers } from './discover/earlier-servers.js';
import { findSet } from './discover/find-set.js';
import { examinePods } from './examine/examine-pods.js';
import { withNeededPods } from './examine/kept-pods.js';
import { observePod, withComparableList } from './observe/observe-pod.js';
import { podConditions } from './observe/pod-conditions.js';
import { readPodLog } from './observe/pod-log.js';
import { type SetHosts, setHosts, withFurtherPods } from './observe/set-hosts.js';
import { podDriver } from './recovery/pod-driver.js';
import { surveyPods } from './recovery/survey-pods.js';
import { commandTimeoutOf } from '../../cluster-file/cluster-keys.js';
import { withPodDisks } from './actions/keep-pod-disks.js';
import { podDiskAccess } from './actions/pod-disk-access.js';
import { underOperator } from './under-operator.js';

export const parseKubernetesFile: ParseFile = (text, fileName) => {
  const parsed = parseSetFile(text, fileName);
  if (!parsed.ok) return parsed;
  const file = parsed.value;
  const { found } = file;
  return {
    ok: true,
    value: {
      members: found?.pods.map(({ address }) => address) ?? [],
      placeOf: (address) => placeOfPod(file.kubernetes, address),
      // The StatefulSet has the members, and the file has nothing to update.
      hasMembers: () => false,
      updateMembers: () => Promise.resolve({ ok: true, value: text }),
      updateVersion: null,
      commandTimeoutMs: commandTimeoutOf(file),
      open: async (signal, _, earlier) => {
        if (found !== undefined) return { ok: true, value: liveSet({ ...file, found }) };
        const cluster = await findSet(file, fileName, signal);
        return cluster.ok
          ? { ok: true, value: liveSet(await withEarlierServers(cluster.value, earlier)) }
          : cluster;
      },
    },
  };
};

/** Kubernetes starts a crashed container again after 10, 20 and 40 s. */
const podDownMs = 60_000;

/** Java keeps the address of a former pod for 30 s, and a client can then wait for it as long as its session timeout. */
const lateClientMs = 75_000;

export function liveSet(described: SetCluster): LiveCluster {
  const hosts = setHosts(described);
  return underOperator(hosts, plainSet(described, hosts));
}

function plainSet(described: SetCluster, hosts: SetHosts): LiveCluster {
  const { cluster, reach } = hosts;
  const disks: LiveCluster['disks'] = (signal) => podDiskAccess(hosts, hosts.transport, signal);
  return {
    name: described.name,
    platform: 'kubernetes',
    platformVersion: null,
    idPolicy: 'explicit',
    ensemble: cluster.ensemble,
    placeOf: (address) => placeOfPod(described.kubernetes, address),
    zookeeperVersion: cluster.zookeeper.version,
    hosts: { listed: addressesIn(described.found.pods), others: 'allowed' },
    withHosts: (planned) =>
      Promise.resolve(
        liveSet(
          withFurtherPods(
            described,
            planned.map(({ address }) => address),
          ),
        ),
      ),
    through: null,
    completeFile: renderSetFile(described),
    membersKey: 'kubernetes.statefulSet',
    notify: described.notify ?? null,
    reach,
    disks,
    withOpenDisks: ({ hosts: pods, use, ...set }, work) => withPodDisks({ ...set, hosts }, pods, use, work),
    serversFor: () => ({ cluster, transport: hosts.transport }),
    serverOutput: async (pod, signal) => {
      const log = await readPodLog({ place: described.kubernetes, signal }, pod, described.found.container);
      return log.kind === 'answered' ? log.value : null;
    },
    platformFor: (_, plan) => podPlatform(plan === undefined ? hosts : forPlan(hosts, plan)),
    runTasks: (plan) => {
      const recovery = recoveryOf(plan);
      if (recovery !== null)
        return recoveryTasks(podDriver(hosts, podPlatform(hosts)), plan, recovery, podLimitMs, disks);
      const sessions = sessionTasks(hosts, plan, described.kubernetes.dnsSeconds * 1000 + lateClientMs);
      const running = addressesIn(plan.from).filter((pod) => !plan.down.includes(pod));
      const backup = { ...runBackupTask({ disks }, running), estimateMs: backupMs(plan) };
      return { ...sessions, beforeRun: () => [...sessions.beforeRun(), backup] };
    },
    settingsFor: (plan) => {
      const usual = {
        ...settingsFor(tickOf(cluster), plan.expected.unavailableMs),
        gateLimitMs: podLimitMs,
        downMs: podDownMs,
      };
      return withSyncTime(
        usual,
        syncTimeMs((key) => cluster.zookeeper.settings[key]),
      );
    },
    withNeededPods: (plan, signal) => withNeededPods({ ...hosts, signal }, plan),
    services: null,
    clients: {
      connected: (members, signal) =>
        Promise.all(members.map((member) => readClients({ ...hosts, signal }, member))),
      shortSessions: (members, gapMs, signal) => readShortSessions({ ...hosts, signal }, members, gapMs),
    },
    agents: null,
    recovery: async (request, history, signal, say) => {
      const survey = await surveyPods({ hosts, platform: podPlatform(hosts), signal, say }, request, history);
      return survey.kind === 'ready' ? { ...survey, cluster: liveSet(described) } : survey;
    },
    moves: null,
    checklist: null,
  };
}

function forPlan(hosts: SetHosts, plan: Plan): SetHosts {
  const kept = keptPodsIn(plan);
  if (kept.kind !== 'none') return { ...hosts, kept };
  const stage = resizeIn(plan);
  if (stage === undefined) return hosts;
  const { from, ensemble: to } = stage;
  return {
    ...hosts,
    resize: from.length < to.length ? { small: from, large: to } : { small: to, large: from },
  };
}

function podPlatform(hosts: SetHosts): Platform {
  const plain = clusterObserver(hosts.cluster, hosts.transport, hosts.reach);
  return {
    observeService: async (address, signal) =>
      withComparableList(hosts, await plain.observeService(address, signal)),
    observeHost: (address, signal, questions) =>
      observePod(hosts, address, signal, () => plain.observeHost(address, signal, questions)),
    perform: (action, context) => actOnPod(hosts, action, context),
    restartProcess: (address, signal) => restartProcessInPod(hosts, address, signal),
    examine: (request, signal) =>
      examinePods(hosts, request, (address) => plain.observeService(address, signal), signal),
    keepFiles: (address, signal) =>
      withPodDisks({ hosts, signal }, [address], 'keep', async ({ access, closed }) => {
        const reason = closed.get(address);
        return reason === undefined ? keepAfterLoss(access, address) : { kind: 'not-kept', reason };
      }),
    furtherConditions: podConditions(hosts),
    seeds: null,
    dependent: null,
    roundTrip: (addresses, signal) => plain.roundTrip(addresses, signal),
  };
}
