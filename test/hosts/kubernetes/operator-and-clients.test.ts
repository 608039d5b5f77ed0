// What a run on pods does about the operator's kuberc, and about clients that do not come back.
// @module-tag long

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { expectStatus, installRelease, labOfFile } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();

const defaults = {
  get: { output: 'wide', watch: 'true', 'output-watch-events': 'true', selector: 'app=other' },
  create: { output: 'yaml', edit: 'true' },
  delete: { interactive: 'true', output: 'name' },
  patch: { 'dry-run': 'server', subresource: 'status' },
  exec: { tty: 'true' },
  logs: { follow: 'true', prefix: 'true', previous: 'true', 'all-containers': 'true' },
  proxy: { port: '9000', 'api-prefix': '/other/' },
};

/** Knows only the address that its pod has now. */
const strandedClient = `
import sys
from kazoo.client import KazooClient
KazooClient(sys.argv[1]).start(timeout=60)
print("connected", flush=True)
sys.stdin.read()`;

describe.skipIf(lacking !== null)(`a run on pods${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();

  test('rebuilds a member whatever kuberc says, and finishes when its clients are back', async () => {
    const zk = await installRelease(lab(), 'kuberc', 'rebuild');
    onTestFinished(async () => {
      await zk.remove();
    });
    const home = join(lab().folder, 'operator');
    mkdirSync(join(home, '.kube'), { recursive: true });
    const kuberc = {
      apiVersion: 'kubectl.config.k8s.io/v1beta1',
      kind: 'Preference',
      defaults: Object.entries(defaults).map(([command, options]) => ({
        command,
        options: Object.entries(options).map(([name, value]) => ({ name, default: value })),
      })),
    };
    writeFileSync(join(home, '.kube/kuberc'), JSON.stringify(kuberc));
    const plain = lab().admin(['env', `HOME=${home}`, 'kubectl', 'get', '--raw=/version']);
    await expect(plain).rejects.toThrow('--raw may not be');
    zk.beforeKubectl(`export HOME=${home}`);
    const verdict = await zk.writer(3, 3, 3);

    const printed = expectStatus(
      await zk.run('apply', '--rebuild', await zk.follower(), '--yes', '--verbose'),
      0,
    );

    expect(printed).toContain('clients have 3 connections');
    expect(await verdict()).toMatchObject({ lost: [0, 0, 0] });
    await zk.expectAsInstalled();
  });

  test('stops if its clients stay away, and goes on with --ignore clients', async () => {
    const zk = await installRelease(lab(), 'stranded', 'restart');
    onTestFinished(async () => {
      await zk.remove();
    });
    const pod = await zk.follower();
    const address = await zk.kubectl('get', 'pod', pod, '-o', 'jsonpath={.status.podIP}');
    const client = lab().spawn('in.sh', ['/usr/bin/python3', '-c', strandedClient, address]);
    onTestFinished(() => void client.stdin?.end());
    let said = '';
    client.stderr?.resume();
    client.stdout?.on('data', (chunk: Buffer) => (said += chunk.toString()));
    await expect.poll(() => said, { timeout: 70_000 }).toContain('connected');

    const stopped = expectStatus(await zk.run('apply', '--restart', pod, '--new-pods', '--yes'), 4);

    expect(stopped).toContain('1 of 1 client connection did not come back');
    const [, offered = ''] = /succession (resume \S+ --ignore clients)/.exec(stopped) ?? [];
    expectStatus(await zk.run(...offered.split(' ')), 0);
    await zk.expectAsInstalled();
  });
});
