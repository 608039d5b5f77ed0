// The start of a server gives it another server list, as the entry point of a new container does.
// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { hostDirectory } from '../../../src/lab/processes/lab-files.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { cases, sweep } from '../../support/all-cases.js';
import { begin, type CommandEnd, run } from '../../support/commands/command.js';
import { offeredIn, typeOffered } from '../../support/commands/offered.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';
import { addObserver } from '../../support/zookeeper/observer.js';

const first = '10.0.0.1';
const members = [first, '10.0.0.2', '10.0.0.3'];
let place: TestLab;
afterEach(() => place.end());

const platform = () => zookeeperPlatform(place.lab.cluster, localTransport());

/** Each start on `host` edits its `zoo.cfg` with sed, and runs `after`. Returns what ends that. */
function editAtStart(edit: string, after = ':', host = first): () => void {
  const file = join(hostDirectory(place.lab.directory, host), 'ctl');
  const text = readFileSync(file, 'utf8');
  const start = `  start) sed -i '${edit}' "$home/conf/zoo.cfg"; send_order; ${after} ;;\n  stop |`;
  writeFileSync(
    file,
    text.replace('  start | stop |', () => start),
  );
  return () => writeFileSync(file, text);
}

async function expectStopped(end: CommandEnd): Promise<void> {
  expect(end.status, end.err).toBe(4);
  const hosts = await Promise.all(members.map((member) => platform().observeHost(member, never)));
  expect(hosts).toMatchObject([{ running: false }, { running: true }, { running: true }]);
  const { out } = await run(place.home, 'show', '-o', 'json');
  expect(JSON.parse(out)).toMatchObject({ failure: { code: 'wrong-member' } });
  expect(out).toContain(`has stopped ${first}`);
}

async function expectRebuilt({ err }: CommandEnd): Promise<void> {
  const [, name] = offeredIn(err, 'resume');
  await typeOffered(place.home, err, `rollback ${name} --down`, '--yes');
  await typeOffered(place.home, err, 'apply', '--yes', '--confirm', 'test');
  expect(await run(place.home, 'status', '--cluster', place.lab.clusterFile)).toMatchObject({ status: 0 });
}

test.each(cases([['no list', '3.4.14', '/^server/d']], [['only its own line', '3.10.0', '/^server.[23]/d']]))(
  'a server that starts with %s is stopped, and the printed commands repair it: %s',
  async (_, version, edit) => {
    place = await testLab(members, [], version, 500);
    const correct = editAtStart(edit);
    const end = await run(place.home, ...(await place.plan('--restart', first)));
    await expectStopped(end);
    correct();
    await expectRebuilt(end);
  },
);

test(
  'a server that starts with another list is stopped, and the run goes on with the right list',
  sweep,
  async () => {
    place = await testLab(members, [], null, 500);
    const zooCfg = join(hostDirectory(place.lab.directory, first), 'conf/zoo.cfg');
    const right = readFileSync(zooCfg);
    const correct = editAtStart('/^server.2/d');
    const end = await run(place.home, ...(await place.plan('--restart', first)));
    await expectStopped(end);
    correct();
    writeFileSync(zooCfg, right);
    const resumed = await run(place.home, 'resume');
    expect(resumed.status, resumed.err).toBe(0);
  },
);

test('`resume` stops the standalone server that a killed run has started', async () => {
  place = await testLab(members, [], null, 500);
  const correct = editAtStart('/^server/d', 'for _ in {1..600}; do [ -e "$home/go" ] || sleep 0.1; done');
  const apply = begin(place.home, await place.plan('--restart', first));
  await expect
    .poll(() => platform().observeService(first, never), { timeout: 60_000 })
    .toMatchObject({ mode: 'standalone' });
  apply.child.kill('SIGKILL');
  writeFileSync(join(hostDirectory(place.lab.directory, first), 'go'), '');
  await apply.end;
  const end = await run(place.home, 'resume');
  await expectStopped(end);
  correct();
  await expectRebuilt(end);
});

test.each(cases(['a new member'], ['an observer']))(
  '%s that starts without a list is stopped',
  sweep,
  async (role) => {
    const further = '10.0.0.4';
    place = await testLab(members, [further], null, 500);
    if (role === 'an observer') await addObserver(place.lab, further, 4);
    editAtStart('/^server/d', ':', further);
    const change = role === 'an observer' ? ['--restart', further] : ['--replace', `10.0.0.3=${further}`];
    const end = await run(place.home, ...(await place.plan(...change)));
    expect(end.err).toContain(`has stopped ${further}`);
    const hosts = await Promise.all([...members, further].map((one) => platform().observeHost(one, never)));
    expect(hosts).toMatchObject([true, true, true, false].map((running) => ({ running })));
  },
);
