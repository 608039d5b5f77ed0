// After kill -9, a run repeats the script that has changed the disk of a pod.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakePlatform, put } from '../../../../test/support/zookeeper/fake-host.js';
import { dataFolderWith } from '../../../../test/support/zookeeper/history-files.js';
import { localTransport } from '../../../remote/local.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import { runHostScript } from '../../../servers/host/run-script.js';
import { serverLibrary } from '../../../servers/host/shell-report.js';
import { setAsideLibrary } from '../../../servers/keep/set-aside.js';
import { runOn } from '../../../servers/recovery/host-work.js';

const reach = { transport: localTransport(), signal: new AbortController().signal };
const at = (path: string) => new URL(path, import.meta.url);

test('a rebuild does not empty the disk twice', async () => {
  const data = dataFolderWith({ 'log.1': 'old' });
  const log = join(data, 'version-2/log.1');
  const file = shellFile(at('../actions/shell/empty-disk.sh'), [
    'data',
    'log',
    'server_id',
    'stamp',
    'leftovers',
    'freed',
  ]);
  const values = { data, log: data, server_id: '1', stamp: 'run/1', leftovers: 'wipe', freed: '' };
  const empty = () =>
    runHostScript(reach, 'zk-0', shellScript(serverLibrary, setAsideLibrary, file(values)), {
      timeoutMs: 30_000,
    });
  expect(await empty()).toMatchObject({ kind: 'answered' });
  expect(existsSync(log)).toBe(false);
  put(log, 'copied since');
  expect(await empty()).toMatchObject({ kind: 'answered' });
  expect(readFileSync(log, 'utf8')).toBe('copied since');
});

test('a recovery keeps the data that it has put in place', async () => {
  const { cluster, home } = fakePlatform();
  const data = join(home('10.0.0.1'), 'data');
  put(join(data, 'version-2/log.1'), 'old');
  put(join(data, 'succession.recovery'), 'run\n');
  for (const name of ['log.1', 'complete']) put(join(data, 'succession-recovery/run', name), 'recovered');
  const script = [
    setAsideLibrary,
    shellFile(at('../../../servers/recovery/shell/new-data.sh'), ['epoch', 'added_log'])({
      added_log: '',
      epoch: '9',
    }),
    shellFile(at('./shell/replace-pod-data.sh'), ['server_id', 'new_stamp'])({
      server_id: '1',
      new_stamp: 'run/1',
    }),
  ];
  const hosts = { ...reach, cluster, run: 'run', say: () => undefined };
  for (const turn of ['first', 'repeated']) {
    expect(await runOn(hosts, '10.0.0.1', script), turn).toMatchObject({ kind: 'done' });
    expect(readFileSync(join(data, 'version-2/log.1'), 'utf8'), turn).toBe('recovered');
  }
});
