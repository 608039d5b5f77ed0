// The real parser of options judges each kind of command that Succession offers.

import { expect, test } from 'vitest';
import { type NextCommand, spell } from '../../engine/contract/next-command.js';
import { buildProgram } from '../program.js';
import { processTerminal } from '../terminal/terminal.js';
import { callable } from './program-name.js';

const run = '20261228-064044-bd73';
const lost = [
  { address: 'zk1', condition: 'gone' },
  { address: 'zk2', condition: 'down' },
] as const;

const examples: { readonly [Kind in NextCommand['kind']]: NextCommand & { readonly kind: Kind } } = {
  resume: { kind: 'resume', run, lost, consent: '--ignore clients' },
  rollback: { kind: 'rollback', run, lost, consent: '--force' },
  abandon: { kind: 'abandon', run },
  approve: { kind: 'approve', run },
  watch: { kind: 'watch', run },
  show: { kind: 'show', run },
  status: { kind: 'status' },
  agents: { kind: 'agents' },
  explain: { kind: 'explain', code: 'two-leaders' },
  repair: { kind: 'repair', lost },
  restart: { kind: 'restart', host: 'zk1', settings: ['syncLimit=7'] },
  replicas: { kind: 'replicas', count: 3 },
  upgrade: { kind: 'upgrade', version: '3.9.3' },
  target: { kind: 'target', members: '1:zk1,2:zk2,3:zk3', gone: ['zk3'] },
  exchange: { kind: 'exchange', leaving: ['zk1'], joining: ['zk4', 'zk5'] },
  recover: { kind: 'recover', lost },
  'try-recovery': { kind: 'try-recovery', lost },
  'recover-from-disk': { kind: 'recover-from-disk', host: 'zk1' },
  backups: { kind: 'backups' },
  'delete-backup': { kind: 'delete-backup', name: run, host: 'zk1' },
  'restore-archive': { kind: 'restore-archive' },
  'restore-backup': { kind: 'restore-backup', run },
};

test.each(Object.values(examples))('$kind is accepted with --home and a cluster file', async (next) => {
  const [, ...words] = callable(spell(next, 'zk.yaml'), { home: './home' }).split(' ');
  const program = await buildProgram(processTerminal(), () => undefined, words);
  const homes: unknown[] = [];
  for (const command of program.commands.flatMap((one) => [one, ...one.commands]))
    command.action(() => void homes.push(program.opts()['home']));
  await program.parseAsync(words, { from: 'user' });
  expect(homes).toEqual(['./home']);
});

test('a command that has --home does not get it again', () => {
  expect(callable('succession apply --home h\nsuccession runs', { home: 'h' })).toBe(
    'succession apply --home h\nsuccession --home h runs',
  );
});
