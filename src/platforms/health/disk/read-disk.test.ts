// The script on a host and the reader of a local folder must find the same in the same files.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { completeSnapshot, logFile, logRecord } from '../../../../test/support/zookeeper/data-files.js';
import { localTransport } from '../../../remote/local.js';
import { quote } from '../../../remote/quote.js';
import { type ShellPart, shellScript } from '../../../remote/shell-file.js';
import { outputLibrary } from '../../hosts/shell-report.js';
import { readFolder } from '../../zookeeper/recovery/local-folder.js';
import { readDisk } from './read-disk.js';

const first = 0x1_0000_0001n;
const two = logFile(logRecord(first), logRecord(first + 1n));
const lastIs = (zxid: string, foundIn = 'log') => ({ kind: 'data', last: { zxid, foundIn } });

const cases: readonly (readonly [string, Record<string, Buffer | string>, object, readonly string[]])[] = [
  ['no files', {}, { kind: 'empty' }, []],
  ['a new server', { 'snapshot.0': completeSnapshot, currentEpoch: '4' }, { kind: 'empty' }, ['snapshot.0']],
  [
    'the epoch and the time',
    { 'snapshot.0': completeSnapshot, 'log.100000001': two, currentEpoch: '3', acceptedEpoch: '9' },
    { epoch: 3, last: { zxid: '0x100000002', at: 2000 } },
    ['snapshot.0', 'log.100000001'],
  ],
  [
    'half a record at the end',
    { 'log.100000001': logFile(logRecord(first), logRecord(first + 1n).subarray(0, 46)) },
    lastIs('0x100000001'),
    ['log.100000001'],
  ],
  [
    'a large record that is mostly zeros and contains a log',
    {
      'log.100000001': logFile(
        logRecord(first),
        logRecord(first + 1n, Buffer.concat([logRecord(first + 7n), Buffer.alloc(900_000)])),
      ),
    },
    lastIs('0x100000002'),
    ['log.100000001'],
  ],
  [
    'newer logs without a record',
    { 'log.100000001': two, 'log.200000001': logFile(), 'log.300000001': '' },
    lastIs('0x100000002'),
    ['log.100000001'],
  ],
  [
    'a snapshot from the leader after the last log',
    { 'snapshot.200000010': completeSnapshot, 'log.100000001': two },
    lastIs('0x200000010', 'snapshot'),
    ['snapshot.200000010', 'log.100000001'],
  ],
  [
    'half a snapshot, and names that sort wrongly as text',
    {
      'snapshot.9': completeSnapshot,
      'snapshot.a': completeSnapshot,
      'snapshot.10': completeSnapshot,
      'snapshot.12': 'ZKSN half',
      'log.1': logFile(logRecord(1n)),
      'log.9': logFile(logRecord(9n)),
      'log.11': logFile(logRecord(0x11n)),
    },
    lastIs('0x11'),
    ['snapshot.10', 'snapshot.a', 'log.9', 'log.11'],
  ],
  [
    'logs without their beginning',
    { 'log.100000002': logFile(logRecord(first + 1n)) },
    { kind: 'unusable' },
    ['log.100000002'],
  ],
];

test.each(cases)('%s', async (_, files, disk, needed) => {
  const data = mkdtempSync(join(tmpdir(), "succession disk's "));
  onTestFinished(() => rmSync(data, { recursive: true }));
  mkdirSync(join(data, 'version-2'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(data, 'version-2', name), content);
  const script = (...parts: readonly ShellPart[]): string =>
    shellScript(outputLibrary, `data=${quote(data)}; log=$data`, ...parts);
  const hosts = { transport: localTransport(), signal: new AbortController().signal };
  const expected = { kind: 'read', disk, needed: needed.map((name) => ({ name })) };
  expect(await readDisk(hosts, { address: 'zk1', dial: 'zk1', script })).toMatchObject(expected);
  expect(await readFolder(data)).toMatchObject(expected);
});
