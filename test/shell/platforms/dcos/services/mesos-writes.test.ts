// The lines are those of Mesos 1.4.3, the newest first. `systemctl` and `journalctl` are stand-ins.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { mesosRole } from '../../../../../src/clients/mesos.js';
import { withLastWrite } from '../../../../../src/platforms/dcos/observe/services/mesos-writes.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { quote } from '../../../../../src/remote/quote.js';
import type { Transport } from '../../../../../src/remote/transport.js';

const line = (text: string): string => `I0101 20:43:20.059859  2534 registrar.cpp:495] ${text}`;
const begun = line('Applied 1 operations in 52us; attempting to update the registry');
const ended = line('Successfully updated the registry in 9ms');
const aborted = line('Registrar aborting: Failed to update registry: Failed to perform store within 1mins');
const value = {
  elected: true,
  hasRegistry: true,
  registrar: { recovered: true, ensembleSize: 3 },
  overlay: null,
};

const prints = (...lines: readonly string[]): string => `printf '%s\\n' ${quote(...lines)}`;

function hostsWith(journalctl: string, lostAnswers = 0) {
  const standIns = `systemctl() { echo MainPID=7; }; sleep() { :; }; journalctl() { ${journalctl}; }`;
  let calls = 0;
  const transport: Transport = {
    ...localTransport(),
    run: async (host, script, options) =>
      (calls += 1) <= lostAnswers
        ? { kind: 'unknown', reason: 'no answer' }
        : localTransport().run(host, `${standIns}\n${script}`, options),
  };
  return { transport, signal: new AbortController().signal };
}

const leader = { kind: 'answered', value } as const;

test.each([
  ['no write', ['other'], ['leads', 'leads']],
  ['a complete write', ['other', ended, begun], ['leads', 'leads']],
  ['a write that hangs', ['other', begun, ended], ['leads', 'stuck']],
  ['an aborted registrar', [aborted, begun], ['stuck', 'stuck']],
])('%s', async (_, lines, roles) => {
  const hosts = hostsWith(prints(...lines));
  const answers = await Promise.all(
    (['check', 'gate'] as const).map((asker) =>
      withLastWrite(hosts, 'm1', { kind: 'answered', value }, asker),
    ),
  );
  expect(answers.map((answer) => answer.kind === 'answered' && mesosRole(answer.value))).toEqual(roles);
});

test.each([
  ['is denied', 'echo No permission >&2; return 1', 'unavailable', /status 1: No permission/],
  ['is missing', 'no-journalctl', 'unavailable', /status 127/],
  ['breaks off', 'seq 9; return 135', 'unavailable', /status 135$/],
  ['has nothing', ':', 'unavailable', /no line of process 7/],
  ['has lost the write', 'seq 19999', 'unavailable', /no write of process 7/],
  ['has many later lines', 'seq 20000', 'older', /20000 lines/],
])('journalctl %s', async (_, journalctl, kind, reason) => {
  expect(await withLastWrite(hostsWith(journalctl), 'm1', leader)).toEqual({
    ...leader,
    value: { ...value, unseenWrite: { kind, reason: expect.stringMatching(reason) as unknown } },
  });
});

test.each([
  ['a failure is tried again', 'return 1', prints(aborted), true],
  ['a failure does not end an open write', prints(begun), 'return 1', true],
  ['an open write aborts', prints(begun), prints(aborted), true],
  ['an open write ends', prints(begun), prints(ended), false],
  ['the next write is open', prints(begun), prints(begun.replace(':20.', ':21.')), false],
])('two readings: %s', async (_, first, second, cannotWrite) => {
  const folder = mkdtempSync(join(tmpdir(), 'registrar-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const hosts = hostsWith(
    `if mkdir ${quote(join(folder, 'read'))} 2>/dev/null; then ${first}; else ${second}; fi`,
  );
  expect(await withLastWrite(hosts, 'm1', leader, 'gate')).toMatchObject({ value: { cannotWrite } });
});

test.each([
  ['check', 1, { unseenWrite: { kind: 'unread' } }],
  ['gate', 1, { unseenWrite: { kind: 'unread' } }],
  ['preflight', 1, { cannotWrite: true }],
  ['preflight', 2, { unseenWrite: { kind: 'unread' } }],
] as const)('a %s that loses %i answers', async (asker, lost, expected) => {
  expect(await withLastWrite(hostsWith(prints(aborted), lost), 'm1', leader, asker)).toMatchObject({
    value: expected,
  });
});
