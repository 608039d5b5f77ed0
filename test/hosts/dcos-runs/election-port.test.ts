// A master of DC/OS loses its election port while it serves. A change restarts it first.
// @module-tag sweep

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type ClusterStatus, statusSchema } from '../../../src/output/status/status-schema.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bootstrap, type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { closeElectionPort } from '../../support/existing-ensembles/close-election-port.js';

const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const [one, , three] = masters;
const [spare, agent] = ['172.31.31.150', '172.31.20.11'];

describe.skipIf(whyNoHosts() !== null)('a master without its election port', () => {
  let lab: DcosLab;

  beforeAll(async () => {
    const hosts = { masters, spares: [spare], privateAgents: [agent] };
    lab = await dcosLab({
      version: '1.9.10',
      profile: 'coreos',
      ...hosts,
      timing: { exhibitorCheckMs: 6000 },
    });
  });

  afterAll(() => lab.end());

  async function status(): Promise<ClusterStatus> {
    return statusSchema.parse(JSON.parse((await lab.cli('status', '-o', 'json')).out));
  }

  const tolerance = async (): Promise<number | null> => (await status()).failureTolerance;

  async function lastFollower(): Promise<string> {
    const { leader } = await status();
    return masters.findLast((master) => master !== leader) ?? expect.fail('no follower');
  }

  async function restartsFirst(master: string, ...change: readonly string[]): Promise<void> {
    await lab.on(master, closeElectionPort);
    expect(await tolerance()).toBe(0);
    const report = await lab.change(...change);
    expect(report.stages.map(({ title }) => title)).toEqual([`restart ${master}`, expect.any(String)]);
    expect([report.verifiedWrites?.lost, await tolerance()]).toEqual([0, 1]);
  }

  test('before a changed config.yaml reaches all hosts', async () => {
    await lab.on(bootstrap, "echo 'gc_delay: 1days' >>/root/dcos/genconf/config.yaml");
    // A round of all masters begins with the first follower anyway.
    await restartsFirst(await lastFollower(), '--restart');
    for (const host of [...masters, agent])
      expect(await lab.on(host, 'cat /opt/mesosphere/etc/user.config.yaml')).toContain('gc_delay');
  });

  test('before another master is replaced', async () => {
    await restartsFirst(one, '--replace', `${three}=${spare}`);
    expect(await lab.on(agent, 'cat /opt/mesosphere/etc/master_list')).toContain(spare);
  });
});
