// What `tree` and `history` must say on each platform after a subtree was deleted.

import { expect } from 'vitest';
import { treeSchema } from '../../../src/output/tree/tree-schema.js';
import type { CommandEnd } from './command.js';

/** `run`: starts a command with the cluster file. `znodes`: how many the subtree had. */
export async function expectDeletionSeen(
  run: (name: string, ...args: string[]) => Promise<Pick<CommandEnd, 'status' | 'out' | 'err'>>,
  path: string,
  znodes: number,
): Promise<void> {
  const documentOf = async (name: string, ...args: readonly string[]): Promise<unknown> => {
    const { status, out, err } = await run(name, path, ...args, '-o', 'json');
    expect(status, err).toBe(0);
    return JSON.parse(out);
  };
  const now = await run('tree', path);
  expect([now.status, now.err]).toEqual([
    5,
    expect.stringContaining(`There is no znode ${path} in the disk`),
  ]);
  expect(treeSchema.parse(await documentOf('tree', '--before-delete', path))).toMatchObject({
    source: { kind: 'disk' },
    isIntact: true,
    total: { znodes },
  });
  expect(await documentOf('history')).toMatchObject({ deletions: [{ path, znodes }], warnings: [] });
}
