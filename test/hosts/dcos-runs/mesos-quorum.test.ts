// Mesos keeps its quorum while one of five masters is replaced. The judge is the journal of each Mesos master.
// @module-tag sweep

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { dieHard } from '../../support/dcos-lab/dcos-trouble.js';
import { figures } from '../../support/dcos-lab/lab-figures.js';
import { mesosGaps, mesosHistory, overlaps } from '../../support/dcos-lab/mesos-history.js';

type Report = ReturnType<typeof reportSchema.parse>;

const [m1, m2, m4, m5] = ['172.31.16.60', '172.31.18.152', '172.31.29.82', '172.31.31.63'];
/** One after the other, these have id 3. For that id, no order of steps keeps the quorum without an early start. */
const third = ['172.31.22.240', '172.31.22.241', '172.31.22.242', '172.31.22.243'] as const;
const staying = [m1, m2, m4, m5];
const mark = '/var/lib/dcos/bootstrap/exhibitor_pid_stat';
const agreed = ['--yes', '--confirm', 'test', '--ignore', 'audit'];

const evidenceOf = ({ stages }: Report): string =>
  stages.flatMap(({ steps }) => steps.flatMap(({ evidence }) => evidence)).join('\n');

describe.skipIf(whyNoHosts() !== null)('one of five masters of DC/OS 1.9.10 is replaced', () => {
  let lab: DcosLab;
  /** The master that has id 3 now. */
  let present: string = third[0];
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      variant: 'open',
      profile: 'coreos',
      masters: [...staying, third[0]],
      spares: third.slice(1),
      // As in DC/OS. The run must not wait for it.
      timing: { mesosRetryMs: 15_000 },
    });
    for (const host of [...staying, third[0]])
      await lab.on(
        host,
        `for i in $(seq 120); do curl -sf http://${host}:5050/metrics/snapshot && exit; sleep 1; done; false`,
      );
  });
  afterAll(() => lab.end());

  async function leadsMesos(master: string): Promise<boolean> {
    const metrics = await lab.on(master, `curl -s http://${master}:5050/metrics/snapshot || true`);
    return metrics.includes('"registrar/registry_size_bytes"');
  }

  /** The oldest contender leads. */
  async function letLeadMesos(master: string, others: readonly string[]): Promise<void> {
    if (await leadsMesos(master)) return;
    for (const other of others) await lab.on(other, 'systemctl restart dcos-mesos-master');
    await expect.poll(() => leadsMesos(master), { timeout: 90_000, interval: 1000 }).toBe(true);
  }

  async function gapsOf({ startedAt, endedAt }: Report, masters: readonly string[]) {
    const histories = await mesosHistory(lab, masters);
    expect(overlaps(histories)).toEqual([]);
    return mesosGaps(histories, { from: Date.parse(startedAt), to: Date.parse(endedAt) }, 3);
  }

  async function finish(...command: readonly string[]): Promise<Report> {
    const end = await lab.cli(...command, '--output', 'json');
    expect(end.status, end.err).toBe(0);
    const report = reportSchema.parse(JSON.parse(end.out));
    expect(report.verifiedWrites?.lost).toBe(0);
    return report;
  }

  const routesOn = (master: string): Promise<string> => lab.on(master, 'ip route show type unreachable');

  test('the quorum stays, the Mesos leader restarts late, and the report agrees with the masters', async () => {
    await letLeadMesos(m1, [m2, third[0], m4, m5]);
    const report = await lab.change('--replace', `${third[0]}=${third[1]}`);
    present = third[1];
    figures('Mesos keeps its quorum', report);
    const gaps = await gapsOf(report, [...staying, third[0], third[1]]);
    expect(gaps.belowQuorumMs).toBe(0);
    expect(gaps.failovers).toBeLessThanOrEqual(3);
    expect(evidenceOf(report).match(/json\.info_\d+ was deleted/g)).toHaveLength(gaps.failovers);
    expect(report.mesos).toMatchObject({ belowQuorumMs: 0, leaderChanges: gaps.failovers });
    // A sample of the report takes a second, at both ends of each gap.
    expect(Math.abs((report.mesos?.leaderlessMs ?? NaN) - gaps.leaderlessMs)).toBeLessThan(
      2000 * gaps.failovers,
    );
    for (const master of staying) expect(await lab.on(master, `ls ${mark}*`)).toBe(`${mark}\n`);
  });

  test('a run is killed in its second update and rolled back, with the quorum', async () => {
    const command = lab.begin('apply', await lab.plan('--replace', `${present}=${third[2]}`), ...agreed);
    await command.tells(/ update (?:\S+):[^]* update (\S+):/);
    await dieHard(command);
    const report = await finish('rollback');
    expect((await gapsOf(report, [...staying, present, third[2]])).belowQuorumMs).toBe(0);
    expect(evidenceOf(report)).toContain(`wrote ${mark}`);
    // Nobody watched between the two processes.
    expect(report.mesos?.unknownMs).toBeGreaterThan(0);
  });

  test('a lost master: routes come and go, also after kill -9, and a master without the mark only waits', async () => {
    const lost = present;
    await lab.order('kill', lost);
    await expect
      .poll(async () => (await Promise.all(staying.map(leadsMesos))).includes(true), {
        timeout: 90_000,
        interval: 1000,
      })
      .toBe(true);
    await lab.on(m1, `ip route add unreachable ${lost}`);
    // It is updated before the install, so its gate stays closed.
    await lab.on(m4, `rm ${mark}`);
    const plan = await lab.plan('--gone', lost, '--replace', `${lost}=${third[3]}`);
    const command = lab.begin('apply', plan, ...agreed);
    const ownRoutes = async (): Promise<string> => (await Promise.all(staying.map(routesOn))).join('');
    await expect.poll(ownRoutes, { timeout: 600_000, interval: 500 }).toContain('metric 4242');
    await dieHard(command);
    const report = await finish('resume');
    figures('lost master', report);
    expect(evidenceOf(report)).toContain(
      `the services of ${m4} wait for the other masters, as usual: its gate has not written`,
    );
    // If the killed step was not repeated, its routes go by themselves.
    await expect.poll(ownRoutes, { timeout: 200_000, interval: 5000 }).not.toContain('metric 4242');
    expect(await routesOn(m1)).toContain(`unreachable ${lost}`);
    for (const master of staying)
      expect(await lab.on(master, "systemctl list-units --all --no-legend 'unreachable-*'")).toBe('');
  });
});
