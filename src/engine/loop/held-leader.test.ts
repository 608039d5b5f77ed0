// A run is killed while it holds the former leader, and then a second member fails.

import { expect, test } from 'vitest';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';

const trials = trialsFolder();

async function killedWithLeaderStopped(hangs?: string): Promise<Trial> {
  const change = { kind: 'restart', members: [host(3)], work: {} } as const;
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, current: ensemble(3), leader: host(3), change }),
  );
  const { servers, trouble } = trial.cluster;
  trouble.onAction = () => {
    if (hangs !== undefined) servers.hang(hangs, 3_600_000);
    if (servers.server(host(3)).process === null) throw new Crash();
  };
  expect(await trial.start()).toEqual({ kind: 'crashed' });
  trouble.onAction = () => undefined;
  return trial;
}

test('if that member hangs, a resume restarts the others, and then starts the former leader', async () => {
  const trial = await killedWithLeaderStopped(host(1));
  const { servers, platform } = trial.cluster;
  const restarted: string[] = [];
  const restartProcess = async (address: string) => {
    expect(servers.server(host(3)).process).toBeNull();
    restarted.push(address);
    servers.halt(address);
    servers.boot(address);
    return { kind: 'done', evidence: [] };
  };
  Object.assign(platform, { restartProcess });
  expect(await trial.resume()).toEqual({ kind: 'finished' });
  expect(restarted).toEqual([host(1), host(2)]);
});

test('if that member is down, the advice gives up only that one, and leads to a quorum', async () => {
  const trial = await killedWithLeaderStopped();
  const { servers } = trial.cluster;
  servers.halt(host(1));
  const advice = JSON.stringify(await trial.resume());
  expect(advice).toContain(`--down ${host(1)}`);
  expect(advice).not.toContain(`--down ${host(3)}`);
  expect(await trial.resume({ address: host(1), condition: 'down' })).toEqual({ kind: 'finished' });
  expect(servers.serving).toEqual([host(2), host(3)]);
});
