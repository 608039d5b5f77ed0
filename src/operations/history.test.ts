import { execFileSync } from 'node:child_process';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { recordOf } from '../../test/support/zookeeper/data-files.js';
import { dataFolderWith, type Files, logOf } from '../../test/support/zookeeper/history-files.js';
import { change, multi, secretValue, snapshotWith } from '../../test/support/zookeeper/tree-files.js';
import { historyDocument } from '../output/history/history-document.js';
import { type History, historySchema } from '../output/history/history-schema.js';
import { documentText } from '../output/text/document-text.js';
import { plainPalette } from '../output/text/palette.js';
import { history, type HistoryOptions } from './history.js';

const start = Date.UTC(2026, 11, 27, 14);

/** `what` as for `change`, the session, and the ms since the step before. */
type Step = readonly [what: string, session?: number, afterMs?: number];

function recordsOf(steps: readonly Step[], first = 1): Buffer[] {
  let at = start;
  return steps.map(([what, session, afterMs = 1], index) =>
    change(first + index, what, session, (at += afterMs)),
  );
}

async function read(files: Files, options: HistoryOptions = {}): Promise<History> {
  const outcome = await history({ fromFolder: dataFolderWith(files), ...options });
  if (outcome.kind === 'failed') throw new Error(outcome.message);
  return historySchema.parse(outcome.history);
}

const after = (steps: readonly Step[], options?: HistoryOptions): Promise<History> =>
  read({ 'log.1': Object.values(logOf(Buffer.concat(recordsOf(steps))))[0] ?? '' }, options);
const times = (count: number, steps: (index: number) => readonly Step[]): Step[] =>
  Array.from({ length: count }, (_, index) => steps(index)).flat();
const ending = (first: number): Step[] => times(12, (index) => [['close', first + index]]);
const textOf = (found: History): string => documentText(historyDocument(found, false), plainPalette);

const busy = (from: number): Step[] =>
  times(300, (turn) => {
    const [session, index] = [10 + (turn % 30), from + turn];
    const item = `/queue/item-${String(index).padStart(10, '0')}`;
    return [
      [`ephemeral /locks/${session}`, session],
      [`create ${item}`, session],
      [`delete ${item}`, 200 + (turn % 5)],
      [`set /parts/${session}`, session],
      [`delete /parts/${session}/${index}/columns`, session],
      [`delete /parts/${session}/${index}`, session],
      [`delete /locks/${session}`, session],
    ];
  });

