// A recovery on hosts that are folders: what it refuses, and what it keeps.

import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { recoveryPlan } from '../../../../../src/planner/recovery/recovery-plan.js';
import { lastingCauses, loggedCauses } from '../../../../../src/servers/recovery/preflight/check-target.js';
import type { RecoveryRequest } from '../../../../../src/servers/recovery/recovery-request.js';
import { zookeeperPlatform } from '../../../../../src/platforms/zookeeper/platform.js';
import { hostDriver } from '../../../../../src/platforms/zookeeper/recovery/host-driver.js';
import { loadProblems } from '../../../../../src/servers/recovery/preflight/check-load.js';
import { readOnHost } from '../../../../../src/servers/recovery/source/read-sources.js';
import { recoveryTasks } from '../../../../../src/servers/recovery/recovery-tasks.js';
import { surveyEnsemble } from '../../../../../src/platforms/zookeeper/recovery/survey.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { long } from '../../../../support/all-cases.js';
import { testTask } from '../../../../support/dcos/task-context.js';
import { completeSnapshot, logRecord } from '../../../../support/zookeeper/data-files.js';
import { fakePlatform, put } from '../../../../support/zookeeper/fake-host.js';
import {
  dataFolderWith,
  type Files,
  logOf,
  writes,
  zxid,
} from '../../../../support/zookeeper/history-files.js';

const [zk1, zk2, spare] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const tenWrites = logOf(writes(1, 1, 10));

/** Two stopped members with these logs, each in a `dataLogDir`. */
function stoppedMembers(...logs: readonly [Files, Files]) {
  const fake = fakePlatform();
  for (const [index, files] of logs.entries()) {
    const home = fake.home(`10.0.0.${index + 1}`);
    const list = 'server.1=127.0.0.1:2:3\nserver.2=127.0.0.2:2:3\n';
    put(join(home, 'conf/zoo.cfg'), `dataDir=${home}/data\ndataLogDir=${home}/log\nclientPort=1\n${list}`);
    put(join(home, 'data/myid'), `${index + 1}\n`);
    for (const folder of ['data', 'log']) mkdirSync(join(home, folder, 'version-2'), { recursive: true });
    writeFileSync(join(home, 'data/version-2/snapshot.0'), completeSnapshot);
    for (const [name, bytes] of Object.entries(files))
      writeFileSync(join(home, 'log/version-2', name), bytes);
  }
  const hosts = {
    cluster: { ...fake.cluster, paths: { ...fake.cluster.paths, dataLogDirectory: '{directory}/log' } },
    transport: localTransport(),
    signal: new AbortController().signal,
    say: () => undefined,
  };
  const survey = (request: Partial<RecoveryRequest> = {}, cluster: typeof fake.cluster = hosts.cluster) =>
    surveyEnsemble(
      { ...hosts, cluster },
      async (same) => same,
      {
        clusterFile: 'fake.yaml',
        gone: [],
        replacements: [],
        source: { kind: 'best-disk' },
        takesOver: [],
        overrides: [],
        ...request,
      },
      { ensembles: [], changedHosts: [], runs: [], highestEpoch: 0 },
    );
  const refusal = async (...given: Parameters<typeof survey>) => {
    const found = await survey(...given);
    assert(found.kind === 'refused', JSON.stringify(found));
    return found.failure;
  };
  return { fake, hosts, survey, refusal };
}

/** Plans the recovery. Returns what performs one of its tasks, by which time `leader` leads. */
async function planned(
  { hosts: { cluster, transport }, survey }: ReturnType<typeof stoppedMembers>,
  leader?: string,
) {
  const found = await survey();
  assert(found.kind === 'ready', JSON.stringify(found));
  const { recovery, to, observers } = found;
  const plan = recoveryPlan({
    createdBy: 'test',
    cluster: cluster.name,
    platform: 'zookeeper',
    idPolicy: 'explicit',
    zookeeper: cluster.zookeeper.version,
    from: to,
    to,
    observers,
    recovery,
  });
  const platform = zookeeperPlatform(cluster, transport);
  const observeService: typeof platform.observeService = async (address, signal) => ({
    ...(await platform.observeService(address, signal)),
    ...(address === leader && { mode: 'leader' }),
  });
  const driver = { ...hostDriver(cluster, transport, plan), platform: { ...platform, observeService } };
  const tasks = recoveryTasks(driver, plan, recovery, 1000);
  const all = [...tasks.beforeRun(), ...plan.stages.flatMap((stage) => tasks.beforeStage(stage))];
  const perform = async (kind: string) => all.find((task) => task.kind === kind)?.perform(testTask().context);
  return { recovery, perform };
}

