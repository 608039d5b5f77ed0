// From three masters to five and back, with real Mesos: with addresses that sort last, and with the runbook's addresses.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { figures } from '../../support/dcos-lab/lab-figures.js';
import { expectRunbookEnding } from '../../support/dcos-lab/runbook-ending.js';
import { mesosHistory, overlaps } from '../../support/dcos-lab/mesos-history.js';
import { keepingRegistry } from '../../support/dcos-lab/mesos-registry.js';
import { keepingTasks } from '../../support/dcos-lab/mesos-tasks.js';

const lacking = whyNoHosts();
const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const last = ['172.31.31.150', '172.31.31.160'];
/** The runbook's addresses. They sort between the present masters. */
const between = ['172.31.30.129', '172.31.30.220'] as const;
const agent = '172.31.20.11';
/** Accepts steps during which no server serves. */
const agreed = ['--yes', '--confirm', 'test', '--ignore', 'audit', '--output', 'json'];

describe.skipIf(lacking !== null)('three masters of DC/OS 1.9.10', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      profile: 'coreos',
      masters,
      spares: [...last, ...between],
      privateAgents: [agent],
      security: 'permissive',
      mesos: 'real',
    });
  });
  afterAll(() => lab.end());

  async function apply(name: string, ...change: readonly string[]): Promise<void> {
    const plan = await lab.plan(...change);
    const end = await keepingTasks(lab, [agent], () =>
      keepingRegistry(lab, [...masters, ...last, ...between], [agent], () =>
        lab.cli('apply', plan, ...agreed),
      ),
    );
    expect(end.status, end.err).toBe(0);
    const report = reportSchema.parse(JSON.parse(end.out));
    expect(report.verifiedWrites?.lost).toBe(0);
    figures(name, report);
    expectRunbookEnding(report);
  }

  /** All masters use this list and this quorum, their logs have recovered, and there is no further replica. */
  async function settledOn(ensemble: readonly string[]): Promise<void> {
    const quorum = Math.floor(ensemble.length / 2) + 1;
    const histories = await mesosHistory(lab, ensemble);
    for (const master of ensemble) {
      const text = await lab.on(master, `curl -s http://${master}:5050/metrics/snapshot`);
      expect(JSON.parse(text)).toMatchObject({ 'registrar/log/recovered': 1, 'overlay/log/recovered': 1 });
      expect(histories.get(master)?.runs.at(-1)?.quorum).toBe(quorum);
    }
    const list: unknown = JSON.parse(await lab.on(agent, 'cat /opt/mesosphere/etc/master_list'));
    expect([...(list as readonly string[])].sort()).toEqual([...ensemble].sort());
  }

  /** From docs/operational-guide.md of Mesos: a replica that joins under the old quorum allows two disjoint quorums. */
  async function quorumRaisedFirst(old: readonly string[], joined: readonly string[]): Promise<void> {
    const histories = await mesosHistory(lab, [...old, ...joined]);
    const low = old.flatMap((master) => histories.get(master)?.runs.filter((run) => run.quorum < 3) ?? []);
    const began = joined.map((master) => histories.get(master)?.runs.at(-1)?.from ?? NaN);
    expect(low.length).toBeGreaterThanOrEqual(old.length);
    expect(Math.max(...low.map((run) => run.to))).toBeLessThan(Math.min(...began));
  }

  test('to five, with addresses that sort last', async () => {
    await apply('3 to 5, sorting last', ...last.flatMap((address) => ['--add', address]));
    await settledOn([...masters, ...last]);
    await quorumRaisedFirst(masters, last);
  });

  test('back to three', async () => {
    await apply('5 to 3', ...last.flatMap((address) => ['--remove', address]));
    await settledOn(masters);
  });

  test("to five, with the runbook's addresses", sweep, async () => {
    await apply('3 to 5, rebuild', ...between.flatMap((address) => ['--add', address]), '--allow-rebuild');
    await settledOn([...masters, ...between]);
    await quorumRaisedFirst([masters[0], masters[1], between[0]], [between[1], masters[2]]);
  });

  test('Mesos never had two leaders', async () => {
    expect(overlaps(await mesosHistory(lab, [...masters, ...last, ...between]))).toEqual([]);
  });
});
