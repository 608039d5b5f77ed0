import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { fakePlatform } from '../../../../test/support/zookeeper/fake-host.js';
import { localTransport } from '../../../remote/local.js';
import type { Cluster } from '../cluster-file/cluster-file.js';
import { containerCommands } from '../managers/container.js';
import { withContainerNames } from './container-name.js';

afterEach(() => void vi.unstubAllEnvs());

function commandsOf(name: string): Cluster['commands'] {
  return containerCommands({ program: 'docker', name, restart: 'always' });
}

test.each([
  ['a container with another number', 'zk.2', ['zk.4 9a3f', 'solr solr:9'], 'zk.4'],
  [
    "a container with ZooKeeper's image",
    'zk2',
    ['coordination zookeeper:3.9', 'solr solr:9'],
    'coordination',
  ],
  ['the same name', 'zk2', ['zk2 zookeeper:3.9', 'zk4 zookeeper:3.9'], 'zk2'],
  ['several such containers', 'zk2', ['zk4 zookeeper:3.9', 'zk5 zookeeper:3.9'], 'zk2'],
  ['no container', 'zk2', [], 'zk2'],
])('a new host with %s', async (_, old, containers, name) => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-docker-'));
  const lines = containers.map((line) => `echo 'container=${line}'\n`).join('');
  writeFileSync(join(folder, 'docker'), `#!/bin/sh\n${lines}`, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env['PATH'] ?? ''}`);
  const { cluster } = fakePlatform();
  const container = { program: 'docker', name: old } as const;
  const known = { ...cluster, paths: { ...cluster.paths, container }, commands: commandsOf(old) };
  const hosts = { cluster: known, transport: localTransport(), signal: new AbortController().signal };
  const [first, , fresh] = (await withContainerNames(hosts, ['10.0.0.3'])).hosts;
  expect(first).toEqual(cluster.hosts[0]);
  expect(fresh?.paths?.container?.name ?? old).toBe(name);
  expect(fresh?.commands ?? known.commands).toEqual(commandsOf(name));
  rmSync(folder, { recursive: true });
});
