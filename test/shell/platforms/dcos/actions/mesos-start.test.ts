// The scripts run in a real shell. `curl` and `systemctl` are stand-ins, and /run and the clock are in a folder.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Action } from '../../../../../src/engine/contract/action.js';
import { sortedEnsemble } from '../../../../../src/model/ensemble.js';
import { withEmptyReplicaLast } from '../../../../../src/platforms/dcos/actions/mesos-start.js';
import { localTransport } from '../../../../../src/remote/local.js';
import type { Transport } from '../../../../../src/remote/transport.js';

const masters = [1, 2, 3, 4, 5].map((last) => `192.0.2.${last}`);

/** Installs the fifth master while Mesos listens on the first `running` ones. */
async function installBeside(running: number) {
  const folder = mkdtempSync(join(tmpdir(), 'succession-mesos-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const put = (name: string, text: string): void =>
    writeFileSync(join(folder, name), `${text}\n`, { mode: 0o755 });
  const listen = (count: number): void =>
    put('curl', `#!/bin/sh\ncase $* in *192.0.2.[0-${count}]:5050*) exit 52 ;; esac; exit 7`);
  for (const name of ['systemctl', 'sleep']) put(name, '#!/bin/sh');
  put('uptime', '100.0');
  listen(running);
  const path = `PATH=${folder}:/usr/bin:/bin`;
  const transport: Transport = {
    ...localTransport(),
    run: (host, script, options) =>
      localTransport().run(
        host,
        `${path}\n${script.replaceAll(/\/run\/|\/proc\/(?=uptime)/g, `${folder}/`)}`,
        options,
      ),
  };
  const { evidence } = await withEmptyReplicaLast(
    { transport, signal: new AbortController().signal },
    { kind: 'install', address: '192.0.2.5', ensemble: sortedEnsemble(masters) } as Action,
    async () => ({ kind: 'done', evidence: [] }),
  );
  const dropIn = join(folder, 'systemd/system/dcos-mesos-master.service.d/succession.conf');
  const mayStart = (): boolean =>
    spawnSync('/bin/sh', ['-c', `${path}; ${readFileSync(dropIn, 'utf8').split('ExecStartPre=')[1]}`])
      .status === 0;
  return { evidence, hasDropIn: existsSync(dropIn), mayStart, listen, put };
}

test('an empty master waits for a quorum of the others, and only at its first start', async () => {
  const { mayStart, listen } = await installBeside(0);
  const starts = [0, 2, 3, 0].map((count) => {
    listen(count);
    return mayStart();
  });
  expect(starts).toEqual([false, false, true, true]);
});

test('the wait ends 5 minutes after the first try', async () => {
  const { mayStart, put } = await installBeside(2);
  const starts = [1000, 1299, 1300].map((seconds) => {
    put('uptime', `${seconds}.0`);
    return mayStart();
  });
  expect(starts).toEqual([false, false, true]);
});

test('beside a quorum, nothing is written', async () => {
  expect(await installBeside(3)).toMatchObject({ evidence: [], hasDropIn: false });
});
