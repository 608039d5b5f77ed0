// Login plugins, gateways and proxies before a real API server.
// @module-tag sweep

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { follow } from '../../support/commands/command.js';
import {
  expectStatus,
  installRelease,
  labOfFile,
  type Release,
  soon,
} from '../../support/kubernetes-release.js';

describe.skipIf(whyNoKubernetes() !== null)('the way to the API server', () => {
  const lab = labOfFile();
  let zk: Release;
  let plain = '';
  // The tests share one release. Its installation polls, which `beforeAll` does not allow.
  beforeEach(async () => {
    if (plain !== '') return;
    zk = await installRelease(lab(), 'access', 'rebuild');
    plain = readFileSync(zk.kubeconfig, 'utf8');
    const program = join(import.meta.dirname, '../../support/kubernetes-gateway.mjs');
    // It ends with the cluster.
    const gateway = lab().spawn('in.sh', [process.execPath, program, join(lab().folder, 'state')]);
    await once(gateway.stdout ?? gateway, 'data');
  });
  const useServer = (server: string) =>
    writeFileSync(zk.kubeconfig, plain.replace(/server: "[^"]*"/, server));
  const byProxy =
    'server: "https://api.invalid", tls-server-name: 10.77.0.1, proxy-url: "http://10.77.0.1:7445"';

  test('a rebuild logs in again only after a refused token, and opens no port', async () => {
    const [, token = ''] = /token: "(.*?)"/.exec(plain) ?? [];
    const [plugin, apiVersion] = [join(lab().folder, 'plugin'), 'client.authentication.k8s.io/v1'];
    const answer = JSON.stringify({ apiVersion, kind: 'ExecCredential', status: { token: '%s' } });
    const script = `[ -e "$0.calls" ] && token=${token} || token=revoked; printf x >>"$0.calls"; printf '${answer}' $token`;
    writeFileSync(plugin, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const exec = JSON.stringify({ apiVersion, command: './plugin', interactiveMode: 'IfAvailable' });
    writeFileSync(zk.kubeconfig, plain.replace(/token: ".*?"/, `exec: ${exec}`));
    const pod = await zk.follower();
    const verdict = await zk.writer();

    const running = zk.begin('apply', '--rebuild', pod, '--yes');
    await expect.poll(zk.uids, soon).toHaveProperty(`${pod}-succession`);
    const ports = await follow(lab().spawn('laptop.sh', ['ss', '-Hltnp'])).end;
    const processes = await lab().admin(['ps', '-eww', '-o', 'args']);

    expect(expectStatus(await running.end, 0) + processes).not.toContain(token);
    expect(expectStatus(ports, 0)).not.toContain('kubectl');
    expect(readFileSync(`${plugin}.calls`, 'utf8')).toHaveLength(2);
    expect(await verdict()).toMatchObject({ lost: [0, 0, 0], elections: 0 });
  });

  test.for([
    ['a path in the URL', 'server: "https://10.77.0.1:7443/k8s/c-1"'],
    ['a gateway that passes only WebSockets', 'server: "https://10.77.0.1:7444/k8s/c-1"'],
    ['a proxy', byProxy],
  ] as const)('status works with %s', async ([, server]) => {
    useServer(server);
    expect(await zk.status()).toMatchObject({ verdict: 'healthy', writes: 'yes' });
  });

  test('a pod restarts through a proxy', async () => {
    useServer(byProxy);
    expectStatus(await zk.run('apply', '--restart', await zk.follower(), '--yes'), 0);
  });
});
