import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Plan } from '../../planner/plan.js';
import { prepareStages, simplestCounterexample } from '../../planner/verify/verify-plan.js';
import { replayEvents, type ServerAction } from './replay-events.js';

function actionsOf(name: string): readonly string[] {
  const file = new URL(`../../../examples/${name}.json`, import.meta.url);
  const [prepared] = prepareStages(JSON.parse(readFileSync(file, 'utf8')) as Plan);
  const found = prepared?.kind === 'task' ? simplestCounterexample(prepared.task, 1) : null;
  if (found === null) throw new Error(`${name} has a counterexample`);
  return replayEvents(found.script, found.refutation)
    .flatMap((event) => event.changes)
    .filter((serverAction) => serverAction.kind !== 'gate' && serverAction.kind !== 'serve')
    .map(line);
}

function line(serverAction: ServerAction): string {
  const where =
    'host' in serverAction
      ? serverAction.host
      : 'holders' in serverAction
        ? serverAction.holders.join()
        : 'hosts' in serverAction
          ? serverAction.hosts.join()
          : '';
  const whom = serverAction.kind === 'write' ? ` excluding ${serverAction.others.join() || 'none'}` : '';
  return `${serverAction.kind} ${where}${whom}`.trim();
}

test('the servers of the next election lack the write, and the others are silent', () => {
  expect(
    actionsOf('hold-back-too-early').filter((serverAction) => !serverAction.startsWith('wake zk1,zk2')),
  ).toEqual([
    'lead zk3',
    'up zk4',
    'wake zk4',
    'down zk1',
    'up zk1',
    'wake zk1',
    'down zk2',
    'up zk2',
    'wake zk2',
    'up zk5',
    'wake zk5',
    'write zk2,zk3 excluding zk1,zk4,zk5',
    'silence zk2',
    'down zk3',
    'silence zk2',
    'wake zk1,zk4,zk5',
    'finish',
    'verify-writes',
  ]);
});

test('in a split brain the old side continues, and no server is silent', () => {
  const changes = actionsOf('runbook-expansion');
  expect(changes).toContain('write 172.31.27.57,172.31.31.133 excluding none');
  expect(changes.filter((serverAction) => /^(silence|cut|crash)/.test(serverAction))).toEqual([]);
});