test.each([
  ['a later transaction', { ...logOf(writes(1, 1, 2)), '../../data/version-2/currentEpoch': '2' }],
  ['another history', logOf(writes(2, 1, 2))],
])('the operator must choose if the disk with the lower epoch has %s', long, async (sign, other) => {
  const logs = logOf(writes(1, 1, 2), writes(1, 3, 10, 1_900_000));
  const { message, commands = [] } = await stoppedMembers(logs, other).refusal();
  expect(message).toContain(`${zk2} ranks first, but ${zk1} has ${sign}`);
  expect(commands.map(({ command }) => command)).toContainEqual(
    expect.stringContaining(`--from-disk ${zk1}`),
  );
});

test('a whole disk is not chosen while the log disk of the other member is not mounted', long, async () => {
  const { fake, refusal } = stoppedMembers(tenWrites, tenWrites);
  rmSync(join(fake.home(zk1), 'log/version-2'), { recursive: true });
  expect((await refusal()).message).toMatch(/^10\.0\.0\.1 .*its logs are missing.*Is its disk mounted\?/);
});

test('a dataLogDir that the cluster file lacks is refused before a disk is chosen', long, async () => {
  const { fake, refusal } = stoppedMembers(tenWrites, tenWrites);
  expect(JSON.stringify(await refusal({}, fake.cluster))).toContain('paths.dataLogDirectory');
});

test('a new host with data is refused', long, async () => {
  const { fake, refusal } = stoppedMembers(tenWrites, tenWrites);
  put(join(fake.home(spare), 'data/version-2/snapshot.5'), 'of another ensemble');
  expect(await refusal({ gone: [zk2], replacements: [{ lost: zk2, added: spare }] })).toMatchObject({
    code: 'leftover-data',
  });
});

test(
  'logs behind links count, and their backup outlasts the files that the links lead to',
  long,
  async () => {
    const members = stoppedMembers({}, logOf(writes(1, 1, 5)));
    const [name, logs] = ['version-2/log.100000001', join(members.fake.home(zk1), 'log')];
    const elsewhere = join(dataFolderWith(tenWrites), name);
    symlinkSync(elsewhere, join(logs, name));
    const { recovery, perform } = await planned(members);
    expect(recovery.source).toMatchObject({ host: zk1, last: { zxid: '0x10000000a' } });
    for (const kind of ['claim-hosts', 'keep-disks'])
      expect(await perform(kind)).toMatchObject({ kind: 'done' });
    rmSync(elsewhere);
    expect(readFileSync(join(logs, 'succession-backup/test', name))).toEqual(tenWrites['log.100000001']);
  },
);

test('no server stops if a quorum serves again since the survey', long, async () => {
  const members = stoppedMembers(tenWrites, tenWrites);
  const { perform } = await planned(members, zk2);
  expect(await perform('claim-hosts')).toMatchObject({ kind: 'done' });
  const running = join(members.fake.home(zk2), 'run');
  put(running, `${process.pid}\n`);
  const outcome = await perform('stop-all');
  assert(outcome?.kind === 'failed');
  expect(outcome.reason).toContain('a quorum serves again');
  expect(existsSync(running)).toBe(true);
});

test(
  'a transaction that is too large is no damage, but blocks a server that has ended over it',
  long,
  async () => {
    const { hosts } = stoppedMembers(logOf(logRecord(zxid(1, 1), Buffer.alloc(2_500_000, 'x'))), {});
    const content = await readOnHost(hosts, zk1, null);
    assert(content.kind === 'read');
    expect(content).toMatchObject({ damage: null, disk: { kind: 'data' } });
    const log = { name: 'its log', errors: ['java.io.IOException: Unreasonable length = 2500032'] };
    const faults = (ignoresLogs: boolean) =>
      loggedCauses(zk1, log, lastingCauses(hosts, { content, ignoresLogs }), () => 'remedy');
    expect([faults(false).length, faults(true).length]).toEqual([1, 0]);
    const stopped = {
      address: zk1,
      version: '3.8.0',
      settings: new Map(),
      options: { kind: 'stopped' },
    } as const;
    expect(loadProblems({ ...content, tree: null }, stopped)).toMatchObject([
      { kind: 'hint', seen: expect.stringMatching(/maxbuffer=25\d{5}/) as unknown },
    ]);
  },
);
