import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { testTask } from '../../../../test/support/dcos/task-context.js';
import { type TestDns, testDns } from '../../../../test/support/dcos/dns-server.js';
import { quote } from '../../../remote/quote.js';
import type { AddressTarget } from './address-hook.js';
import type { AddressSettings } from './address-settings.js';
import { dnsTask } from './dns-task.js';

let folder: string;
let dns: TestDns;
let sign: string;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'succession-dns-'));
  sign = join(folder, 'changed');
  dns = await testDns((name) => {
    const changed = existsSync(sign);
    if (name === 'master.example') return changed ? ['10.0.0.2', '10.0.0.3'] : ['10.0.0.1', '10.0.0.2'];
    return name === 'zk.example' ? ['10.0.0.3'] : undefined;
  });
});
afterEach(async () => {
  await dns.end();
  rmSync(folder, { recursive: true, force: true });
});

const target = {
  moment: 'end',
  members: ['10.0.0.2', '10.0.0.3'],
  left: ['10.0.0.1'],
  connectionString: '10.0.0.2:2181,10.0.0.3:2181',
} as const;

function masterNames(settings: AddressSettings, to: AddressTarget) {
  return dnsTask({ settings, key: 'dns', noun: 'master' }, to);
}

describe('the names of the masters', () => {
  test('are changed by the hook, which gets names and addresses', async () => {
    const said = join(folder, 'said');
    const hook = `echo "$SUCCESSION_DNS_NAMES|$SUCCESSION_DNS_PARTIAL|$SUCCESSION_MASTERS|$SUCCESSION_LEFT" >${quote(said)}; touch ${quote(sign)}`;
    const settings = { server: dns.server, names: ['master.example'], partial: ['zk.example'], hook };
    const task = masterNames(settings, target);
    const { context } = testTask();
    expect(await task.check(context)).toEqual({
      kind: 'to-do',
      evidence: [expect.stringMatching(/^master\.example .*10\.0\.0\.1, .*not resolve to 10\.0\.0\.3$/)],
    });
    expect(await task.perform(context)).toMatchObject({ kind: 'done' });
    expect(await task.check(context)).toEqual({
      kind: 'done',
      evidence: [expect.stringContaining('master.example, zk.example')],
    });
    expect(readFileSync(said, 'utf8')).toBe(
      'master.example zk.example|zk.example|10.0.0.2 10.0.0.3|10.0.0.1\n',
    );
  });

  test('are a failure after the limit; also a name without an address', async () => {
    const names = ['master.example', 'lost.example'];
    const task = masterNames({ server: dns.server, names }, target);
    const { context, said } = testTask();
    expect(await task.perform(context)).toMatchObject({ kind: 'done' });
    expect(said.length).toBeGreaterThan(10);
    expect(await task.check(context)).toMatchObject({
      kind: 'refused',
      failure: {
        code: 'dns',
        seen: [
          expect.stringMatching(/^master\.example .*10\.0\.0\.1, .*not resolve to 10\.0\.0\.3$/),
          expect.stringContaining('lost.example'),
        ],
      },
    });
  });

  test('must resolve to every master, or to some if they are partial', async () => {
    const names = { server: dns.server, names: ['zk.example'] };
    expect(await masterNames(names, target).check(testTask().context)).toEqual({
      kind: 'to-do',
      evidence: [expect.stringMatching(/^zk\.example .*10\.0\.0\.2$/)],
    });
    const partial = { server: dns.server, names: [], partial: ['zk.example'] };
    expect(await masterNames(partial, target).check(testTask().context)).toMatchObject({
      kind: 'done',
    });
  });

  test('a failed hook stops the run', async () => {
    const hook = 'echo no such zone >&2; exit 4';
    const task = masterNames({ server: dns.server, names: ['zk.example'], hook }, target);
    expect(await task.perform(testTask().context)).toMatchObject({
      kind: 'failed',
      reason: expect.stringContaining('status 4') as string,
      evidence: ['no such zone'],
    });
  });
});
