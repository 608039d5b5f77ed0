// What the scripts of a recovery print, and the transaction logs that it reads.

import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { Transport } from '../../../../../src/remote/transport.js';
import { mastersIn } from '../../../../../src/operations/history/earlier-agents.js';
import { viewOf } from '../../../../../src/platforms/zookeeper/managers/host-view.js';
import { LocalBackupError } from '../../../../../src/servers/backup/open/local-file.js';
import { manifestIn } from '../../../../../src/servers/backup/open/check-manifest.js';
import { scanLog } from '../../../../../src/servers/storage/formats/log-format.js';
import { scanSnapshot } from '../../../../../src/servers/storage/formats/snapshot-format.js';
import { znodeChanges } from '../../../../../src/servers/storage/formats/znode-versions.js';
import { bytesFromHost } from '../../../../../src/servers/storage/disk/stream-from-host.js';
import { unknownBecause } from '../../../../../src/servers/storage/disk/read-disk.js';
import { bufferSource, storeFile } from '../../../../../src/servers/recovery/copy/store-file.js';
import { hostDisk } from '../../../../../src/servers/storage/disk/host-disk.js';
import { scanIn } from '../../../../../src/servers/storage/java/scan-data.js';
import { parseClusterFile } from '../../../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { tryGoneFrom } from '../../../../../src/platforms/zookeeper/recovery/check-gone.js';
import { sentIn } from '../../../../../src/servers/recovery/copy/copy-data.js';
import { readHostCopies } from '../../../../../src/servers/storage/copies/host-copies.js';
import { standInSite } from '../../../../support/zookeeper/memory-disks.js';
import { readRecoveryState } from '../../../../../src/servers/recovery/preflight/host-state.js';
import { completeSnapshot, logRecord } from '../../../../support/zookeeper/data-files.js';
import { snapshotWith } from '../../../../support/zookeeper/tree-files.js';
import { FormatError } from '../../../../../src/servers/storage/formats/byte-window.js';
import { readHeap, readLoadSettings } from '../../../../../src/servers/recovery/preflight/load-settings.js';
import { TreeReader } from '../../../../../src/servers/storage/tree/read-tree.js';
import { sessionAddressesIn } from '../../../../../src/servers/actions/clients/session-clients.js';
import { linesOf, type Parser, printing, reporting } from '../parser.js';
import { sourceOf } from '../../../../../src/operations/recovery/recovery-fields.js';
import { ProblemError } from '../../../../../src/operations/problem.js';
import { realReplica } from '../../../../support/dcos/real-replica.js';
import { readMasterPlace } from '../../../../../src/platforms/dcos/recovery/master-servers.js';
import { replicaStateIn } from '../../../../../src/platforms/dcos/recovery/mesos/replica-state.js';
import { keptValuesIn, RestoreFileError } from '../../../../../src/servers/restore/restore-files.js';

const replica = realReplica();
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
const chunksOf = (text: string): AsyncIterable<Buffer> => Readable.from([Buffer.from(text, 'latin1')]);

