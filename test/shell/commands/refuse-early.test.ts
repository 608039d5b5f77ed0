import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { type CommandEnd, run } from '../../support/commands/command.js';
import { fakeCluster, type FakeCluster, put } from '../../support/zookeeper/fake-host.js';

const members = 'server.1=127.0.0.1:2:3\nserver.2=127.0.0.2:2:3\n';
const settings = 'tickTime=2000\nclientPortAddress=127.0.0.1\n';

let fake: FakeCluster;
beforeEach(() => {
  fake = fakeCluster({});
});
afterEach(() => fake.remove());

/** The process id of a running server: this process. */
function startServer(address: string): void {
  put(join(fake.home(address), 'run'), `${process.pid}\n`);
}

/** Two members with this `zoo.cfg`, a new host, and a plan to replace the second member. */
async function planWith(
  text: string,
  change: () => void = () => undefined,
  newMember = '10.0.0.3',
): Promise<CommandEnd> {
  for (const [index, address] of ['10.0.0.1', '10.0.0.2'].entries()) {
    put(join(fake.home(address), 'conf/zoo.cfg'), text);
    put(join(fake.home(address), 'data/myid'), `${index + 1}\n`);
    startServer(address);
  }
  change();
  const file = join(fake.home('10.0.0.3'), '..', 'succession.yaml');
  writeFileSync(file, renderClusterFile(fake.cluster));
  return run(fake.home('10.0.0.3'), 'plan', '--cluster', file, '--replace', `10.0.0.2=${newMember}`);
}

describe('plan refuses a server list that the run could not rewrite, with file and line', () => {
  test.each([
    [
      'a missing file for the list',
      `${settings}dynamicConfigFile=/etc/zoo.cfg.dynamic\n`,
      '10.0.0.1',
      /dynamicConfigFile/,
    ],
    [
      "a wildcard address that is not the member's own",
      `${settings}${members.replace('127.0.0.1', '0.0.0.0')}`,
      '10.0.0.2',
      /wildcard/,
    ],
  ])('%s', async (_, text, member, reason) => {
    const end = await planWith(text);
    expect(end).toMatchObject({ status: 5, out: '' });
    expect(end.err).toContain(`${join(fake.home(member), 'conf/zoo.cfg')}:3`);
    expect(end.err).toMatch(reason);
  });
});

test('plan names a new member that the cluster file does not list under hosts', async () => {
  const end = await planWith(`${settings}clientPort=1\n${members}`, undefined, '10.0.0.9');
  expect(end).toMatchObject({ status: 2, out: '' });
  expect(end.err).toMatch(/10\.0\.0\.9.*succession\.yaml.*hosts/);
});

test('plan reports what a new host lacks, and still prints the plan', async () => {
  const data = join(fake.home('10.0.0.3'), 'data');
  put(data, 'a file where the folder must be');
  const end = await planWith(`${settings}clientPort=1\n${members}`);
  expect(end).toMatchObject({ status: 0 });
  expect(end.out).toMatch(/^Not ready: 10\.0\.0\.3: /);
  expect(end.out).toContain('Before apply, ');
  expect(end.out).toContain(data);
});

test.each(['10.0.0.1', '10.0.0.2'])(
  'plan refuses a member whose zoo.cfg it can not read: %s',
  async (member) => {
    const file = join(fake.home(member), 'conf/zoo.cfg');
    const end = await planWith(`${settings}clientPort=1\n${members}`, () => {
      rmSync(file);
      // Root can read every file. A folder in its place fails for root too.
      mkdirSync(file);
    });
    expect(end).toMatchObject({ status: 5, out: '' });
    expect(end.err).toMatch(new RegExp(`${member}: can't read`));
  },
);
