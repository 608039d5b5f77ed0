// What the scripts of a recovery print, and the transaction logs that it reads.

import { lastRecordIn } from '../../../../src/platforms/health/disk/last-record.js';
import { readDisk } from '../../../../src/platforms/health/disk/read-disk.js';
import { parseClusterFile } from '../../../../src/platforms/zookeeper/cluster-file.js';
import { tryGoneFrom } from '../../../../src/platforms/zookeeper/recovery/check-gone.js';
import { sentIn } from '../../../../src/platforms/zookeeper/recovery/copy-data.js';
import { readPlace } from '../../../../src/platforms/zookeeper/recovery/read-hosts.js';
import { viewOf } from '../../../../src/platforms/zookeeper/backup/backup-task.js';
import { logRecord } from '../../../support/zookeeper/data-files.js';
import { type Parser, printing } from '../parser.js';

const file = parseClusterFile(
  JSON.stringify({
    schema: 'succession.cluster/1',
    name: 'c',
    platform: 'zookeeper',
    idPolicy: 'explicit',
    zookeeper: { version: '3.8.0' },
    ensemble: [{ id: 1, address: 'a' }],
    hosts: [{ address: 'a', directory: '/d' }],
    transport: 'ssh',
    paths: { configuration: '/z', dataDirectory: '/d' },
    commands: { start: 'a', stop: 'a', running: 'a', enable: 'a', disable: 'a', enabled: 'a' },
  }),
  'file',
);
if (!file.ok) throw new Error(JSON.stringify(file.faults));
const cluster = file.value;

const records = Buffer.concat([logRecord(0x1_0000_0001n), logRecord(0x1_0000_0002n)]);

export const recoveryParsers: readonly Parser[] = [
  {
    name: 'the end of a transaction log',
    files: [],
    seeds: [records.toString('latin1')],
    parse: (text) => lastRecordIn(Buffer.from(text, 'latin1'), 1n),
  },
  {
    name: 'the snapshots and logs of a disk',
    files: ['platforms/health/disk/read-disk'],
    seeds: [
      [
        'currentEpoch=3',
        'acceptedEpoch=3',
        'file=457 8 512 1798000000 snapshot.0',
        'file=67108880 16 512 1798000000 log.100000001',
        'complete=snapshot.0',
        `logEnd=${records.length}`,
        `tail=${records.toString('base64')}`,
        'dataFolder=/d',
        'logFolder=/d',
      ].join('\n'),
    ],
    parse: (text) => readDisk(printing(text), { address: 'a', dial: 'a', script: () => '' }),
  },
  {
    name: 'the marks, the backups and the free space of a host',
    files: ['platforms/zookeeper/recovery/read-hosts'],
    seeds: [
      'claimedBy=20261227-102559-769c\nreplacedBy=\ndataSpace=64 9000 no /d\nlogSpace=65 9000 yes /l\nbackup=r1',
    ],
    parse: (text) => readPlace(printing(text), viewOf(cluster, 'a')),
  },
  {
    name: 'the ports of a gone host',
    files: ['platforms/zookeeper/recovery/check-gone'],
    seeds: ['2181=open\n2888=refused\n3888=silent'],
    parse: (text) => tryGoneFrom({ ...printing(text), cluster }, 'a', 'b'),
  },
  {
    name: 'the checksum of a sent file',
    files: ['platforms/zookeeper/recovery/copy-data'],
    seeds: ['checksum=4294967295 65536\n'],
    parse: (stderr) => sentIn({ kind: 'exited', status: 0, stdout: '', stderr }, 'a', 'log.1'),
  },
];
