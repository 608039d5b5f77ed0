// @module-tag long
// Swaps the machines of a real ensemble of 3.4 one by one, for hosts with a later release of 3.4.

import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hostDirectory } from '../../../src/lab/processes/lab-files.js';
import { offerVersions } from '../../../src/lab/processes/lab-versions.js';
import { distributionFor } from '../../../src/operations/rehearsal/rehearsal-lab.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { run } from '../../support/commands/command.js';
import { testLab } from '../../support/zookeeper/lab.js';

// The ids of this lab follow the sorted addresses, so each new host takes the place of the old one.
const members = ['10.0.0.10', '10.0.0.20', '10.0.0.30'];
const spares = ['10.0.0.15', '10.0.0.25'];

test.each(['3.4.8', '3.4.10'])(
  'after the first new host among members of %s, each further job has a plan',
  async (release) => {
    const lab = await testLab(members, spares, release, 500);
    onTestFinished(() => lab.end());
    const { directory } = lab.lab;
    await offerVersions(directory, [await distributionFor('3.4.14')]);
    for (const spare of spares)
      await copyFile(join(directory, 'versions/3.4.14'), join(hostDirectory(directory, spare), 'classpath'));

    for (const job of [
      ['--replace', '10.0.0.10=10.0.0.15'],
      ['--rebuild', '10.0.0.20'],
      ['--replace', '10.0.0.20=10.0.0.25'],
      ['--restart'],
    ]) {
      const end = await run(
        lab.home,
        ...(await lab.plan(...job)),
        '--confirm',
        lab.lab.cluster.name,
        '-o',
        'json',
      );
      expect(end.status, `${job.join(' ')}: ${end.err}`).toBe(0);
      expect(reportSchema.parse(JSON.parse(end.out))).toMatchObject({ verifiedWrites: { lost: 0 } });
    }
  },
  600_000,
);
