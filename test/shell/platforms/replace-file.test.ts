import { writeFileSync } from 'node:fs';
import {
  chmod,
  chown,
  lstat,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  rm,
  stat,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { addAttributes, attributesOf, hasAttributeTools } from '../../support/file-attributes.js';
import { editDocument, readDocument } from '../../../src/cluster-file/cluster-document.js';

let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-replace-'));
});

afterEach(async () => {
  await rm(folder, { recursive: true });
});

describe('the cluster file', () => {
  test('keeps its mode and its symbolic link', async () => {
    await mkdir(join(folder, 'shared'));
    const [real, link] = [join(folder, 'shared', 'lab.yaml'), join(folder, 'succession.yaml')];
    await writeFile(real, 'old');
    await chmod(real, 0o640);
    await symlink('shared/lab.yaml', link);
    expect(await editDocument(link, () => ({ ok: true, value: 'new' }))).toEqual({ ok: true, value: 'new' });
    expect((await lstat(link)).isSymbolicLink()).toBe(true);
    expect(await readlink(link)).toBe('shared/lab.yaml');
    expect(await readFile(real, 'utf8')).toBe('new');
    expect((await stat(real)).mode & 0o777).toBe(0o640);
    expect(await readdir(join(folder, 'shared'))).toEqual(['lab.yaml']);
  });

  test.skipIf(process.getuid?.() !== 0)('keeps its owner', async () => {
    const file = join(folder, 'succession.yaml');
    await writeFile(file, 'old');
    await chown(file, 1234, 2345);
    await chmod(file, 0o600);
    await editDocument(file, () => ({ ok: true, value: 'new' }));
    expect(await stat(file)).toMatchObject({ uid: 1234, gid: 2345, mode: 0o100600 });
  });

  test.skipIf(!hasAttributeTools)('keeps its access list and its extended attributes', async () => {
    const file = join(folder, 'succession.yaml');
    await writeFile(file, 'old and long', { mode: 0o600 });
    const before = addAttributes(file);
    await editDocument(file, () => ({ ok: true, value: 'new' }));
    expect([await readFile(file, 'utf8'), attributesOf(file)]).toEqual(['new', before]);
  });

  test('is left alone when another process changes it in the meantime', async () => {
    const file = join(folder, 'succession.yaml');
    await writeFile(file, 'old');
    const edited = await editDocument(file, () => {
      writeFileSync(file, 'theirs');
      return { ok: true, value: 'new' };
    });
    expect(edited).toMatchObject({
      ok: false,
      faults: [{ message: expect.stringContaining('meantime') as string }],
    });
    expect(await readFile(file, 'utf8')).toBe('theirs');
    expect(await readdir(folder)).toEqual(['succession.yaml']);
  });
});

test.each([
  ['UTF-16 without a byte order mark', Buffer.from('name: lab', 'utf16le')],
  ['Latin-1', Buffer.from('name: caf\u00E9', 'latin1')],
  ['a binary file', Buffer.from([0x7f, 0x45, 0x4c, 0x46, 0, 0, 1])],
])('a cluster file in %s is refused', async (_name, bytes) => {
  const file = join(folder, 'succession.yaml');
  await writeFile(file, bytes);
  expect(await readDocument(file)).toMatchObject({
    ok: false,
    faults: [{ place: file, message: expect.stringContaining('not UTF-8 text') as string }],
  });
});

test('a byte order mark survives an edit', async () => {
  const file = join(folder, 'succession.yaml');
  await writeFile(file, '\uFEFFname: lab');
  await editDocument(file, (text) => ({ ok: true, value: `${text}oratory` }));
  expect(await readFile(file, 'utf8')).toBe('\uFEFFname: laboratory');
});
