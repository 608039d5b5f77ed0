// Runs the printed restore commands on folders. test/zookeeper-servers has them on real servers.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sampleReport } from '../../../test/support/run-model/sample-run.js';
import { put } from '../../../test/support/zookeeper/fake-host.js';
import { backupSection } from './backup-section.js';

/** A member with a backup, whose folders need quoting. The run of the sample report has seen epoch 1. */
function member(report = sampleReport) {
  const root = mkdtempSync(join(tmpdir(), 'succession-restore-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [data, log] = [join(root, `it's "$data"`), join(root, 'log')];
  const [folder, logFolder] = [join(data, 'succession-backup/r1'), join(log, 'succession-backup/r1')];
  put(join(folder, 'version-2/snapshot.0'), 'saved');
  put(join(logFolder, 'version-2/log.1'), 'saved');
  const outputs = { backups: [{ host: 'zk1', folder, logFolder, bytes: 10 }] };
  const task = {
    id: 'backup',
    kind: 'backup',
    sentence: '',
    startedAt: '',
    tookMs: 1,
    result: 'done',
    evidence: [],
    outputs,
    ignoredBy: null,
  } as const;
  const [pack, unpack] = backupSection({ ...report, tasks: [task] })
    .flatMap(({ blocks }) => blocks.filter((block) => block.kind === 'code'))
    .map(({ lines }) => lines.join('\n').replaceAll('/tmp/zookeeper-', `${root}/zookeeper-`));
  const shell = (...scripts: readonly unknown[]) =>
    spawnSync('sh', ['-c', scripts.join('\n')], { cwd: root }).status;
  const file = (name: string) => join(data, 'version-2', name);
  const epochs = () => ['currentEpoch', 'acceptedEpoch'].map((name) => readFileSync(file(name), 'utf8'));
  return { log, file, epochs, unpack: () => shell(unpack), restore: () => shell(pack, unpack) };
}

test('a member gets the saved files and keeps its epoch, also when the steps are repeated', () => {
  const { log, file, epochs, restore } = member();
  put(file('acceptedEpoch'), '12');
  put(file('snapshot.c00000000'), 'later');
  expect([restore(), restore()]).toEqual([0, 0]);
  expect(epochs()).toEqual(['12', '12']);
  expect(
    [file('snapshot.0'), join(log, 'version-2/log.1'), file('snapshot.c00000000')].map(existsSync),
  ).toEqual([true, true, false]);
});

test('a member that has lost its files gets the epoch of the run', () => {
  const { epochs, restore } = member();
  expect(restore()).toBe(0);
  expect(epochs()).toEqual(['1', '1']);
});

test('without any known epoch, ZooKeeper derives it from the data', () => {
  const { file, restore } = member({ ...sampleReport, stages: [], failure: null });
  expect(restore()).toBe(0);
  expect(existsSync(file('currentEpoch'))).toBe(false);
});

test('without the archive, the data stay in their place', () => {
  const { file, unpack } = member();
  put(file('snapshot.5'), 'present');
  expect(unpack()).not.toBe(0);
  expect(existsSync(file('snapshot.5'))).toBe(true);
});
