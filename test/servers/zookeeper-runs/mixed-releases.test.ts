// @module-tag long
// Swaps the machines of a real ensemble of 3.4 one by one, for hosts with a later release of 3.4.

import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { hostDirectory } from '../../../src/lab/processes/lab-files.js';
import { labInstallCommand, offerVersions } from '../../../src/lab/processes/lab-versions.js';
import { distributionFor } from '../../../src/operations/rehearsal/rehearsal-lab.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { beginKilled, run } from '../../support/commands/command.js';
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

test('with 3.4 and 3.5 together, the remedy of the refused replacement leads to it', async () => {
  const lab = await testLab(members, spares, '3.4.14', 500);
  onTestFinished(() => lab.end());
  const { directory, clusterFile } = lab.lab;
  await offerVersions(directory, [await distributionFor('3.5.10')]);
  const apply = (...job: string[]) => ['apply', ...job, '--cluster', clusterFile, '--yes'];
  const upgrade = (to: string) => apply('--upgrade-to', to, '--while-stopped', labInstallCommand);
  await beginKilled(lab.home, { begins: 'step-done' }, upgrade('3.5.10')).end;
  expect((await run(lab.home, 'runs', '--abandon', ...(await listRuns(lab.home)))).status).toBe(0);
  await copyFile(
    join(directory, 'versions/3.5.10'),
    join(hostDirectory(directory, '10.0.0.15'), 'classpath'),
  );
  const replace = apply('--replace', '10.0.0.10=10.0.0.15');

  const { status, out, err } = await run(lab.home, ...replace);
  expect(status, err).toBe(3);
  const release = /--upgrade-to\s+(\S+)/.exec(out + err)?.[1] ?? expect.fail(out + err);
  for (const job of [upgrade(release), replace]) {
    const end = await run(lab.home, ...job);
    expect(end.status, end.out + end.err).toBe(0);
  }
}, 600_000);
