import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RunOptions } from '../../engine/journal/events.js';
import { runFolder } from '../../engine/journal/run-folder.js';
import { continuedChoices, type FurtherChoices, productionLoad, saveRecipients } from './run-choices.js';

function newFolder() {
  const home = mkdtempSync(join(tmpdir(), 'succession-choices-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const folder = runFolder(home, 'run');
  mkdirSync(folder.path, { recursive: true });
  return folder;
}

async function continued(options: RunOptions | null, given: Partial<FurtherChoices>, folder = newFolder()) {
  const [said, warned]: [string[], string[]] = [[], []];
  const context = { say: said.push.bind(said), warn: warned.push.bind(warned) };
  const choices = await continuedChoices(
    context,
    folder,
    { options, purpose: 'apply' },
    { ignore: [], ...given },
  );
  return { choices, said, warned };
}

const options: RunOptions = { backup: false, ignore: ['dns'], load: { clients: 7, pauseMs: 9 }, notify: [] };

test('earlier options hold, and are named', async () => {
  const { choices, said } = await continued(options, { ignore: ['audit', 'dns'] });
  expect(choices).toEqual({ ...options, ignore: ['audit', 'dns'], notify: {} });
  expect(said).toEqual([expect.stringContaining('--no-backup')]);
});

test('--ignore applies to one command, and the next one says so', async () => {
  const { choices, said } = await continued(options, { ignore: ['audit'] });
  expect(choices.ignore).toEqual(['audit']);
  expect(said.at(-1)).toContain('--ignore dns');
});

test('a journal without options continues with the defaults', async () => {
  const { choices, said } = await continued(null, {});
  expect(choices).toEqual({ backup: true, ignore: [], load: productionLoad, notify: {} });
  expect(said).toEqual([]);
});

test('a further recipient replaces only the one of its kind, and only the operator can read them', async () => {
  const folder = newFolder();
  await saveRecipients(folder, { notifyCommand: 'first', notifyUrl: 'https://chat.example/secret' });
  await saveRecipients(folder, { notifyCommand: 'second' });
  const { choices, said } = await continued({ ...options, notify: ['command', 'url'] }, {}, folder);
  expect(choices.notify).toEqual({
    notifyCommand: expect.stringMatching(/\nsecond$/) as string,
    notifyUrl: 'https://chat.example/secret',
  });
  expect(said.join()).not.toContain('secret');
  expect(statSync(folder.notify).mode & 0o777).toBe(0o600);
});

test('a damaged file of recipients gives a warning, and the run continues', async () => {
  const folder = newFolder();
  writeFileSync(folder.notify, '{');
  const { choices, warned } = await continued({ ...options, notify: ['url'] }, {}, folder);
  expect(choices.notify).toEqual({});
  expect(warned.join()).toContain('--notify-url');
});