export const recoveryParsers: readonly Parser[] = [
  {
    name: 'the values that a restore has kept',
    files: ['servers/restore/restore-files'],
    seeds: [
      '{"schema":"succession.overwritten/10","lines":1}\n{"path":"/a","value":"YQ==","acl":[{"permissions":31,"scheme":"world","id":"anyone"}],"life":{"kind":"ttl","ms":5},"version":1,"counter":0}\n',
    ],
    parse: (text) =>
      keptValuesIn('file', chunksOf(text)).catch((error: unknown) => {
        if (!(error instanceof RestoreFileError)) throw error;
        return error.message;
      }),
  },
  {
    name: 'a transaction log',
    files: [],
    seeds: [records.toString('latin1')],
    parse: (text) => scanLog(chunksOf(text), 1),
  },
  {
    name: 'a snapshot',
    files: [],
    seeds: [completeSnapshot.toString('latin1')],
    parse: (text) =>
      Promise.all(
        ['', '.gz', '.snappy'].map((ending) => scanSnapshot(`snapshot.1${ending}`, chunksOf(text))),
      ),
  },
  {
    name: 'a transaction',
    files: [],
    seeds: [`${'\0'.repeat(31)}\u0005\0\0\0\u0002/a\0\0\0\u0001x\0\0\0\u0007`],
    parse: (text) => znodeChanges(Buffer.from(text, 'latin1')),
  },
  {
    name: 'the tree in a snapshot',
    files: [],
    seeds: [snapshotWith({ '': {}, '/a': {}, '/a/b': {} }, 7).toString('latin1')],
    parse: (text) =>
      new TreeReader(0n, { digest: true, aclPaths: [''] })
        .finish({ name: 'snapshot.1', chunks: chunksOf(text) })
        .then(
          ({ znodes }) => znodes,
          (error: unknown) => {
            if (error instanceof FormatError) return false;
            throw error;
          },
        ),
  },
  {
    name: 'the Java options and the heap of a server that gets data',
    files: ['servers/recovery/preflight/load-settings'],
    seeds: [
      'runs=yes\noptions=-Xmx1g␊-Djute.maxbuffer=9␊\nMaxHeapSize=1073741824\nUseG1GC=true\nG1HeapRegionSize=1048576',
    ],
    parse: async (text) => {
      const hosts = { ...reporting(text), cluster };
      const host = {
        address: 'a',
        view: viewOf(cluster, 'a'),
        service: { port: 'open', version: '3.8.0' } as const,
        server: { running: true, settings: new Map() },
      };
      return readHeap(hosts, host, await readLoadSettings(hosts, host, undefined));
    },
  },
  {
    name: 'the moment of --before',
    files: [
      'operations/recovery/past-moment',
      'operations/recovery/typed-time',
      'operations/recovery/time-zones',
    ],
    seeds: [
      '0x100000261',
      ' 0X3EB000000B5 ',
      '2026-12-27 14:05',
      '2026-12-27T14:05:30,123+01:00',
      '[2026-12-27 14:05:30,123]',
      '2026.12.27 14:05:30.123456 Europe/Berlin',
      'Sun Dec 27 02:05:30 PM CET 2026',
      '@1798380300',
      '14:05 UTC',
      '1h30m ago',
    ],
    parse: (before) => {
      try {
        return sourceOf({ fromDisk: 'a', before });
      } catch (error) {
        if (error instanceof ProblemError) return false;
        throw error;
      }
    },
  },
  {
    name: 'the manifest of a backup',
    files: ['servers/backup/open/check-manifest'],
    seeds: [
      JSON.stringify({
        schema: 'succession.backup/1',
        createdBy: 's',
        createdAt: 1,
        cluster: 'c',
        platform: 'zookeeper',
        zookeeper: '3.8.0',
        members: [{ address: 'a', clientPort: 2181, route: '' }],
        member: 'a',
        last: { zxid: '0x3', foundIn: 'log', at: 1 },
        files: [],
      }),
    ],
    parse: (text) => {
      try {
        return manifestIn(text);
      } catch (error) {
        if (error instanceof LocalBackupError) return false;
        throw error;
      }
    },
  },
  {
    name: 'the scan of a file by Java',
    files: ['servers/storage/java/scan-data'],
    seeds: ['true 114 0 1,1000,2,2000,16,114,,-5,36', '00000000a1b2c3d4000000012f'],
    parse: (text) => scanIn({ kind: 'good', text }),
  },
  {
    name: 'the snapshots and logs of a disk',
    files: ['servers/storage/disk/host-disk', 'servers/storage/disk/disk-files'],
    seeds: [
      [
        'now=1798000009',
        'currentEpoch=3',
        'acceptedEpoch=3',
        'file=457 8 512 1798000000 64:7 snapshot.0',
        'file=67108880 16 512 1798000000 64:8 log.100000001',
        `logStart=log.100000001 ${Buffer.concat([Buffer.alloc(16), records]).toString('base64', 0, 60)}`,
        'other=120 /d/./version-2/log.200000001.gz',
        'copy=kept-disk yes =0x100000002@2000 /d/succession-backup/disk-7',
        'copySize=disk-7 64 1798000000 8192 4096 0',
        'isRunning=no',
        'dataFolder=/d',
        'logFolder=/d',
      ].join('\n'),
    ],
    parse: (text) =>
      hostDisk(printing(text), {
        address: 'a',
        dial: 'a',
        script: () => '',
        paths: { data: '/d', log: '/d' },
      }),
  },
  {
    name: 'the catalogue of a host',
    files: ['servers/storage/copies/catalogue', 'servers/storage/copies/host-copies'],
    seeds: [
      'now=1798000009\nrecovery=r1\ncopy=backup yes = /d/succession-backup/r0\ncopySize=r0 64 1798000000 8192 4096 0\nunreadCopy=/l/succession-backup',
    ],
    parse: (text) =>
      readHostCopies(
        { access: { ...standInSite({}), ...printing(text) }, members: [], leader: null, contained: [] },
        { address: 'a', dial: 'a', script: () => '', paths: { data: '/d', log: '/d' } },
      ),
  },
  {
    name: 'the marks and the free space of a host',
    files: ['servers/recovery/preflight/host-state'],
    seeds: [
      'claimedBy=20261227-102559-769c\nreplacedBy=\ndataSpace=64 9000 99999 99 ext4 /d\nlogSpace=65 9000 99999 99 ext4 /l\ndataFilesSpace=64 9000 99999 99 ext4 /d/version-2\nlogFilesSpace=66 90 99999 99 ext4 /l/version-2\nbackups=/d/succession-backup',
    ],
    parse: (text) => readRecoveryState(printing(text), viewOf(cluster, 'a')),
  },
  {
    name: 'the masters to which a journal of agents belongs',
    files: ['operations/history/earlier-agents'],
    seeds: ['[{"address":"a","clientPort":2181,"route":"ssh"}]'],
    parse: mastersIn,
  },
  {
    name: 'the install and the free space of a master',
    files: ['platforms/dcos/recovery/master-servers'],
    seeds: ['isInstalled=no\nkeptSpace=64 9000 99999 99 ext4 /k\nmesosSpace=65 9000 99999 99 ext4 /m'],
    parse: (text) => readMasterPlace(printing(text), 'a'),
  },
  ...[...replica].map(([name, bytes]) => ({
    name: `${name} of a replica of Mesos' log`,
    files: ['platforms/dcos/recovery/mesos/replica-state', 'platforms/dcos/recovery/mesos/read-replicas'],
    seeds: [bytes.toString('latin1')],
    parse: (text: string) => replicaStateIn(new Map(replica).set(name, Buffer.from(text, 'latin1'))),
  })),
  {
    name: 'the ports of a gone host',
    files: ['platforms/zookeeper/recovery/check-gone'],
    seeds: ['2181=open\n2888=refused\n3888=silent'],
    parse: (text) => tryGoneFrom({ ...printing(text), cluster }, 'a', 'b'),
  },
  {
    name: 'the bytes of a file on a host',
    files: ['servers/storage/disk/stream-from-host'],
    seeds: ['16 20 7:457:1798000000\nZKSN'],
    parse: (text) => {
      const outputs = [text];
      const run: Transport['run'] = async (_host, _command, { output }) => {
        for (const bytes of outputs.splice(0)) output?.write(bytes);
        return { kind: 'exited', status: 0, stdout: '', stderr: text };
      };
      const { transport, signal } = printing('');
      const hosts = { transport: { ...transport, run }, signal };
      const chunks = bytesFromHost(hosts, { dial: 'a', script: () => '' }, '/log.1', 'all');
      return buffer(chunks).catch(unknownBecause);
    },
  },
  {
    name: 'sessions in the log of a server',
    files: ['servers/actions/clients/session-clients'],
    seeds: [
      linesOf(
        'INFO Established session 0x100 with negotiated timeout 6000 for client /10.0.1.7:40312',
        'it probably closed the socket: address = /[::1]:40312, session = 0x101',
        'session=0x102\tuser=app\tip=10.0.1.7\toperation=delete',
      ),
    ],
    parse: (text) => [...sessionAddressesIn(text)],
  },
  {
    name: 'the size of a stored file',
    files: ['servers/recovery/copy/store-file'],
    seeds: ['stored=0\n'],
    parse: (stdout) => {
      const targets = [{ host: viewOf(cluster, 'a'), script: () => '' }];
      const patience = { silenceMs: 50_000, pausesMs: [] };
      return storeFile(printing(stdout), bufferSource(Buffer.alloc(0)), targets, patience);
    },
  },
  {
    name: 'the checksum of a sent file',
    files: ['servers/recovery/copy/copy-data'],
    seeds: ['checksum=4294967295 65536\n'],
    parse: (stderr) => sentIn({ kind: 'exited', status: 0, stdout: '', stderr }, 'a', 'log.1'),
  },
];
