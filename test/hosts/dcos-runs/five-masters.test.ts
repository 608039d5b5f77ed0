// Five masters and three agents: a lost machine, one replacement, a rebuild, and five replacements in a row.
// @module-tag sweep

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { figures } from '../../support/dcos-lab/lab-figures.js';
import { expectRunbookEnding } from '../../support/dcos-lab/runbook-ending.js';

type Report = ReturnType<typeof reportSchema.parse>;

const lacking = whyNoHosts();
const first = ['172.31.16.60', '172.31.18.152', '172.31.29.145', '172.31.29.82', '172.31.31.63'];
/** The runbook's example has this order: the second must be replaced before the first. */
const target = ['172.31.18.201', '172.31.18.250', '172.31.29.20', '172.31.29.90', '172.31.31.9'];
const agents = ['172.31.20.11', '172.31.20.12', '172.31.21.5'];

describe.skipIf(lacking !== null)('five masters of DC/OS 1.9.10', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      profile: 'coreos',
      masters: first,
      spares: [...target, '172.31.31.70'],
      privateAgents: agents.slice(0, 2),
      publicAgents: agents.slice(2),
      security: 'permissive',
    });
  });
  afterAll(() => lab.end());

  async function apply(name: string, ...change: readonly string[]): Promise<Report> {
    const report = await lab.change(...change);
    figures(name, report);
    return report;
  }

  async function agentsHold(masters: readonly string[]): Promise<void> {
    for (const agent of agents) {
      const list: unknown = JSON.parse(await lab.on(agent, 'cat /opt/mesosphere/etc/master_list'));
      expect([...(list as readonly string[])].sort()).toEqual([...masters].sort());
    }
  }

  async function statusShows(pattern: RegExp): Promise<void> {
    await expect.poll(async () => (await lab.cli('status')).out, { timeout: 120_000 }).toMatch(pattern);
  }

  test('a new machine replaces the leading Mesos master, which was lost with its disk', async () => {
    // The oldest contender leads.
    for (const other of first.slice(0, 4)) await lab.on(other, 'systemctl restart dcos-mesos-master');
    await statusShows(/(?:serving +recovered\n.*){4}elected, recovered/);
    await lab.order('kill', '172.31.31.63');
    expect((await lab.cli('status')).out).toContain('172.31.31.63 does not answer');
    // Another master is elected when the session of the lost one has expired, after 10 s. Until then, a run is refused.
    await statusShows(/elected, recovered/);
    const gone = ['--gone', '172.31.31.63', '--replace', '172.31.31.63=172.31.31.70'];
    expectRunbookEnding(await apply('dead machine replaced', ...gone));
    await agentsHold([...first.slice(0, 4), '172.31.31.70']);
  });

  test('172.31.31.70 is replaced by an address that keeps the order', async () => {
    await lab.order('wipe', '172.31.31.63');
    await lab.order('start', '172.31.31.63');
    expectRunbookEnding(await apply('one of five replaced', '--replace', '172.31.31.70=172.31.31.63'));
    await agentsHold(first);
  });

  test('a master is rebuilt at its address', async () => {
    await lab.order('wipe', '172.31.29.145');
    await lab.order('start', '172.31.29.145');
    await apply('rebuilt at its address', '--gone', '172.31.29.145', '--rebuild', '172.31.29.145');
  });

  test('all five are replaced, one after the other', async () => {
    const report = await apply('five in a row', '--target', target.join(','));
    expect(report.stages).toHaveLength(5);
    await agentsHold(target);
  }, 3_600_000);
});
