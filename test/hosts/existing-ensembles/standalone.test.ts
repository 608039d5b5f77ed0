// A standalone server under systemd, with the file of Kafka's release, becomes an ensemble over SSH.
// @module-tag sweep

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { quickJava } from '../../../src/lab/processes/quick-java.js';
import { quote } from '../../../src/remote/quote.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type HostsLab, hostsLab } from '../../support/dcos-lab/hosts-lab.js';
import { jarsOf } from '../../support/existing-ensembles/ensemble.js';
import { type NamedHosts, nameHosts } from '../../support/existing-ensembles/named-hosts.js';
import { java } from '../../support/existing-ensembles/service.js';
import { services } from '../../support/existing-ensembles/service-managers.js';

const addresses = ['10.77.0.11', '10.77.0.12', '10.77.0.13', '10.77.0.14'];
const properties = '/etc/kafka/zookeeper.properties';
const kafka = 'dataDir=/var/lib/zookeeper\nclientPort=2181\nmaxClientCnxns=0\nadmin.enableServer=false\n';
const mode = `timeout 10 bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181; printf srvr >&3; cat <&3' 2>/dev/null | grep ^Mode`;
const waitServing = `n=0; until ${mode}; do n=$((n + 1)); [ $n -lt 300 ] || exit 1; sleep 0.4; done`;
const flat = (text: string) => text.replace(/\s+/g, ' ');

describe.runIf(whyNoHosts() === null)('on real hosts', () => {
  let lab: HostsLab;
  let hosts: NamedHosts;
  let shell: string;
  const fileOf = (name: string) => join(hosts.home, `${name}.yaml`);
  const init = (host: string, name: string) =>
    hosts.cli(
      'init',
      host,
      '--name',
      'zk',
      '--ssh-config',
      join(hosts.home, '.ssh/config'),
      '--output-file',
      fileOf(name),
    );
  const apply = (name: string, ...change: string[]) =>
    hosts.cli('apply', '--cluster', fileOf(name), ...change, '--confirm', 'zk', '--yes', '-o', 'json');
  const grow = ['--add', 'zk2', '--add', 'zk3'];

  beforeAll(async () => {
    const { here, there, classPath } = await jarsOf('3.8');
    const [bootstrap, ...masters] = addresses;
    const dcos = { version: '1.9.10', variant: 'open' };
    const shared = [{ here, there }];
    lab = await hostsLab(
      { schema: 'succession.hosts-lab/1', name: 'alone', dcos, bootstrap, masters, shared },
      '--bare',
    );
    hosts = await nameHosts(lab, addresses);
    shell = `${java} ${quickJava.join(' ')} -cp ${classPath} org.apache.zookeeper.ZooKeeperMain 2>/dev/null`;
    const define = services.Confluent.define({
      classPath,
      javaOptions: ['-Xmx128m', ...quickJava].join(' '),
    });
    const prepare = `set -e\nmkdir -p /var/lib/zookeeper\n${define}\nprintf %s ${quote(kafka)} >${properties}`;
    await Promise.all(hosts.names.map((name) => hosts.on(name, prepare)));
    await hosts.on('zk1', `${services.Confluent.start}\n${waitServing}`);
    await hosts.on('zk1', `{ echo create /app; seq -f 'create /app/%g' 50; echo quit; } | ${shell}`);
  });

  afterAll(() => lab?.end());

  test('init, faults before the restart, a list that was added by hand, and the growth', async () => {
    const list = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('');
    for (const id of [1, 2, 3])
      await hosts.on(
        `zk${id}`,
        `printf %s ${quote(list)} >>${properties}; echo ${id} >/var/lib/zookeeper/myid`,
      );
    const byHand = await init('zk1', 'by-hand');
    expect(byHand.err).toContain(
      'zk2: its ZooKeeper server is stopped, and no data were found. Do not start it',
    );
    expect(flat(byHand.out)).toContain('succession apply --add zk2 --add zk3');
    expect(flat(byHand.out)).toContain('on zk2 and zk3, while no server runs there, rename version-2');

    await hosts.on('zk1', `sed -i '/^server/d' ${properties}; rm /var/lib/zookeeper/myid`);
    const found = await init('zk1', 'alone');
    expect(found.status, found.err).toBe(0);
    expect(found.out).toContain('zk1 runs standalone');
    const process = () => hosts.on('zk1', 'systemctl show -p MainPID confluent-zookeeper');
    const before = await process();

    // As Debian's installer writes it.
    await hosts.on(
      'zk1',
      `cp /etc/hosts /tmp/hosts; { echo 127.0.1.1 zk1; grep -v zk1 /tmp/hosts; } >/etc/hosts`,
    );
    const hidden = await apply('alone', ...grow);
    expect(hidden.status, hidden.err).toBe(5);
    expect(hidden.err).toContain('zk1 is 127.0.1.1');
    await hosts.on('zk1', 'cat /tmp/hosts >/etc/hosts');

    const rule =
      'table inet test { chain in { type filter hook input priority 0; tcp dport 3888 reject with tcp reset; }; }';
    await hosts.on('zk3', `echo ${quote(rule)} | nft -f -`);
    const blocked = await apply('alone', ...grow);
    expect(blocked.status, blocked.err).toBe(4);
    expect(flat(blocked.err)).toContain("zk1 can't reach port 3888 of zk3");
    expect(await process()).toBe(before);
    await hosts.on('zk3', 'nft delete table inet test');

    // The host starts the server of the test, which has no vote.
    await lab.order('reboot', '10.77.0.12');
    const end = await hosts.cli('resume', '-o', 'json');
    expect(end.status, end.err).toBe(0);
    expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
    for (const name of ['zk1', 'zk2', 'zk3'])
      expect(await hosts.on(name, `${shell} getAllChildrenNumber /app`), name).toMatch(/^50$/m);
    const status = await hosts.cli('status', '--cluster', fileOf('alone'));
    expect(status.out).toContain('The ensemble tolerates 1 failure');
  });

  test('a member of that ensemble is left alone when another cluster names it by mistake', async () => {
    await hosts.on('zk4', `${services.Confluent.start}\n${waitServing}`);
    await init('zk4', 'other');
    const refused = await apply('other', '--add', 'zk2');
    expect(refused.status, refused.err).toBe(5);
    expect(refused.err).toContain('zk2 serves in another ensemble (zk1, zk2, zk3)');
    expect(refused.err).not.toMatch(/empty|stop it|stop that/);

    await hosts.on('zk4', services.Confluent.stop);
    const status = await hosts.cli('status', '--cluster', fileOf('other'));
    expect(status.out, status.err).toContain('stopped');
  });
});
