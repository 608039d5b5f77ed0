import { readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { link } from 'node:fs/promises';
import { join } from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { expect, test, vi } from 'vitest';
import { dataFolderWith } from '../../../test/support/zookeeper/history-files.js';
import { intoNewFile, intoStream } from './archive-output.js';

vi.mock('node:fs/promises', { spy: true });

function newPlace() {
  const folder = join(dataFolderWith({}), 'version-2');
  return { folder, file: join(folder, 'zk.tar.gz') };
}

test.for(['with', 'without'])(
  '%s hard links, a file appears complete, and only for its owner',
  async (links) => {
    const { folder, file } = newPlace();
    if (links === 'without') vi.mocked(link).mockRejectedValueOnce(new Error('EPERM'));
    await intoNewFile(file, async ({ write, rewind }) => {
      await write(Buffer.from('a failed attempt'));
      expect(await rewind()).toBe(true);
      await write(Buffer.from('archive'));
      expect(readdirSync(folder)).not.toContain('zk.tar.gz');
    });
    expect([readdirSync(folder), readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual([
      ['zk.tar.gz'],
      'archive',
      0o600,
    ]);
  },
);

test('a file that appears meanwhile stays', async () => {
  const { folder, file } = newPlace();
  await expect(intoNewFile(file, async () => writeFileSync(file, 'other'))).rejects.toThrow('exists already');
  expect([readdirSync(folder), readFileSync(file, 'utf8')]).toEqual([['zk.tar.gz'], 'other']);
});

test('a name that is of no use is refused before the work', async () => {
  const { folder, file } = newPlace();
  symlinkSync('absent', file);
  for (const name of [file, folder, `${folder}/new/`, `${folder}/new/file`, join(folder, 'x'.repeat(300))])
    await expect(intoNewFile(name, () => expect.unreachable())).rejects.toMatchObject({
      problem: { kind: 'bad-input' },
    });
  expect(readdirSync(folder)).toEqual(['zk.tar.gz']);
});

test('a stream can begin again only while it is empty', async () => {
  await intoStream(new PassThrough(), new AbortController().signal, async ({ write, rewind }) => {
    expect(await rewind()).toBe(true);
    await write(Buffer.from('part'));
    expect(await rewind()).toBe(false);
  });
});

test.for(['aborted', 'interrupted'])('a write to a stream that takes nothing ends as %s', async (kind) => {
  const [stream, controller] = [new Writable({ write: () => undefined }), new AbortController()];
  const writing = intoStream(stream, controller.signal, ({ write }) => write(Buffer.from('part')));
  if (kind === 'aborted') controller.abort();
  else stream.destroy();
  await expect(writing).rejects.toMatchObject({ problem: { kind } });
});
