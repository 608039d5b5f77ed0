import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { commandsFor, detectService } from '../../../../../src/platforms/zookeeper/managers/registry.js';
import { serverProcess } from '../../../../support/zookeeper/server-process.js';

const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

test.each([
  ['java', true],
  ['supervise-daemon', false],
])('a process %s with the arguments of the server counts as the server: %s', (name, isServer) => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-openrc-'));
  const zooCfg = join(folder, 'zoo.cfg');
  symlinkSync('/bin/sh', join(folder, name));
  const waiting = spawn(join(folder, name), ['-c', 'read line', mainClass, zooCfg]);
  onTestFinished(() => {
    waiting.kill();
    rmSync(folder, { recursive: true });
  });
  const server = serverProcess({
    probes: ['OpenRC /etc/init.d/zookeeper'],
    environment: ['RC_SVCNAME=zookeeper'],
    ancestors: ['88 / supervise-daemon zookeeper --start java '],
  });
  const { running } = commandsFor(detectService(server), zooCfg);
  expect(spawnSync('sh', ['-c', running], { encoding: 'utf8' })).toMatchObject(
    isServer ? { status: 0, stdout: `${waiting.pid}\n` } : { status: 1, stdout: '' },
  );
});
