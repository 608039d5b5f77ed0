// Replaces a member on hosts that OpenRC has booted.
// @module-tag long

import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { readServers } from '../../../src/servers/member/discover/read-servers.js';
import {
  commandsFor,
  detectService,
  serviceManagers,
} from '../../../src/platforms/zookeeper/managers/registry.js';
import type { Transport } from '../../../src/remote/transport.js';
import { cases } from '../../support/all-cases.js';
import { type HostsLab, hostsLab } from '../../support/dcos-lab/hosts-lab.js';
import { debianPackages } from '../../support/existing-ensembles/debian-packages.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';
import { services } from '../../support/existing-ensembles/service-managers.js';

const hosts = ['10.77.9.11', '10.77.9.12', '10.77.9.13', '10.77.9.14'] as const;
const [first, old, , fresh] = hosts;
const lacking = whyNoHosts();
/** The process of the server. supervise-daemon has its arguments too. */
const java = 'pgrep -x java';

describe.skipIf(lacking !== null)(`on real hosts${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  let lab: HostsLab;

  beforeEach(async () => {
    const { here, there } = await jarsOf('3.8');
    const [bootstrap, ...masters] = hosts;
    const file = {
      schema: 'succession.hosts-lab/1',
      name: 'openrc',
      dcos: { version: '1.9.10', variant: 'open' },
      bootstrap,
      masters,
      shared: [await debianPackages(services.OpenRC.packages ?? []), { here, there }],
    };
    lab = await hostsLab(file, '--bare');
  });

  // The lab shuts hosts down and reboots them with signals that only systemd knows. So the test cuts the power.
  afterEach(async () => {
    await Promise.allSettled(hosts.map((host) => lab.order('kill', host)));
    await lab?.end();
  });

  async function commandsOn(host: string) {
    const transport: Transport = {
      run: async (_, script) => ({
        kind: 'exited',
        status: 0,
        stdout: await lab.on(host, script),
        stderr: '',
      }),
      close: () => Promise.resolve(),
    };
    const found = await readServers(
      { transport, signal: new AbortController().signal },
      host,
      serviceManagers,
    );
    const [server] = found.kind === 'read' ? found.servers : [];
    if (server === undefined) throw new Error(JSON.stringify(found));
    return commandsFor(detectService(server), server.configuration);
  }

  const statusOf = async (host: string, command: string) =>
    Number(await lab.on(host, `(${command}\n) >/dev/null 2>&1 && echo 0 || echo $?`));

  test.each(cases(['OpenRC'], ['OpenRC with supervise-daemon']))('%s', async (manager) => {
    const combination = { manager, version: '3.8', security: 'plain' } as const;
    const folder = mkdtempSync(join(lab.home, 'combination-'));
    await startEnsemble(lab, hosts, combination, await jarsOf('3.8'), secure('plain', folder, hosts));

    const file = join(folder, 'succession.yaml');
    const access = ['--name', 'test', '--ssh-config', join(lab.folder, 'ssh_config')];
    const init = await lab.cli('init', first, ...access, '--output-file', file);
    expect(init.status, init.err).toBe(0);
    expect(readFileSync(file, 'utf8').match(/started by: .*/g)).toEqual([
      'started by: OpenRC, as the service zookeeper',
    ]);

    const change = ['--replace', `${old}=${fresh}`, '--yes', '--output', 'json'];
    const end = await lab.cli('apply', '--cluster', file, ...change);
    expect(end.status, end.err).toBe(0);
    expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
    const state = `rc-service zookeeper status; ls /etc/runlevels/*/zookeeper 2>/dev/null; true`;
    expect(await lab.on(old, state)).toBe(' * status: stopped\n');
    expect(await lab.on(fresh, state)).toBe(' * status: started\n/etc/runlevels/default/zookeeper\n');
    // Kafka needs the service, and still runs.
    for (const host of [first, old]) expect(await statusOf(host, 'rc-service kafka status')).toBe(0);

    for (const order of ['kill', 'start'])
      await Promise.all([old, fresh].map((host) => lab.order(order, host)));
    const booted = 'until [ -e /run/booted ]; do sleep 0.2; done';
    expect(await lab.on(old, `${booted}; ${state}`)).toBe(' * status: stopped\n');
    expect(await lab.on(fresh, `${booted}; ${state}`)).toContain('started');

    // After a crash, OpenRC takes the service for started, and supervise-daemon waits before it starts another.
    const { start, stop, running } = await commandsOn(first);
    const crash = `kill -9 $(${java}); while ${java}; do sleep 0.1; done`;
    await lab.on(first, crash);
    expect(await statusOf(first, running)).toBe(1);
    await lab.on(first, start);
    expect(await lab.on(first, running)).toBe(await lab.on(first, java));
    await lab.on(first, crash);
    await lab.on(first, stop);
    expect(await statusOf(first, `pgrep -f '[Q]uorumPeerMain'`)).toBe(1);

    // Without a process, the files tell the service.
    expect((await commandsOn(first)).start).toBe(start);
  });
});
