// A firewall that appears in the last step, and only blocks the way from a master to an agent. Mesos lists that agent as active.
// @module-tag long

import { expect, onTestFinished, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { keepingTasks, startFramework } from '../../support/dcos-lab/mesos-tasks.js';

const [outgoing, added, hidden] = ['172.31.31.133', '172.31.31.150', '172.31.21.5'];
const staying = ['172.31.27.182', '172.31.27.57'];
const agents = ['172.31.20.11', hidden];
const firewall = `nft 'add table inet site; add chain inet site c { type filter hook output priority 0; }
add rule inet site c ip daddr ${hidden} tcp dport 5051 drop'`;

test.skipIf(whyNoHosts() !== null)(
  'it stops the run, whose rollback keeps the quorum and the tasks',
  async () => {
    const masters = [...staying, outgoing];
    const lab = await dcosLab({
      version: '1.9.10',
      variant: 'open',
      profile: 'centos7',
      mesos: 'real',
      masters,
      spares: [added],
      privateAgents: agents,
    });
    onTestFinished(() => lab.end());
    await keepingTasks(lab, agents, async () => {
      const batch = await startFramework(lab, agents, { count: 1 });
      const command = lab.begin('apply', '--replace', `${outgoing}=${added}`, '--yes', '--ignore', 'audit');
      await command.says('preflight done');
      await batch.stop();
      await command.says(' 1.5 ');
      await lab.on(added, firewall);
      const stopped = await command.end;
      expect([stopped.status, stopped.err]).toEqual([
        4,
        expect.stringContaining(`port 5051 of the agent ${hidden}`),
      ]);

      const end = await lab.cli('rollback', '--yes', '--output', 'json');
      expect(end.status, end.err).toBe(0);
      const { stages } = reportSchema.parse(JSON.parse(end.out));
      expect(stages.at(-1)?.steps.filter(({ kind }) => kind === 'stop')).toMatchObject([{ host: added }]);
    });

    for (const master of masters) await lab.on(master, firewall);
    expect((await lab.cli('status')).out.replaceAll(/\s+/g, ' ')).toMatch(
      /At risk: .*does not reach port 5051/,
    );
    const check = await lab.cli('agents', '--check', '--cluster', lab.clusterFile, '--output', 'json');
    expect([check.status, JSON.parse(check.out)]).toMatchObject([5, { left: [{ agent: hidden }] }]);
  },
);
