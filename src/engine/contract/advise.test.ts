import { expect, test } from 'vitest';
import { advise, type Trouble } from './advise.js';
import { memberFinding } from './member-checks.js';

const trouble: Trouble = {
  quorum: 'lost',
  lost: [],
  findings: [],
  run: null,
  canRecover: true,
  clusterFile: '',
};
const commandsFor = (more: Partial<Trouble>) => advise({ ...trouble, ...more }).map(({ command }) => command);
const gone = (...hosts: readonly string[]) =>
  hosts.map((address) => ({ address, condition: 'gone' }) as const);

test('a known cause comes before a recovery, once for all members that have it', () => {
  const findings = ['zk1', 'zk2'].map((host) =>
    memberFinding('not-serving', host, 'too large', 'raise jute.maxbuffer'),
  );
  expect(commandsFor({ findings })).toEqual([
    'succession status',
    'succession recover',
    'succession recover --dry-run',
  ]);
  expect(advise({ ...trouble, findings })[0]?.purpose).toContain('on zk1 and zk2, raise jute.maxbuffer.');
});

test('a known cause also comes before a rebuild', () => {
  const findings = [memberFinding('not-serving', 'zk1', 'too large', 'raise jute.maxbuffer')];
  const [repair] = advise({
    ...trouble,
    quorum: 'possible',
    lost: [{ address: 'zk1', condition: 'down' }],
    findings,
  });
  expect(repair?.purpose).toMatch(/^first correct the cause: on zk1, raise jute\.maxbuffer\. Then, only if /);
  expect(commandsFor({ quorum: 'possible', findings })).toEqual([]);
});

test('if no host answers, no member is offered as gone', () => {
  expect(commandsFor({ quorum: 'unseen', lost: gone('zk1', 'zk2', 'zk3') })).toEqual(['succession status']);
});

test('a run that can go on without a machine comes before a recovery', () => {
  const [first] = commandsFor({ lost: gone('zk3'), run: { run: 'r', directions: ['resume'] } });
  expect(first).toBe('succession resume r --gone zk3');
});
