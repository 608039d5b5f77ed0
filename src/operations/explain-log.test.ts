import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { noticeSamples } from '../../test/support/log-samples.js';
import { decodedPieces } from '../cluster-file/decoded-text.js';
import { knownErrorIn } from '../servers/checks/logs/why-not-serving.js';
import { knownMessages, messageTable } from '../servers/checks/logs/known-messages.js';
import { explainLog, explainPasted } from './explain-log.js';

const time = '2024-05-01 03:00:00,123';
const trace = [
  `${time} [myid:1] - ERROR [main:QuorumPeer@1] - Unable to load database on disk`,
  'java.io.EOFException',
  '\tat java.base/java.io.DataInputStream.readInt(DataInputStream.java:397)',
  '\tat org.apache.zookeeper.server.persistence.FileHeader.deserialize(FileHeader.java:96) ~[zookeeper.jar:3.8.4]',
  '\t... 4 more',
];
const damaged = {
  causes: [
    {
      cause: 'a transaction log is damaged',
      count: 1,
      lastLine: 1,
      lastTime: expect.stringContaining('03:00:00') as unknown,
    },
  ],
  unknown: { count: 0 },
};
const eachLine = (edit: (line: string) => string): string => trace.map(edit).join('\n');

test.each(noticeSamples)(
  '%j has the severity %s, and its secret stays out',
  async (text, severity, cause) => {
    for (const line of [text, `${time} [myid:1] - WARN  [hunter2:Class@1] - ${text} hunter2`]) {
      const log = await explainPasted(line);
      expect(log.causes).toMatchObject([
        {
          severity,
          cause: expect.stringContaining(cause) as unknown,
          count: 1,
          words: expect.stringMatching(/.{6}/) as unknown,
        },
      ]);
      expect(JSON.stringify(log)).not.toContain('hunter2');
    }
  },
);

test('each notice has a sample', async () => {
  const logs = await Promise.all(noticeSamples.map(([text]) => explainPasted(text)));
  expect(new Set(logs.map(({ causes }) => causes[0]?.cause))).toEqual(
    new Set(messageTable.flatMap((one) => ('severity' in one ? [one.cause] : []))),
  );
});

test('no notice becomes the cause of a finding', () => {
  expect(knownMessages.filter((message) => 'severity' in message)).toEqual([]);
  // The two exceptions have words of a failed handshake or login between members.
  const lines = noticeSamples.filter(
    ([text, severity]) => severity !== 'error' && !/SSLHandshake|JAAS/.test(text),
  );
  expect(
    knownErrorIn(
      lines.map(([text]) => text.replaceAll('\n', ' | ')),
      'none',
    ),
  ).toBeNull();
});

test('no remedy erases data, and no command changes anything', async () => {
  const ofData = [
    'No space left on device',
    'CRC check failed',
    'Leaders epoch, 1 is less than accepted epoch, 5',
    'Not able to find valid snapshots',
    'is older than the last zxid',
    'Unable to load database on disk',
  ];
  for (const text of [...ofData, ...noticeSamples.map(([sample]) => sample)]) {
    const [cause] = (await explainPasted(text)).causes;
    expect(cause?.remedy).not.toMatch(/\b(?:delete|erase|wipe|remove|rm |clear|empty (?:the|its))/i);
    expect(cause?.commands.filter(({ command }) => !/^succession (?:status$|help )/.test(command))).toEqual(
      [],
    );
  }
});

test.each([
  ['CRLF', trace.join('\r\n')],
  ['CR', trace.join('\r')],
  ['empty lines', trace.join('\n\n')],
  ['lost line breaks', trace.join(' ')],
  ['rsyslog', trace.join('#012').replaceAll('\t', '#011')],
  ['journald', eachLine((line) => `May  1 03:00:00 zk1 java[12]: ${line}`)],
  ['Compose with colours', eachLine((line) => `\u001b[36mzk-1  |\u001b[0m ${line}`)],
  [
    'the colours of grep',
    eachLine((line) => line.replace('Header', '\u001b[01;31m\u001b[KHeader\u001b[m\u001b[K')),
  ],
  ['kubectl', eachLine((line) => `[pod/zk-0/zk] 2024-05-01T03:00:00.123456789Z ${line}`)],
  ['containerd', eachLine((line) => `2024-05-01T03:00:00.1Z stdout F ${line}`)],
  ["Docker's file", eachLine((line) => JSON.stringify({ log: `${line}\n`, stream: 'stdout' }))],
  ['JSON', JSON.stringify({ message: trace[0], stack: trace.slice(1).join('\n') })],
  ['a mail', eachLine((line) => `> ${line}`)],
])('a message and its trace are one: %s', async (_, text) => {
  expect(await explainLog([text])).toMatchObject(damaged);
});

