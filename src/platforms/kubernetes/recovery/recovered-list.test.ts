import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { storedSet } from '../../../../test/support/kubernetes-objects.js';
import { put } from '../../../../test/support/zookeeper/fake-host.js';
import { invariant } from '../../../model/invariant.js';
import { localTransport } from '../../../remote/local.js';
import type { Transport } from '../../../remote/transport.js';
import type { RecoveryContext } from '../../../servers/recovery/recovery-driver.js';
import { setHosts } from '../observe/set-hosts.js';
import { writeRecoveredList } from './recovered-list.js';

const line = (id: number, role: string) =>
  `server.${id}=zk-${id - 1}.zk-headless.default.svc.cluster.local:2888:3888:${role};0.0.0.0:2181\n`;

test('a recovery gives an empty pod and a pod with an old list the same voters, also if it is repeated', async () => {
  const top = mkdtempSync(join(tmpdir(), 'claims-'));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const stored = storedSet();
  invariant(stored.found.servers !== null, 'the stored file has servers');
  // Each script gets the folder of its pod as its working folder.
  const data = '/proc/self/cwd';
  const paths = { dataDirectory: data, dataLogDirectory: data, configuration: `${data}/conf/zoo.cfg` };
  const servers = { ...stored.found.servers, ...paths };
  const set = setHosts({ ...stored, found: { ...stored.found, servers } });
  const local = localTransport();
  const transport: Transport = {
    ...local,
    run: (host, command, options) => local.run(host, `cd ${top}/${host.split('.')[0]}\n${command}`, options),
  };
  const targets = ['zk-0', 'zk-1'];
  for (const pod of targets) put(join(top, pod, 'succession.recovery'), 'run\n');
  put(
    join(top, 'zk-0/conf/zoo.cfg'),
    `dynamicConfigFile=${data}/conf/old\nreconfigEnabled=true\nstandaloneEnabled=false\n`,
  );
  put(join(top, 'zk-0/conf/old'), line(1, 'participant') + line(3, 'observer'));
  put(join(top, 'zk-0/conf/zoo.cfg.dynamic.next'), line(3, 'participant'));
  const work = {
    hosts: { cluster: set.cluster, transport, signal: new AbortController().signal, run: 'run' },
    plan: { to: targets.map((address, n) => ({ id: n + 1, address })) },
    targets,
  } as unknown as RecoveryContext;

  for (const turn of ['first', 'repeated']) {
    expect(await writeRecoveredList(set, servers, work), turn).toMatchObject({ kind: 'done' });
    for (const pod of targets) {
      const text = (file: string) => readFileSync(join(top, pod, file), 'utf8');
      expect(text('zoo.cfg.dynamic')).toBe(line(1, 'participant') + line(2, 'participant'));
      expect(text('conf/zoo.cfg')).toBe(
        `reconfigEnabled=true\nstandaloneEnabled=false\ndynamicConfigFile=${data}/zoo.cfg.dynamic\n`,
      );
    }
  }
  expect(existsSync(join(top, 'zk-0/conf/zoo.cfg.dynamic.next'))).toBe(false);
});