describe('lines', () => {
  test('a deleteall is one line among the writes of others, with its command', async () => {
    const steps = times(50, (index) => [
      [`delete /app/jobs/${index}`, 1],
      [`set /app/jobs/49`, 2],
    ]);
    const found = await after([...steps, ['delete /app/jobs', 1]], { cluster: 'my cluster.yaml' });
    expect(found.deletions).toMatchObject([
      { session: '0x1', path: '/app/jobs', znodes: 51, deletesTop: true },
    ]);
    expect(found.deletions[0]?.undo).toMatch(
      /^succession restore \/app\/jobs --cluster 'my cluster.yaml' --from-folder '.+' --deletion 0x1$/,
    );
    expect(found.writes).toMatchObject([{ session: '0x2', path: '/app/jobs/49', counts: { setData: 50 } }]);
    expect(found.changes).toBeNull();
  });

  test('the writes of one client are one line with their rate', async () => {
    const { writes } = await after(times(1001, (index) => [[`create /app/table/${index}/part`, 1, 2]]));
    expect(writes).toMatchObject([{ path: '/app/table', counts: { create: 1001 } }]);
    expect(writes[0]?.perSecond).toBe(500.5);
  });

  test('a client that writes in many subtrees keeps a line for its busy one', async () => {
    const steps = times(200, (index) => [
      [`create /top-${index}/a`],
      ...(index < 20 ? [] : [['set /busy/a'] as const]),
    ]);
    const { writes } = await after(steps);
    expect(writes.length).toBeLessThan(6);
    expect(writes).toContainEqual(
      expect.objectContaining({
        path: '/busy/a',
        counts: expect.objectContaining({ setData: 180 }) as unknown,
      }),
    );
  });

  test('busy clients that lock, consume and clean up hide neither one deletion nor one changed value', async () => {
    const found = await after(
      [...busy(0), ['delete /config/limit', 1], ['set /config/mode', 2], ...busy(300)],
      {
        limit: 4,
      },
    );
    expect(found.deletions.map(({ path }) => path)).toEqual(['/config/limit']);
    expect(found.writes.map(({ path }) => path)).toContain('/config/mode');
    expect(textOf(found).split('\n').slice(0, 8).join('\n')).toContain('deleted /config/limit');
  });

  test('one znode has its single changes, also its end with a session of 3.4', async () => {
    const steps: Step[] = [
      ['ephemeral /controller', 1],
      ['set /other'],
      ['set /controller', 2],
      ['close', 1],
    ];
    const found = await after(steps, { path: '/controller/' });
    expect(found.changes?.map(({ kind, session }) => `${kind} ${session}`)).toEqual([
      'create 0x1',
      'setData 0x2',
      'endSession 0x1',
    ]);
    expect(JSON.stringify(found) + textOf(found)).not.toContain(secretValue);
  });

  test('details are the newest changes, and a multi has one for each part', async () => {
    const files = logOf(change(1, 'create /a'), multi(2, ['create /a/b', 'delete /a/b', 'acl /a']));
    const found = await read(files, { details: true, limit: 3 });
    expect(found.changes?.map(({ kind }) => kind)).toEqual(['create', 'delete', 'setAcl']);
    expect(found.totals).toMatchObject({ changes: 4, deletions: 0 });
  });

  test('elections, pauses in steady writes and sessions that ended together', async () => {
    const steps: Step[] = [
      ['set /a', 1, 60_000],
      ['set /a', 1, 60_000],
      ...times(40, () => [['set /a', 1, 100]]),
      ['set /a', 1, 9000],
      ...times(12, (index) => [['close', 20 + index]]),
    ];
    const next = change(2 ** 32 + 1, 'set /a', 1, start + 200_000);
    const { events, gaps } = await read(logOf(...recordsOf(steps), next));
    expect(events).toMatchObject([
      { kind: 'pause', last: { zxid: '0x2b' } },
      { kind: 'expired', count: 12 },
      { kind: 'election', last: { zxid: '0x100000001' } },
    ]);
    expect(gaps).toEqual([]);
  });

  test('the text about one znode has only the events near its changes', async () => {
    const steps: Step[] = [['set /a'], ...ending(20), ['set /b', 1, 600_000], ...ending(40)];
    const found = await after(steps, { path: '/a' });
    expect(textOf(found).match(/sessions expired/g)).toHaveLength(1);
    expect(documentText(historyDocument(found, true), plainPalette).match(/sessions expired/g)).toHaveLength(
      2,
    );
  });

  test('a printed command has the exact name, and no character that a terminal obeys', async () => {
    const path = "/a/$(x)'%s\\\u202e";
    const found = await after([[`delete ${path}`], ['delete /b/\u001b[2J', 2]]);
    const [word = ''] =
      /(?<=^succession restore ).*(?= --cluster)/.exec(found.deletions[1]?.undo ?? '') ?? [];
    expect(word).toMatch(/^[ -~]+$/);
    expect(execFileSync('sh', ['-c', `printf %s ${word}`], { encoding: 'utf8' })).toBe(path);
    expect(found.deletions[0]).toMatchObject({ session: '0x2', undo: null });
  });
});