const saved = `\ufeff${trace.join('\r\n')}`;
test.each([
  ['UTF-8', Buffer.from(saved)],
  ['UTF-16', Buffer.from(saved, 'utf16le')],
  ['UTF-16 with the high byte first', Buffer.from(saved, 'utf16le').swap16()],
  ['UTF-16 without a mark', Buffer.from(saved.slice(1), 'utf16le')],
])('%s can arrive byte by byte', async (_, bytes) => {
  expect(
    await explainLog(decodedPieces(Readable.from([...bytes].map((byte) => Buffer.of(byte))))),
  ).toMatchObject(damaged);
});

test('each cause comes once, the worst first, and a harmless line hides no unknown exception', async () => {
  const log = await explainPasted(
    [
      '2024-05-02 01:00:00 WARN Too many connections from /a',
      '2024-05-01 01:00:00 WARN Too many connections from /b',
      '2024-05-01 02:00:00 INFO Accepted socket connection from /b',
      'java.lang.NullPointerException',
      '2024-05-01 03:00:00 ERROR Severe unrecoverable error, exiting',
      ...Array.from({ length: 20 }, () => 'Caused by: java.io.IOException'),
      'Caused by: java.io.IOException: No space left on device',
    ].join('\n'),
  );
  expect(log).toMatchObject({
    causes: [
      { severity: 'error', words: 'No space left on device', lastLine: 5 },
      { severity: 'refusal', count: 2, lastTime: '2024-05-02 01:00:00', lastLine: 1 },
      { severity: 'harmless' },
    ],
    unknown: { count: 1, lastLines: [4] },
  });
});

test.each([
  'INFO Dynamic reconfig feature is disabled, skip designatedLeader calculation',
  'DEBUG Failed to verify host address: 10.0.0.2, attempting to verify host name with reverse dns',
  'INFO secureClientPort is not set',
])('a routine line is no fault: %s', async (line) => {
  expect((await explainPasted(line)).causes.filter(({ severity }) => severity !== 'harmless')).toEqual([]);
});

test.each(['Using config: /conf/zoo.cfg', 'WARN Empty contextPath'])(
  'a crash after "%s" is not harmless',
  async (line) => {
    expect(await explainLog([`${line}\njava.lang.IllegalStateException: new`])).toMatchObject({
      causes: [],
      unknown: { count: 1 },
    });
  },
);

test.each([
  ['java.io.EOFException', true],
  ['java.lang.OutOfMemoryError: Java heap space', false],
  ['java.io.IOException: Input/output error', false],
  ['java.io.IOException: Stale file handle', false],
  ['java.io.IOException: Cannot allocate memory', false],
  ['java.nio.file.AccessDeniedException: /data', false],
])('a load that fails with %s is a fault of the data: %s', async (thrown, isOfData) => {
  const error = `Unable to load database on disk | ${thrown}`;
  expect(knownMessages.find(({ pattern }) => pattern.test(error))?.subject === 'data').toBe(isOfData);
  expect((await explainPasted(error)).causes[0]?.remedy.includes('rebuild')).toBe(isOfData);
});

test('a pasted line can be broken, and in lower case', async () => {
  expect((await explainPasted('too many\r\n  open files')).causes).toHaveLength(1);
});

test('both ends of a huge line are read, and the result says so', async () => {
  const huge = Array.from<string>({ length: 200 }).fill('serverid '.repeat(8000));
  expect(await explainLog(['Len error ', ...huge, '\n', ...huge, 'Too many open files'])).toMatchObject({
    lines: 2,
    shortenedLines: 2,
    causes: [{ lastLine: 2 }, { lastLine: 1 }],
  });
});
