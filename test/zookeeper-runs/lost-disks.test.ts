// Five real members, of which two lose their disks at once, and an observer that loses its disk during a run.

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema, type RunReport } from '../../src/output/report/report.js';
import { hostView } from '../../src/platforms/zookeeper/host/host-view.js';
import { localTransport } from '../../src/remote/local.js';
import { allCases } from '../support/all-cases.js';
import { beginKilled, run } from '../support/commands/command.js';
import { type TestLab, testLab } from '../support/zookeeper/lab.js';
import { addObserver, rolesIn, statusIn } from '../support/zookeeper/observer.js';
import { never } from '../support/zookeeper/temporary-lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'];
const observer = '10.0.0.9';

describe.runIf(allCases)('lost disks', () => {
  let lab: TestLab;
  beforeAll(async () => {
    lab = await testLab(members, [observer], null, 500);
  });
  afterAll(() => lab.end());

  async function loseDisk(address: string): Promise<void> {
    const { commands, dataDirectory } = hostView(lab.lab.cluster, address) ?? expect.fail(address);
    const script = `${commands.stop}; rm -rf ${dataDirectory}/version-2`;
    const result = await localTransport().run('', script, { timeoutMs: 30_000, signal: never });
    expect(result).toMatchObject({ status: 0 });
  }

  /** Types a command with the consent to its risks. */
  async function finishes(command = 'no command was printed'): Promise<RunReport> {
    const consent = ['--yes', '--confirm', lab.lab.cluster.name];
    const end = await run(lab.home, ...command.split(' ').slice(1), ...consent, '-o', 'json');
    expect(end.status, end.err).toBe(0);
    const report = reportSchema.parse(JSON.parse(end.out));
    expect(report).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
    return report;
  }

  test('the command that status prints rebuilds two members, and starts neither without its data', async () => {
    const followers = (await statusIn(lab)).members.filter(({ mode }) => mode === 'follower');
    for (const { address } of followers.slice(0, 2)) await loseDisk(address);
    const { stages } = await finishes((await statusIn(lab)).next?.[0]?.command);
    expect(stages.map(({ steps }) => steps.map(({ kind }) => kind))).toEqual([
      ['seed', 'install'],
      ['seed', 'install'],
    ]);
    expect(await statusIn(lab)).toMatchObject({ failureTolerance: 2 });
  });

  test('a run goes on without a lost observer, and its report names the rebuild', async () => {
    await addObserver(lab.lab, observer, 9);
    const change = ['apply', '--cluster', lab.lab.clusterFile, '--restart', '--yes', '--no-backup'];
    await beginKilled(lab.home, { begins: 'step-done restart' }, change).end;
    await loseDisk(observer);
    const report = await finishes(`succession resume --down ${observer}`);
    await finishes(report.lost?.commands[0]?.command);
    expect(await rolesIn(lab)).toContain(`9 ${observer} observer`);
  });
});
