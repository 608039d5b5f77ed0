// Which runs belong to a cluster, with the run folders that releases have written.

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Journal } from '../../../src/engine/journal/journal.js';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import { readableRun, runFolder } from '../../../src/engine/journal/run-folder.js';
import { addressesIn } from '../../../src/model/ensemble.js';
import { planSchema } from '../../../src/planner/plan.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { fakePlatform } from '../../support/zookeeper/fake-host.js';
import { readCluster } from '../../../src/operations/cluster/cluster-file.js';
import {
  type ClusterIdentity,
  historyOfCluster,
  identityOf,
} from '../../../src/operations/cluster/cluster-runs.js';
import { localRuns } from '../../../src/operations/cluster/local-runs.js';
import { agentsJournalPlace, withAgentsJournal } from '../../../src/operations/history/earlier-agents.js';
import {
  checkout,
  jsonOf,
  releases,
  runIn,
  samplePath,
  scratchFolder,
  succession,
  unpack,
} from './samples.js';

const elsewhere = '/other/succession.yaml';

/** A sample run, and the cluster of its own copy of the cluster file after `edit`. */
async function sample(name: string, release = 'c547619d') {
  const home = unpack(samplePath(release, 'runs', `${name}.tar.gz`));
  const folder = runFolder(home, runIn(home).name);
  const state = await readableRun(folder);
  if (state === null) throw new Error(`${name} of ${release} has no journal`);
  const text = readFileSync(folder.cluster, 'utf8');
  const clusterWith = (edit: (text: string) => string) => {
    const file = `${scratchFolder()}/succession.yaml`;
    writeFileSync(file, edit(text));
    return readCluster(file);
  };
  const identity = identityOf(await clusterWith(String), elsewhere);
  const runsOf = async (cluster: ClusterIdentity) =>
    (await historyOfCluster(home, cluster)).map((run) => run.folder.run);
  return { home, folder, state, clusterWith, identity, runsOf };
}

test.each(releases.flatMap((release) => ['plain-killed', 'dcos-killed'].map((name) => [release, name])))(
  '%s %s belongs to its cluster, whatever its name and the path of its file',
  async (release, name) => {
    const { folder, clusterWith, runsOf } = await sample(name, release);
    const renamed = await clusterWith((text) => text.replace(/^name: .*/m, 'name: renamed'));
    expect(await runsOf(identityOf(renamed, elsewhere))).toEqual([folder.run]);
  },
);

test.each([
  ['addresses', 'plain-killed', /10\.0\.0\./g, '10.9.0.'],
  ['client port', 'plain-killed', /clientPort: 2181/g, 'clientPort: 2182'],
  ['addresses to connect to', 'plain-killed', /standIn: 127\.\d+/g, 'standIn: 127.250'],
  ['SSH configuration', 'dcos-killed', /configFile: \//g, 'configFile: /other/'],
])('a cluster of the same name and file with other %s has no such run', async (_, name, old, other) => {
  const { home, state, clusterWith, runsOf } = await sample(name);
  const cluster = identityOf(await clusterWith((text) => text.replaceAll(old, other)), state.clusterFile);
  expect(await runsOf(cluster)).toEqual([]);
  // Its lock can name the run, after a backup of the other cluster was restored.
  const { namedRun, newestRun } = localRuns({ home }, cluster);
  expect([await namedRun(state.run), await newestRun()]).toEqual([null, null]);
});

test('one address that has returned in another cluster does not make the run its own', async () => {
  const { folder, identity, runsOf } = await sample('plain-killed');
  const [first = '', second = ''] = identity.members;
  expect(await runsOf({ ...identity, members: [first, '10.9.0.2', '10.9.0.3'] })).toEqual([]);
  expect(await runsOf({ ...identity, members: [first, second, '10.9.0.3'] })).toEqual([folder.run]);
});

test('without its copy of the cluster file, a run belongs only to the file that it names', async () => {
  const { folder, state, identity, runsOf } = await sample('plain-killed');
  rmSync(folder.cluster);
  expect(await runsOf(identity)).toEqual([]);
  expect(await runsOf({ ...identity, file: state.clusterFile })).toEqual([folder.run]);
});

function ensembleFrom(first: number) {
  return [0, 1, 2].map((id) => ({ id: id + 1, address: `10.9.0.${first + id}` }));
}

test('the runs stay with a cluster whose members were all replaced, and not with the former hosts', async () => {
  const { home, folder, identity, runsOf } = await sample('dcos-finished');
  const reading = await readJournal(folder.journal);
  const records = reading.kind === 'read' ? reading.records : [];
  const names = ['20270101-000001-aaaa', '20270101-000002-aaaa', '20270101-000003-aaaa'];
  for (const [index, run] of names.entries()) {
    const copy = runFolder(home, run);
    mkdirSync(copy.path);
    writeFileSync(copy.cluster, readFileSync(folder.cluster));
    const journal = await Journal.create(copy.journal, { now: Date.now, onRecord: () => undefined });
    const [from, to] = [ensembleFrom(3 * index + 1), ensembleFrom(3 * index + 4)];
    for (const { seq: _, at: __, previous: ___, ...event } of records) {
      if (event.kind === 'run-started')
        await journal.append({ ...event, run, plan: { ...event.plan, from, to } });
      if (event.kind === 'run-finished') await journal.append(event);
    }
    await journal.close();
  }
  expect(await runsOf({ ...identity, members: addressesIn(ensembleFrom(10)) })).toEqual(names);
  expect(await runsOf({ ...identity, members: addressesIn(ensembleFrom(1)) })).toEqual([]);
});

test('two DC/OS clusters of one name have a journal each for their agents', async () => {
  const { home, clusterWith } = await sample('dcos-killed');
  const first = await clusterWith(String);
  const second = await clusterWith((text) => text.replace('configFile: /', 'configFile: /other/'));
  const claim = async (cluster: typeof first): Promise<string> => {
    const place = agentsJournalPlace(home, cluster, []);
    await withAgentsJournal(home, place, async () => undefined);
    return place.file;
  };
  const files = [await claim(first), await claim(second), await claim(first), await claim(second)];
  const [own, other] = [first.name, `${first.name}~2`].map((name) => `${home}/agents/${name}/journal.jsonl`);
  expect(files).toEqual([own, other, own, other]);
});

test('the plan for a half-done change is refused for another cluster of the same name', async () => {
  const planFile = `${checkout}/test/fixtures/lost-member/half-done-plan.json`;
  const plan = planSchema.parse(jsonOf(readFileSync(planFile, 'utf8')));
  const { cluster } = fakePlatform();
  const ensemble = [{ id: 1, address: 'staging' }];
  const hosts = addressesIn(ensemble, plan.from, plan.to).map((address, index) => ({
    address,
    standIn: `127.0.0.${index + 1}`,
    directory: scratchFolder(),
  }));
  const file = `${scratchFolder()}/succession.yaml`;
  writeFileSync(file, renderClusterFile({ ...cluster, name: plan.cluster ?? cluster.name, ensemble, hosts }));
  const { status, err } = await succession(
    scratchFolder(),
    'apply',
    planFile,
    '--cluster',
    file,
    '--dry-run',
  );
  expect([status, err]).toEqual([5, expect.stringContaining('The plan starts with')]);
});
