// @module-tag long

import { expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { dcosLab } from '../../support/dcos-lab/dcos-lab.js';

const [outgoing, added, dead] = ['172.31.31.133', '172.31.31.150', '172.31.20.10'];
const living = Array.from({ length: 9 }, (_, index) => `172.31.20.${11 + index}`);

test.skipIf(whyNoHosts() !== null)(
  'one dead agent of ten, which Mesos still lists, stops no replacement',
  async () => {
    const lab = await dcosLab({
      version: '1.9.10',
      variant: 'open',
      profile: 'coreos',
      masters: ['172.31.27.182', '172.31.27.57', outgoing],
      spares: [added],
      privateAgents: [dead, ...living],
      timing: { mesosPingMs: 15_000 },
    });
    onTestFinished(() => lab.end());
    await lab.order('partition', dead);
    const { tasks, approvals } = await lab.change('--replace', `${outgoing}=${added}`);
    expect(approvals.filter(({ given }) => given?.via !== 'timer')).toEqual([]);
    expect(tasks[0]?.outputs.mesosBefore?.agents.toSorted()).toEqual(living);
    expect(tasks.at(-1)?.outputs.mesosAfter?.agents.toSorted()).toEqual(living);
    expect(tasks.find(({ kind }) => kind === 'agents')?.outputs.agentsLeft).toMatchObject([{ agent: dead }]);
  },
);
