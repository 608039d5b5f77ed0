// If the outgoing member dies while the new one copies the data, the run continues as a recovery with the copied data.
// @module-tag long

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { orderServer } from '../../../src/lab/processes/lab.js';
import { cases } from '../../support/all-cases.js';
import { begin } from '../../support/commands/command.js';
import { testLab } from '../../support/zookeeper/lab.js';

const newMember = '10.0.0.25';

test.each(cases([['the leader', '10.0.0.3']], [['a follower', '10.0.0.2']]))(
  '%s dies during the seed of its successor',
  async (_, outgoing) => {
    const lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], [newMember], null, 300);
    try {
      const apply = await lab.plan('--replace', `${outgoing}=${newMember}`);
      const running = begin(lab.home, [...apply, '-o', 'json']);
      // The process of the seed has started, and has no data yet.
      await running.says('"kind":"step-acted"');
      await orderServer(lab.lab.directory, 'kill', outgoing);
      const end = await running.end;
      expect(end.status, end.err).toBe(0);
      expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });

      const steps = end.err.matchAll(
        /"kind":"step-intent","step":{"id":"[\d.]+","kind":"(\w+)","host":"([\d.]+)"/g,
      );
      expect([...steps].slice(0, 3).map(([, kind, host]) => `${kind} ${host}`)).toEqual([
        `seed ${newMember}`,
        `fence ${outgoing}`,
        `install ${newMember}`,
      ]);
      const log = await readFile(
        join(lab.lab.directory, 'hosts', newMember, 'logs', 'zookeeper.log'),
        'utf8',
      );
      const copies = [...log.matchAll(/Getting a (snapshot|diff) from/g)];
      expect(copies.map(([, kind]) => kind).slice(0, 2)).toEqual(['snapshot', 'diff']);
    } finally {
      await lab.end();
    }
  },
);