describe('reach', () => {
  const records = recordsOf(times(30, (index) => [[`delete /top-${index}`, index + 1, 1000]]));
  const logs = (...parts: readonly (readonly [number, number])[]): Files =>
    Object.fromEntries(parts.flatMap((part) => Object.entries(logOf(...records.slice(...part)))));

  test.each([
    [{ since: '2026-12-27 14:00:12 UTC', until: '2026-12-27 15:00:25 +01:00' }, '0xc', '0x18'],
    [{ since: '0xb', until: '0xd' }, '0xb', '0xc'],
  ])('%o', async (options, first, last) => {
    const found = await read(logs([0, 10], [10, 20], [20, 30]), options);
    expect(found).toMatchObject({
      searched: { first: { zxid: first }, last: { zxid: last } },
      oldest: { zxid: '0x1' },
      reachesBack: true,
      warnings: [],
    });
  });

  test('purged logs and a gap are named, and a deletion without an earlier state gets no command', async () => {
    const found = await read({ ...logs([5, 15], [20, 30]), 'snapshot.8': snapshotWith({}) });
    expect(found).toMatchObject({
      reachesBack: false,
      gaps: [{ first: { zxid: '0xf' }, last: { zxid: '0x15' } }],
    });
    const undone = found.deletions.filter(({ undo }) => undo !== null).map(({ first }) => Number(first.zxid));
    expect(undone).toEqual([15, 14, 13, 12, 11, 10, 9]);
    expect(found.warnings).toHaveLength(1);
  });

  test('a damaged log gives what can be read, with a warning', async () => {
    const broken = Buffer.from(records[3] ?? '').fill(7, 50, 52);
    const short = recordOf(change(31, 'create /x').subarray(12, 48));
    const found = await read(logOf(...records.with(3, broken), short));
    expect(found.totals.deletions).toBe(29);
    expect(found.warnings.join()).toContain('log.1 is broken at byte');
  });

  test('elections before the first transaction hide nothing', async () => {
    const found = await read({
      ...logOf(change(2 ** 33 + 1, 'open', 1, start)),
      'snapshot.0': snapshotWith({}),
    });
    expect(found.reachesBack).toBe(true);
  });

  test('a folder without files is no empty history', async () => {
    expect(await history({ fromFolder: dataFolderWith({}) })).toMatchObject({ kind: 'failed' });
  });

  test('a path without a change begins with the chroot, and a changed value leads to the former one', async () => {
    const steps: Step[] = [['set /kafka/limit']];
    expect(textOf(await after(steps, { path: '/limit' })).split('\n')[2]).toContain('chroot');
    expect(textOf(await after(steps, { path: '/kafka/limit' }))).toContain('--overwrite');
  });

  test('a snapshot alone has no history', async () => {
    const found = await read({ 'snapshot.8': snapshotWith({}) });
    expect(found).toMatchObject({ oldest: null, searched: null, reachesBack: false });
  });

  test.each([
    [{ since: 'lunch' }, "--since: 'lunch' is no time"],
    [{ until: '14:05 Mars' }, "--until: 'Mars' is no time zone"],
    [{ since: '5m', until: '10m' }, '--since must be earlier than --until'],
    [{ since: '14:10 UTC', until: '14:00 UTC' }, '--since must be earlier than --until'],
    [{ path: 'app' }, 'is no path of a znode'],
  ])('%o is refused', async (options, message) => {
    vi.useFakeTimers({ toFake: ['Date'], now: start + 3_600_000 });
    onTestFinished(() => void vi.useRealTimers());
    await expect(read(logs([0, 1]), options)).rejects.toThrow(message);
  });

  test('at 14:07, --since 14:00 --until 14:10 means today', async () => {
    vi.useFakeTimers({ toFake: ['Date'], now: start + 7 * 60_000 });
    onTestFinished(() => void vi.useRealTimers());
    const found = await read(logs([0, 30]), { since: '14:00 UTC', until: '14:10 UTC' });
    expect(found.searched?.transactions).toBe(30);
  });
});
