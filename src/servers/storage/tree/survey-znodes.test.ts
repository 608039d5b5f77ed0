import { expect, test } from 'vitest';
import { logFile, recordOf } from '../../../../test/support/zookeeper/data-files.js';
import { memoryDisk, silentDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import { mixedTree } from '../../../../test/support/zookeeper/mixed-tree.js';
import { change } from '../../../../test/support/zookeeper/tree-files.js';
import { encodeAcl } from '../../../clients/zookeeper/client.js';
import { encodeInt, encodeText } from '../../../clients/zookeeper/jute.js';
import { readDisk } from '../disk/read-disk.js';
import { surveyZnodes } from './survey-znodes.js';

/** `acl`: such as `world:anyone=4`, with the bits of the rights. */
function created(id: number, path: string, ...acl: readonly string[]): Buffer {
  const entries = acl.map((entry) => {
    const [scheme = '', name = '', bits] = entry.split(/[:=]/);
    return { scheme, id: name, permissions: Number(bits) };
  });
  const header = change(id, '').subarray(12, -1);
  const body = [
    encodeInt(1),
    encodeText(path),
    encodeInt(0),
    encodeAcl(entries),
    Buffer.alloc(1),
    encodeInt(1),
  ];
  return recordOf(Buffer.concat([header, ...body]));
}

async function surveyOf(records: readonly Buffer[], wrap = (disk: ReturnType<typeof memoryDisk>) => disk) {
  const disk = memoryDisk('zk1', { 'log.1': logFile(...records) });
  const content = await readDisk(disk, { transfer: 'as-needed' });
  if (content.kind === 'unknown') throw new Error(content.reason);
  return surveyZnodes(wrap(disk), content, { ownNode: '/succession' });
}

test('each ACL that a later release enforces is named by the top of its subtree', async () => {
  const survey = await surveyOf([
    created(1, '/open', 'world:anyone=31'),
    created(2, '/inbox', 'digest:app=31', 'world:anyone=4'),
    created(3, '/kafka', 'sasl:kafka=31'),
    created(4, '/kafka/users', 'sasl:kafka=31'),
    created(5, '/kafka/drop', 'sasl:kafka=31', 'sasl:producer=2'),
    created(6, '/public', 'digest:app=31', 'world:anyone=1'),
    created(7, '/managed', 'world:anyone=16'),
    created(8, '/split', 'ip:a=1', 'ip:a=2'),
    created(9, '/succession', 'digest:us=31'),
  ]);
  expect(survey).toMatchObject({
    value: {
      writeOnly: ['/inbox', '/kafka/drop'],
      unreadable: ['/kafka', '/split', '/managed'],
      closed: ['/inbox', '/kafka', '/split'],
      withHashes: ['/public'],
      largestSession: null,
    },
  });
});

test('the largest session counts the bytes of the paths that it still owns', async () => {
  const records = [
    change(1, 'ephemeral /ä', 1),
    change(2, 'ephemeral /bb', 1),
    change(3, 'ephemeral /deleted-again', 1),
    change(4, 'delete /deleted-again', 1),
    change(5, 'ephemeral /c', 2),
    change(6, 'ephemeral /of-a-session-that-has-ended', 3),
    change(7, 'close', 3),
  ];
  expect(await surveyOf(records)).toMatchObject({
    value: { largestSession: { bytes: 48 + 7 + 7, znodes: 2, path: '/ä' } },
  });
  expect(await surveyOf(records, silentDisk)).toEqual({ kind: 'unknown', reason: 'no answer' });
});

test('a snapshot of a real server gives the same survey as its logs alone', async () => {
  const [ofLogs, ofSnapshot] = await Promise.all(
    [0n, 0x13en].map(async (start) => {
      const content = await mixedTree(start);
      const survey = await surveyZnodes(content.at, content, {});
      if (survey.kind === 'unknown') throw new Error(survey.reason);
      return { ...survey.value, largestSession: survey.value.largestSession?.bytes };
    }),
  );
  expect(ofSnapshot).toEqual(ofLogs);
  expect(ofLogs?.largestSession).toBeGreaterThan(48);
  expect(ofLogs?.withTimeToLive).not.toEqual([]);
});

test('logs without a snapshot are surveyed although the first epoch has no transaction', async () => {
  const disk = memoryDisk('zk1', { 'log.200000001': logFile(change(0x2_0000_0001, 'ephemeral /a')) });
  const content = await readDisk(disk, { transfer: 'as-needed' });
  if (content.kind === 'unknown') throw new Error(content.reason);
  expect(content.damage?.kind).toBe('unproved');
  expect(await surveyZnodes(disk, content, {})).toMatchObject({ value: { largestSession: { path: '/a' } } });
});
