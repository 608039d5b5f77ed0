import { describe, expect, test } from 'vitest';
import { measured as measuredRun } from '../../../test/support/run-model/sample-run.js';
import { live, records } from '../../../test/support/run-model/watched-run.js';
import type { ApprovalDecision } from '../../engine/contract/approvals.js';
import { soakRequestId } from '../../engine/journal/soak-state.js';
import { pageApp } from './page-app.js';
import type { PageMoment } from './page-source.js';

const measured = { total: measuredRun.total, recent: { untilMs: 0, acknowledged: [] } };

function served(options: { readonly readOnly?: true } = {}) {
  let moment: PageMoment = { generation: 0, records, live: null, damage: null };
  const waiting: (() => void)[] = [];
  const decisions: (ApprovalDecision & { readonly id: string })[] = [];
  const app = pageApp({
    source: {
      run: 'r1',
      read: () => moment,
      changed: () =>
        new Promise((resolve) => {
          waiting.push(resolve);
        }),
      availability: () => measured,
      decide: async (id, decision) => {
        if (moment.records.at(-1)?.kind === 'run-paused') return 'Bo has already declined.';
        decisions.push({ id, ...decision });
        return null;
      },
    },
    guard: { token: 'secret-token', hosts: () => ['127.0.0.1:8080', 'localhost:8080'] },
    files: new Map([['index.html', { type: 'text/html', body: '<title>page</title>' }]]),
    readOnly: options.readOnly === true,
    version: 'test',
    restart: () => 'succession watch r1',
    now: () => 1_800_000_009_000,
    cameFrom: () => '127.0.0.1',
  });
  const ask = async (path: string, headers: Record<string, string> = {}, init: RequestInit = {}) =>
    app.request(path, { ...init, headers: { host: '127.0.0.1:8080', ...headers } });
  const become = (next: Partial<PageMoment>): void => {
    moment = { ...moment, ...next };
    for (const wake of waiting.splice(0)) wake();
  };
  return { ask, become, decisions };
}

const bearer = { authorization: 'Bearer secret-token' };

describe('access to the dashboard', () => {
  test('each answer forbids frames, referrers and use by other pages', async () => {
    const { ask } = served();
    for (const { headers } of [await ask('/'), await ask('/api/run', bearer), await ask('/api/run')]) {
      expect(headers.get('content-security-policy')).toContain("frame-ancestors 'none'");
      expect(headers.get('referrer-policy')).toBe('no-referrer');
      expect(headers.get('cross-origin-resource-policy')).toBe('same-origin');
      expect(headers.get('access-control-allow-origin')).toBeNull();
    }
  });

  test('refuses requests under another name, from another page, or without the token', async () => {
    const { ask } = served();
    expect((await ask('/api/run', { ...bearer, host: 'evil.example:8080' })).status).toBe(421);
    expect((await ask('/api/run', { ...bearer, origin: 'http://evil.example' })).status).toBe(403);
    expect((await ask('/api/run')).status).toBe(403);
    expect((await ask('/api/run?token=wrong')).status).toBe(403);
    expect((await ask('/api/events?token=wrong')).status).toBe(403);
    expect((await ask('/api/run?token=secret-token', { origin: 'http://127.0.0.1:8080' })).status).toBe(200);
  });

  test('the page has no data of the run, and loads nothing from other servers', async () => {
    const answer = await served().ask('/');
    expect(await answer.text()).toBe('<title>page</title>');
    expect(answer.headers.get('content-security-policy')).toContain("default-src 'none'");
    expect(answer.headers.get('cache-control')).toBe('no-store');
  });
});

describe('/api/run', () => {
  test('returns the state with all records, or the records after one', async () => {
    const { ask } = served();
    const whole: unknown = await (await ask('/api/run', bearer)).json();
    expect(whole).toMatchObject({
      schema: 'succession.run/1',
      run: 'r1',
      state: { status: 'running' },
      records: records.map(({ seq }) => ({ seq })),
    });
    const rest: unknown = await (await ask('/api/run?after=3', bearer)).json();
    expect(rest).toMatchObject({ records: [{ seq: 4 }, { seq: 5 }] });
    expect(rest).not.toHaveProperty('state');
  });
});

