import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert, describe, expect, onTestFinished, test } from 'vitest';
import { isWorkedOn, lockFolder } from './process-lock.js';

/** Its path is too long for a socket file. */
function newFolder(): string {
  const root = mkdtempSync(join(tmpdir(), 'succession-lock-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, 'long'.repeat(40));
  mkdirSync(folder);
  return folder;
}

/** Takes a lock that must be free, and returns its release. */
async function take(folder: string, platform: NodeJS.Platform): Promise<() => Promise<void>> {
  const lock = await lockFolder(folder, platform);
  assert(lock.kind === 'locked', `${folder} is in use`);
  return lock.release;
}

describe.each(['linux', 'darwin'] as const)('the lock of %s', (platform) => {
  test('has one holder at a time, and is free after its release', async () => {
    const folder = newFolder();
    const release = await take(folder, platform);
    expect(await lockFolder(folder, platform)).toEqual({ kind: 'in-use' });
    expect(await isWorkedOn(folder, platform)).toBe(true);
    await release();
    expect(await isWorkedOn(folder, platform)).toBe(false);
    expect(readdirSync(folder)).toEqual([]);
  });

  test('never has two holders that ask at the same moment', async () => {
    const folder = newFolder();
    const asking = Array.from({ length: 6 }, () => lockFolder(folder, platform));
    const holders = (await Promise.all(asking)).filter((lock) => lock.kind === 'locked');
    expect(holders.length).toBeLessThanOrEqual(1);
    await holders[0]?.release();
    expect(await isWorkedOn(folder, platform)).toBe(false);
  });

  test('does not lock a copy of the folder', async () => {
    const [folder, copy] = [newFolder(), newFolder()];
    const release = await take(folder, platform);
    cpSync(folder, copy, { recursive: true });
    expect(await isWorkedOn(copy, platform)).toBe(false);
    await release();
  });
});

test('a claim is dead if another program has only its process id or only its port', async () => {
  const [folder, other] = [newFolder(), newFolder()];
  const releases = [await take(folder, 'darwin'), await take(other, 'darwin')];
  const [[claim = ''], [otherClaim = '']] = [readdirSync(folder), readdirSync(other)];
  await releases[0]?.();
  writeFileSync(join(folder, claim), '');
  // No process has an id above 2 ** 22.
  writeFileSync(
    join(folder, claim.replace(/\d+-\d+$/, `${2 ** 22 + 1}-${otherClaim.split('-').at(-1)}`)),
    '',
  );

  expect(await isWorkedOn(folder, 'darwin')).toBe(false);
  await (
    await take(folder, 'darwin')
  )();
  expect(readdirSync(folder)).toEqual([]);
  await releases[1]?.();
});
