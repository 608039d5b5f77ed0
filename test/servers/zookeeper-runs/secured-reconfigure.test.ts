// Reconfiguration where clients use TLS only. A server opens the client port of its line in the server list without TLS, so a new
// member must start again after its line was added.
// @module-tag long

import { writeFile } from 'node:fs/promises';
import { afterEach, expect, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { cases } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { allowTlsOnly } from '../../support/zookeeper/tls-lab.js';

const newMember = '10.0.0.4';
const plainPort = 12_181;
/** On a busy machine, the first TLS handshakes of a server take many seconds. */
const limitMs = 180_000;
let lab: TestLab;

afterEach(() => lab.end());

test.each(
  cases(
    [{ version: '3.9', lines: 'no client port', client: '' }],
    [
      { version: '3.8', lines: 'another port without TLS', client: `;${plainPort}` },
      { version: '3.8', lines: 'no client port', client: '' },
    ],
  ),
)('$version, $lines in the list: a member is replaced, and the new one can start again', async (one) => {
  const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
  lab = await testLab(members, [newMember], one.version, 1000, { reconfig: true, idPolicy: 'explicit' });
  const { cluster, security } = await allowTlsOnly(lab, (text, dial) =>
    one.client === '' ? text : `${text}clientPort=${plainPort}\nclientPortAddress=${dial}\n`,
  );
  const secured = { ...cluster, security };
  await writeFile(lab.lab.clusterFile, renderClusterFile(secured));
  expect(await waitServing(secured, members, limitMs)).toEqual([]);
  const end = await run(lab.home, ...(await lab.plan('--replace', `10.0.0.2=${newMember}`)), '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  await orderServer(lab.lab.directory, 'kill', newMember);
  await orderServer(lab.lab.directory, 'start', newMember);
  expect(await waitServing(secured, [newMember], limitMs)).toEqual([]);
  const seen = await zookeeperPlatform(secured, localTransport()).observeHost(
    newMember,
    AbortSignal.timeout(9000),
  );
  expect(seen).toMatchObject({ ensemble: [{ id: 1 }, { id: 3 }, { id: 4 }] });
});
