// `resume` and `rollback` with the journals of runs on simulated servers.

import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { exampleTrial } from '../../test/support/run-model/model-plans.js';
import { done, expectEnd, type Trial, trialsFolder } from '../../test/support/run-model/model-run.js';
import { fakePlatform } from '../../test/support/zookeeper/fake-host.js';
import { startRun } from '../engine/lifecycle/lifecycle.js';
import * as daemonClient from '../lab/processes/daemon-client.js';
import { renderClusterFile } from '../platforms/zookeeper/cluster-file/cluster-file.js';
import * as rehearsalLab from './rehearsal/rehearsal-lab.js';
import { resume, rollback } from './resume.js';
import * as driving from './run/drive-run.js';
import { commandLimitMs } from '../time/pace.js';

const trials = trialsFolder();
const replacement = () => exampleTrial(trials, 'one of three replaced', '3.8.0');
const load = { clients: 2, pauseMs: 70 };

afterEach(() => void vi.restoreAllMocks());

/** Adds the cluster file that the folder of a real run has. Returns the options that name the run. */
function stored({ folder }: Trial) {
  writeFileSync(join(folder.path, 'cluster.yaml'), renderClusterFile(fakePlatform().cluster), {
    mode: 0o600,
  });
  return { home: dirname(dirname(folder.path)), run: folder.run };
}

async function pausedRehearsal(named: { clusterFile?: string } = {}): Promise<Trial> {
  const trial = await replacement();
  const [ports, run] = trial.session();
  const end = await startRun(
    {
      ...ports,
      options: { backup: true, ignore: [], load, notify: [] },
      pauseRequested: () => done(trial).length > 0,
    },
    { ...run, ...named, purpose: 'rehearsal' },
  );
  expect(end).toMatchObject({ kind: 'paused' });
  return trial;
}

test('a resumed rehearsal owns its lab, has the same clients, and removes the lab at its end', async () => {
  const trial = await pausedRehearsal();
  const request = stored(trial);
  const own = vi.spyOn(daemonClient, 'ownLab').mockResolvedValue({ release: () => undefined });
  const remove = vi.spyOn(rehearsalLab, 'removeLab').mockResolvedValue();
  const drive = vi.spyOn(driving, 'driveRun').mockImplementation((...[, , work]) => work(trial.session()[0]));
  expect(await resume(request)).toMatchObject({ kind: 'finished' });
  expect(drive.mock.calls[0]?.[1]).toMatchObject({ purpose: 'rehearsal', choices: { load } });
  const lab = rehearsalLab.labOfRun(request.home, request.run);
  expect(own).toHaveBeenCalledWith(lab);
  expect(remove).toHaveBeenCalledWith(expect.anything(), lab);
  expectEnd(trial);
});

test('a resumed run has the commandTimeout that its cluster file has got since', async () => {
  const clusterFile = join(stored(await pausedRehearsal()).home, 'succession.yaml');
  const trial = await pausedRehearsal({ clusterFile });
  writeFileSync(clusterFile, renderClusterFile({ ...fakePlatform().cluster, commandTimeout: '2m' }));
  vi.spyOn(daemonClient, 'ownLab').mockResolvedValue({ release: () => undefined });
  vi.spyOn(rehearsalLab, 'removeLab').mockResolvedValue();
  let limitMs = 0;
  vi.spyOn(driving, 'driveRun').mockImplementation((...[, , work]) => {
    limitMs = commandLimitMs(10_000);
    return work(trial.session()[0]);
  });
  await resume(stored(trial));
  expect(limitMs).toBe(120_000);
});

test('a rollback first stops the new member that never serves, and can be repeated', async () => {
  const trial = await replacement();
  const { servers, trouble } = trial.cluster;
  trouble.mishap = ({ kind, address }) => {
    if (kind === 'install') servers.server(address).isolated = true;
    return null;
  };
  expect(await trial.start()).toMatchObject({ kind: 'stopped' });
  const before = done(trial).length;
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expect(done(trial)[before]).toBe(`stop ${trial.plan.stages[0]?.fresh[0]}`);
  expectEnd(trial, trial.plan.from);
  expect(await rollback(stored(trial))).toMatchObject({ kind: 'already-over' });
});
