import { expect, test } from 'vitest';
import { deletionsIn, type SubtreeStep } from '../tree/group-deletions.js';
import { isInSubtree } from '../tree/read-znodes.js';
import { SessionLines } from './session-lines.js';

/** Three clients create, set, delete, and delete whole subtrees, with pauses of all lengths. */
function randomSteps(seed: number): readonly (SubtreeStep & { readonly path: string })[] {
  let state = seed;
  const below = (count: number): number => (state = (state * 48_271) % 2_147_483_647) % count;
  const tree = new Set(['/a', '/b']);
  const queues: string[][] = [[], [], []];
  const steps: (SubtreeStep & { readonly path: string })[] = [];
  for (
    let at = 0;
    steps.length < 400 && tree.size > 0;
    at += [1, 1, 1, 1, 1, 500, 4000, 70_000][below(8)] ?? 0
  ) {
    const session = below(3);
    const one = [...tree][below(tree.size)] ?? '';
    const queue = queues[session] ?? [];
    if (queue.length === 0 && below(8) === 0 && one.lastIndexOf('/') > 0)
      queue.push(...[...tree].filter((path) => isInSubtree(path, one)));
    const doomed = queue.pop();
    const step = {
      zxid: BigInt(steps.length + 1),
      at,
      session: BigInt(session + 1),
      created: [],
      deleted: [],
    };
    const child = `${one}/${below(5)}`;
    if (doomed !== undefined) {
      if (![...tree].some((path) => path.startsWith(`${doomed}/`)) && tree.delete(doomed))
        steps.push({ ...step, path: doomed, deleted: [doomed] });
    } else if (tree.has(child)) steps.push({ ...step, path: one });
    else {
      tree.add(child);
      steps.push({ ...step, path: child, created: [{ path: child, isEphemeral: false }] });
    }
  }
  return steps;
}

test('each change is in one line, and `restore` finds each deletion as one', () => {
  let deletionCount = 0;
  for (let seed = 1; seed <= 60; seed += 1) {
    const [steps, lines] = [randomSteps(seed), new SessionLines(1000)];
    for (const { session, path, deleted, created, ...mark } of steps)
      if (deleted.length > 0) lines.delete(session, mark, path);
      else lines.write(session, mark, created.length > 0 ? 'create' : 'setData', path);
    const { deletions, writes } = lines.finish();
    expect([...deletions.shown, ...writes.shown].reduce((sum, { count }) => sum + count, 0)).toBe(
      steps.length,
    );
    for (const { top, first, last, session } of deletions.shown) {
      const inTop = steps.filter(({ path }) => isInSubtree(path, top));
      const own = inTop.filter(
        (one) => one.session === session && one.zxid >= first.zxid && one.zxid <= last.zxid,
      );
      const undone = deletionsIn(inTop, top).find((one) => one.steps.includes(first.zxid));
      expect(undone?.steps, `seed ${seed}, ${top}`).toEqual(
        expect.arrayContaining(own.map(({ zxid }) => zxid)),
      );
      deletionCount += 1;
    }
  }
  expect(deletionCount).toBeGreaterThan(300);
});

test('more sessions than it can hold lose no change, and do not split a deletion that goes on', () => {
  const lines = new SessionLines(3);
  for (let index = 1; index <= 30_000; index += 1) {
    const mark = { zxid: BigInt(index), at: index };
    lines.write(BigInt(index + 1), mark, 'setData', `/a/${index}`);
    if (index % 1000 === 0) lines.delete(1n, mark, `/jobs/${index}`);
  }
  expect(lines.finish()).toMatchObject({ deletions: { shown: [{ count: 30 }] }, writes: { count: 30_000 } });
});
