// On DC/OS, a half-done replacement is finished and undone, and a run goes on without a master that has lost its power.
// @module-tag sweep

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { reportSchema, type RunReport } from '../../../src/output/report/report.js';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { innerProcess } from '../../support/dcos-lab/hosts-lab.js';

const lacking = whyNoHosts();
const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const [first, second, third] = masters;
/** The first three sort like the second master, and the last one like the first. */
const spares = ['172.31.30.129', '172.31.30.220', '172.31.30.221', '172.31.27.183'] as const;
const agent = '172.31.20.11';
const agreed = ['--yes', '--confirm', 'test', '--ignore', 'audit', '--output', 'json'];

describe.skipIf(lacking !== null)('no dead end on DC/OS 1.9.10', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    lab = await dcosLab({ version: '1.9.10', profile: 'coreos', masters, spares, privateAgents: [agent] });
  });
  afterAll(() => lab.end());

  /** Ends the process of a replacement when it has done this step. */
  async function killedAfter(step: string, old: string, fresh: string): Promise<void> {
    const command = lab.begin('apply', '--replace', `${old}=${fresh}`, ...agreed);
    await command.says(`"step-done","id":"${step}"`);
    process.kill(innerProcess(command), 'SIGKILL');
    await command.end;
  }

  async function abandon(): Promise<void> {
    const run = (await listRuns(lab.home)).at(-1) ?? '';
    await expect
      .poll(async () => (await lab.cli('runs', '--abandon', run)).status, { timeout: 120_000 })
      .toBe(0);
  }

  async function finishes(...args: readonly string[]): Promise<RunReport> {
    const end = await lab.cli(...args, ...agreed);
    expect(end.status, end.err + end.out).toBe(0);
    const report = reportSchema.parse(JSON.parse(end.out));
    expect(report.verifiedWrites?.lost).toBe(0);
    return report;
  }

  async function expectWhole(...members: readonly string[]): Promise<void> {
    const end = await lab.cli('status', '--output', 'json');
    const status = statusSchema.parse(JSON.parse(end.out));
    expect(status).toMatchObject({ failureTolerance: 1, members: members.map((address) => ({ address })) });
    expect(status).not.toHaveProperty('next');
    expect(JSON.parse(await lab.on(agent, 'cat /opt/mesosphere/etc/master_list'))).toEqual(members);
  }

  test('a replacement that was abandoned after its first update is undone', async () => {
    await killedAfter('1.3', second, spares[0]);
    await abandon();
    await finishes('apply', '--target', masters.join());
    await expectWhole(...masters);
  });

  test('a replacement that was abandoned after its install is finished', async () => {
    await killedAfter('1.4', second, spares[1]);
    await abandon();
    await finishes('apply', '--target', [first, spares[1], third].join());
    await expectWhole(first, spares[1], third);
  });

  test('a run goes on without a master that is gone, and its report names the replacement', async () => {
    await killedAfter('1.4', spares[1], spares[2]);
    await lab.order('kill', first);
    const stopped = await lab.cli('resume', '--output', 'json');
    expect(stopped.err).toMatch(new RegExp(`succession resume \\S+ --gone ${first}\n`));
    const { lost } = await finishes('resume', '--gone', first);
    const repair = lost?.commands[0]?.command.replace('NEW_HOST', spares[3]) ?? '';
    await finishes(...repair.split(' ').slice(1));
    await expectWhole(spares[3], spares[2], third);
  });
});
