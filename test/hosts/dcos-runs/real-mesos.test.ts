// One of five masters is replaced, and one is recovered, with real Mesos. resize.test.ts and rollback.test.ts have it too.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { dieHard } from '../../support/dcos-lab/dcos-trouble.js';
import { mesosHistory, overlaps } from '../../support/dcos-lab/mesos-history.js';
import { keepingRegistry } from '../../support/dcos-lab/mesos-registry.js';
import { keepingTasks } from '../../support/dcos-lab/mesos-tasks.js';
import { expectRunbookEnding } from '../../support/dcos-lab/runbook-ending.js';

const staying = ['172.31.16.60', '172.31.18.152', '172.31.29.82'];
const [outgoing, forOutgoing] = ['172.31.31.63', '172.31.31.70'];
const [lost, forLost] = ['172.31.22.240', '172.31.22.250'];
const agents = ['172.31.20.11', '172.31.21.5'];

describe.skipIf(whyNoHosts() !== null)('five masters of DC/OS 1.9.10 with real Mesos', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      variant: 'open',
      profile: 'coreos',
      mesos: 'real',
      masters: [...staying, outgoing, lost],
      spares: [forOutgoing, forLost],
      privateAgents: agents.slice(0, 1),
      publicAgents: agents.slice(1),
    });
  });
  afterAll(() => lab.end());

  /** Also fails if Mesos had two leaders, or if a leader ended because it could not read or write its registry. */
  async function watch(masters: readonly string[], job: () => Promise<void>): Promise<void> {
    const since = Math.floor(Date.now() / 1000);
    await keepingRegistry(lab, masters, agents, job);
    expect(overlaps(await mesosHistory(lab, masters))).toEqual([]);
    const timeouts = `journalctl -q -u dcos-mesos-master --since @${since} | sed -n '/Failed to perform/p'`;
    for (const master of masters) expect(await lab.on(master, `set -o pipefail; ${timeouts}`)).toBe('');
  }

  test('a running master is replaced, with kill -9 in the second update', async () => {
    const plan = await lab.plan('--replace', `${outgoing}=${forOutgoing}`);
    await keepingTasks(lab, agents, () =>
      watch([...staying, lost, outgoing, forOutgoing], async () => {
        const command = lab.begin('apply', plan, '--yes', '--ignore', 'audit');
        await command.tells(/ 1\.\d+ update (\S+):[^]* 1\.\d+ update (?!\1:)\S+:/);
        await dieHard(command);
        const end = await lab.cli('resume', '--output', 'json');
        expect(end.status, end.err).toBe(0);
        const report = reportSchema.parse(JSON.parse(end.out));
        expect(report.verifiedWrites?.lost).toBe(0);
        expectRunbookEnding(report);
      }),
    );
  });

  test('a master that has lost its power is replaced', async () => {
    await keepingTasks(lab, agents, async () => {
      await lab.order('kill', lost);
      await watch([...staying, forOutgoing, forLost], async () => {
        expectRunbookEnding(await lab.change('--gone', lost, '--replace', `${lost}=${forLost}`));
      });
    });
  });
});
