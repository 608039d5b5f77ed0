// The complete cluster files in the state folder: those that `init` has found, and the copies of runs. They tell how a
// server starts when none runs. Their commands can have the server's variables, so only their owner can read them.

import { mkdir, readdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { addressesIn } from '../../model/ensemble.js';
import { digestOfPlaces, isOneEnsemble } from '../../cluster-file/cluster-identity.js';
import { restartFactsOf } from '../../planner/work/stage-work.js';
import type { EarlierFile, LiveCluster } from '../../platforms/contract/live-cluster.js';
import { makeStateFolder } from '../state-folder.js';
import { foreignAccess } from '../trusted-files.js';
import { type ClusterIdentity, runsOfCluster } from './cluster-runs.js';

/** Older runs would only repeat what these tell. */
const maxRuns = 5;

/** A file in the state folder. `atMs`: when its facts were found, in ms since 1970. */
interface FoundFile extends Omit<EarlierFile, 'text'> {
  readonly path: string;
  readonly atMs: number;
}

/** Keeps what `init` has found. Throws if the state folder can't be written. */
export async function keepCompleteFile(
  home: string,
  { ensemble, placeOf, completeFile }: LiveCluster,
): Promise<void> {
  makeStateFolder(home);
  const path = join(
    home,
    'clusters',
    `${digestOfPlaces(addressesIn(ensemble).map(placeOf)).slice(0, 16)}.yaml`,
  );
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  const draft = `${path}.${process.pid}`;
  await writeFile(draft, completeFile, { mode: 0o600 });
  await rename(draft, path);
}

/** The files of this cluster, newest first. Leaves out those that another user can have written: they have commands. */
export async function earlierFiles(home: string, cluster: ClusterIdentity): Promise<readonly EarlierFile[]> {
  const found = [...(await filesOfRuns(home, cluster)), ...(await filesOfInit(home, cluster))];
  const trusted = found.filter(({ path }) =>
    [home, dirname(dirname(path)), dirname(path), path].every((place) => foreignAccess(place) === null),
  );
  return Promise.all(
    trusted
      .toSorted((a, b) => b.atMs - a.atMs)
      .map(async ({ path, zookeeperVersion, finalVoters }) => ({
        text: await readFile(path, 'utf8').catch(() => ''),
        zookeeperVersion,
        finalVoters,
      })),
  );
}

async function filesOfRuns(home: string, cluster: ClusterIdentity): Promise<readonly FoundFile[]> {
  const files: FoundFile[] = [];
  for await (const { folder, state } of runsOfCluster(home, cluster)) {
    const last = state.status === 'finished' ? state.plan.stages.at(-1) : undefined;
    const zookeeperVersion = restartFactsOf(last).versions?.to ?? null;
    const finalVoters = state.status === 'finished' ? state.plan.to : undefined;
    files.push({ path: folder.cluster, atMs: state.startedAt, zookeeperVersion, finalVoters });
    if (files.length === maxRuns) break;
  }
  return files;
}

async function filesOfInit(
  home: string,
  { members, placeOf }: ClusterIdentity,
): Promise<readonly FoundFile[]> {
  const { loadClusterFile } = await import('../../platforms/read-cluster.js');
  const folder = join(home, 'clusters');
  const names = (await readdir(folder).catch(() => [])).filter((name) => name.endsWith('.yaml'));
  const files: FoundFile[] = [];
  for (const path of names.map((name) => join(folder, name))) {
    const file = await loadClusterFile(path);
    if (file.ok && isOneEnsemble(file.value.members.map(file.value.placeOf), members.map(placeOf)))
      files.push({ path, atMs: (await stat(path)).mtimeMs, zookeeperVersion: null });
  }
  return files;
}