async function readUntil(reader: ReadableStreamDefaultReader<Uint8Array>, wanted: string): Promise<string> {
  let text = '';
  while (!text.includes(wanted)) {
    const { value, done } = await reader.read();
    if (done) throw new Error(`ended without ${wanted}: ${text}`);
    text += new TextDecoder().decode(value);
  }
  return text;
}

describe('/api/events', () => {
  test('continues after the last id of the client, and sends new records', async () => {
    const { ask, become } = served();
    const answer = await ask('/api/events?token=secret-token', { 'last-event-id': '3' });
    const reader = answer.body?.getReader();
    if (reader === undefined) throw new Error('no body');
    const told = await readUntil(reader, 'event: live');
    expect([...told.matchAll(/^id: (\d+)$/gm)].map((match) => match[1])).toEqual(['4', '5']);
    become({ live });
    expect(await readUntil(reader, 'event: live')).toContain('"mode":"leader"');
    // Another journal: the records start again.
    become({ generation: 1, records: records.slice(0, 1) });
    const anew = await readUntil(reader, 'event: record');
    expect(anew).toContain('{"next":0,"platforms":[{');
    await reader.cancel();
  });
});

test('/api/availability returns what the write probe measured', async () => {
  expect(await (await served().ask('/api/availability', bearer)).json()).toEqual(measured);
});

const post = (body: object): RequestInit => ({ method: 'POST', body: JSON.stringify(body) });

describe('/api/approve', () => {
  test('saves the decision with the name and the address of the person', async () => {
    const { ask, decisions } = served();
    const answer = await ask('/api/approve', bearer, post({ id: 'stage-1', by: ' Ada ' }));
    expect(answer.status).toBe(200);
    expect(decisions).toEqual([
      { id: 'stage-1', approved: true, by: 'Ada', via: 'dashboard', from: '127.0.0.1' },
    ]);
  });

  test('ends the soak, but not before that has begun', async () => {
    const { ask, become, decisions } = served();
    const end = async () =>
      (await ask('/api/approve', bearer, post({ id: soakRequestId, by: 'Ada' }))).status;
    expect(await end()).toBe(404);
    const event = {
      kind: 'approval-requested',
      id: soakRequestId,
      subject: { kind: 'quiet-time', stage: 1, step: '1.1' },
      question: 'end the soak?',
      about: [],
      until: 1_800_000_900_000,
    } as const;
    become({ records: [...records, { ...event, seq: 6, at: records[5]?.at ?? '', previous: '0' }] });
    expect(await end()).toBe(200);
    expect(decisions).toMatchObject([{ id: soakRequestId, approved: true, via: 'dashboard' }]);
  });

  test('refuses unknown approvals, missing names, and read-only pages', async () => {
    const { ask, decisions } = served();
    expect((await ask('/api/approve', bearer, post({ id: '../../x', by: 'Ada' }))).status).toBe(404);
    expect((await ask('/api/approve', bearer, post({ id: 'stage-1', by: ' ' }))).status).toBe(400);
    expect((await ask('/api/approve', {}, post({ id: 'stage-1', by: 'Ada' }))).status).toBe(403);
    const shared = served({ readOnly: true });
    expect((await shared.ask('/api/approve', bearer, post({ id: 'stage-1', by: 'Ada' }))).status).toBe(403);
    // A paused run asks again after it is resumed: an earlier answer does not count.
    const paused = served();
    const event = { kind: 'run-paused', reason: 'Bo did not approve' } as const;
    paused.become({ records: [...records, { ...event, seq: 6, at: records[5]?.at ?? '', previous: '0' }] });
    expect((await paused.ask('/api/approve', bearer, post({ id: 'stage-1', by: 'Ada' }))).status).toBe(409);
    expect([...decisions, ...shared.decisions]).toEqual([]);
  });
});
