import { expect, test } from 'vitest';
import { startInTerminal, withoutTimes } from '../../support/commands/terminal-command.js';

test('a command sees a terminal of this size, gets what a person types, and returns its status', async () => {
  const program =
    'read -p "Name? " x; echo "$x took 2 min 03 s"; stty size; test -t 0 && test -t 2 && exit 3';
  const { type, shows, end, screen } = startInTerminal(['bash', '-c', program], { columns: 90 });
  await shows(/^Name\?/);
  type('zk1\r');
  await shows(/^24 90$/m);
  expect(await end).toBe(3);
  expect(withoutTimes(await screen.lines())).toEqual(['Name? zk1', 'zk1 took DURATION', '24 90']);
});

test('waiting for text fails when the command ends without it', async () => {
  const { shows } = startInTerminal(['true']);
  await expect(shows(/never/)).rejects.toThrow('ended without showing /never/');
});
