import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { setObject, storedSet, viewOf } from '../../../../test/support/kubernetes-objects.js';
import { claimedPod } from '../../../../test/support/stand-in-set.js';
import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { invariant } from '../../../model/invariant.js';
import { rebuildRemedy } from '../../../servers/member/read-server.js';
import { type ComparedPod, compareLists, type DynamicList, listOfPods } from '../observe/dynamic-list.js';
import { javaClientCommand, setAsideScript, writeListScript } from './list-commands.js';
import { listFindings, withoutListEffects } from './list-findings.js';

const stored = storedSet();
invariant(stored.found.servers !== null, 'the stored file has servers');
const servers = {
  ...stored.found.servers,
  configuration: '/data/conf/zoo.cfg',
  settings: { reconfigEnabled: 'true' },
};
const known = [0, 1, 2, 3, 4].map((n) => ({ address: `zk-${n}`, id: n + 1, isVoter: true, names: [] }));
const cluster = { ...stored, found: { ...stored.found, servers, pods: known } };
const process = { pid: 7, arguments: ['java', '-cp', '/lib/*'], environment: [], folder: '/' };

const valueOf = (id: number, role = 'participant') => `zk-${id - 1}.zk-headless:2888:3888:${role};2181`;

/** `12o3`: the servers 1 and 3 vote, and 2 observes. */
function list(ids: string, version = 5n): DynamicList {
  const lines = [...ids.matchAll(/(\d)(o?)/g)].map(
    ([, id, mark]) => [Number(id), valueOf(Number(id), mark === 'o' ? 'observer' : 'participant')] as const,
  );
  const read = listOfPods(cluster, version, lines);
  invariant(read !== null, `${ids} are pods`);
  return read;
}

type State = Omit<ComparedPod, 'pod'> & { readonly cause?: MemberFinding };
const leads = (ids: string, version?: bigint): State => ({
  ...serves(ids, version),
  committed: list(ids, version),
});
const serves = (ids: string, version?: bigint): State => ({
  server: 'serves',
  file: list(ids, version),
  committed: null,
});
const waits = (ids: string, version?: bigint): State => ({ ...serves(ids, version), server: 'runs' });
const crashes: State = { server: 'lacks-own-id', file: null, committed: null };
const down: State = { ...crashes, server: 'down' };
const empty: State = { ...crashes, server: 'empty' };
const damaged: State = { ...down, cause: memberFinding('not-serving', 'zk-1', '', rebuildRemedy('zk-1')) };

function findingsOf(states: readonly State[], withClaim: string[] = [], others: MemberFinding[] = []) {
  const pods = states.map((state, n) => ({ cause: null, ...state, pod: `zk-${n}`, process, log: [] }));
  const view = viewOf(
    setObject({ replicas: pods.length }),
    pods.map(({ pod }) => claimedPod(pod)),
  );
  const comparison = compareLists(pods, [...view.pods.keys()]);
  return comparison === null ? [] : listFindings({ cluster, view, comparison, pods, withClaim, others });
}

/** What each printed line does. */
function stepsOf(findings: readonly MemberFinding[]): readonly string[] {
  return findings
    .flatMap(({ byHand }) => byHand?.lines ?? [])
    .map((line) => {
      if (line.includes('/zookeeper/absent')) return 'renew';
      const [, change, id, role = ''] =
        /reconfig -(\w+) '?(?:server\.)?([\d,]+)(?:.*(:\w+);)?/.exec(line) ?? [];
      if (change !== undefined) return `${change} ${id}${role}`;
      const [verb] =
        /\b(?:replace|wait|delete|scale.*|sleep|kill|sed)\b(?!.*\b(?:replace|kill)\b)/.exec(line) ?? [];
      return verb ?? line;
    });
}

const byNewPod = ['replace', 'wait', 'delete'];

test.each<[string, State[], string[], string[]]>([
  ['equal lists', [leads('123'), serves('123'), down], [], []],
  [
    'damaged data outside the list',
    [leads('13'), damaged, serves('13')],
    ['not-in-list zk-1'],
    ['add 2:participant', ...byNewPod],
  ],
  [
    'an observer with damaged data',
    [leads('12o3'), damaged, serves('12o3')],
    ['stays-observer zk-1'],
    byNewPod,
  ],
  ['an empty pod beside a quorum', [leads('123'), empty, serves('123')], [], []],
  ['two empty pods', [waits('123'), empty, empty], ['empty-pod zk-1', 'empty-pod zk-2'], []],
  ['an election', [waits('123'), waits('123'), waits('123', 0n)], [], []],
  ['two leaders with peers', [leads('12'), serves('12'), leads('34'), serves('34')], [], []],
  ['a leader that was not read', [serves('123'), serves('123'), crashes], [], []],
  ['a crash', [leads('13'), crashes, serves('13')], ['not-in-list zk-1'], ['add 2:participant', ...byNewPod]],
  [
    'a pod that serves on',
    [leads('13'), serves('13'), serves('13')],
    ['not-in-list zk-1'],
    ['add 2:participant'],
  ],
  [
    'a pod that waits',
    [leads('13'), waits('123', 1n), serves('13')],
    ['not-in-list zk-1'],
    ['add 2:participant', 'kill'],
  ],
  ['a pod that is down for another reason', [leads('13'), down, serves('13')], ['not-in-list zk-1'], []],
  [
    'two crashes beside one voter',
    [leads('1'), crashes, crashes],
    ['not-in-list zk-1', 'not-in-list zk-2'],
    ['add 2:observer', ...byNewPod],
  ],
  [
    'an old claim beside one voter',
    [leads('1'), waits('12', 1n)],
    ['not-in-list zk-1'],
    ['add 2:observer', 'kill'],
  ],
  [
    'an observer',
    [leads('123o'), serves('123o'), serves('123o')],
    ['stays-observer zk-2'],
    ['add 3:participant'],
  ],
  [
    'an observer whose vote is needed',
    [leads('12o'), serves('12o')],
    ['stays-observer zk-1'],
    ['remove 2', 'sleep', 'add 2:participant'],
  ],
  [
    'pods that have gone',
    [leads('12345'), serves('12345'), serves('12345')],
    ['entry-without-pod zk-3', 'entry-without-pod zk-4'],
    ['remove 4,5'],
  ],
  [
    'a crash and a pod that has gone',
    [leads('134'), crashes, serves('134')],
    ['entry-without-pod zk-3', 'not-in-list zk-1'],
    ['remove 4'],
  ],
  ['a wrong file of a follower', [leads('123'), serves('2'), serves('123')], ['stale-list zk-1'], ['sed']],
  [
    'a wrong file of the leader',
    [{ ...leads('123'), file: list('1') }, serves('123'), serves('123')],
    ['stale-list zk-0'],
    ['sed'],
  ],
  ['a listed pod that crashes', [leads('123'), crashes, serves('123')], ['stale-list zk-1'], byNewPod],
  [
    'a second leader, of any version',
    [leads('1', 9n), leads('123'), serves('123')],
    ['own-ensemble zk-0'],
    ['kill'],
  ],
  ['a lone leader beside a newer list', [leads('1', 1n), waits('123'), down], ['own-ensemble zk-0'], []],
  ['no quorum', [waits('123'), crashes, crashes], ['stale-list zk-1', 'stale-list zk-2'], []],
])('%s', (_, states, faults, steps) => {
  const findings = findingsOf(states);
  expect(findings.map(({ code, host }) => `${code} ${host}`)).toEqual(faults);
  // No pod starts empty before the leader has renewed its transactions in memory.
  const startsEmpty = steps.includes('kill') || steps.includes('replace');
  expect(stepsOf(findings)).toEqual(startsEmpty ? ['renew', ...steps] : steps);
});

test('without a quorum, pods that have left a claim return before any recovery', () => {
  expect(stepsOf(findingsOf([waits('123')], ['zk-1', 'zk-2']))).toEqual([
    'scale statefulset/zk --replicas=3',
  ]);
  expect(findingsOf([waits('123')]).map(({ commands }) => commands?.[0]?.command)).toEqual([
    'succession recover',
    'succession recover',
  ]);
});

test.each(['newer-data', 'deleted-claim'] as const)('no pod is started anew beside %s', (code) => {
  const others = [memberFinding(code, 'zk-1', '', '')];
  const findings = findingsOf([leads('13'), crashes, serves('13')], [], others);
  expect(stepsOf(findings)).toEqual([]);
  expect(findings[0]?.remedy).toContain(code);
});

test.each(['zk-3.zk-headless.other', 'elsewhere', '0.0.0.0'])(
  'a list with the server %s is not judged',
  (host) => {
    const lines = [[1, valueOf(1)] as const, [4, `${host}:2888:3888`] as const];
    expect(listOfPods(cluster, 1n, lines)).toBeNull();
  },
);

test('a fault hides its effects, but no other cause', () => {
  const faults = [
    memberFinding('not-in-list', 'zk-1', '', '', ['My id 2 not in the peer list']),
    memberFinding('not-in-list', 'zk-2', '', ''),
  ];
  const kept = [memberFinding('not-serving', 'zk-2', '', ''), memberFinding('disk-full', 'zk-1', '', '')];
  const effects = [memberFinding('not-serving', 'zk-1', '', ''), memberFinding('other-list', null, '', '')];
  expect(withoutListEffects(faults, [...effects, ...kept])).toEqual(kept);
  expect(withoutListEffects([], effects)).toEqual(effects);
});

test('the printed script keeps the data and the former list, also in a folder with odd characters', () => {
  const folder = mkdtempSync(join(tmpdir(), 'a $b&|"'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const paths = {
    dataDirectory: folder,
    dataLogDirectory: join(folder, 'none'),
    configuration: join(folder, 'zoo.cfg'),
  };
  mkdirSync(join(folder, 'version-2'));
  writeFileSync(join(folder, 'version-2/log.1'), 'a write');
  writeFileSync(paths.configuration, 'tickTime=1\ndynamicConfigFile=/old.dynamic.5\n');
  const own = { ...servers, ...paths };

  execFileSync('sh', ['-c', `${setAsideScript(own)} && ${writeListScript(own, list('12').entries)}`]);

  const [aside = '', ...rest] = readdirSync(folder).toSorted();
  expect(rest).toEqual(['zoo.cfg', 'zoo.cfg.dynamic']);
  expect(readFileSync(join(folder, aside, 'log.1'), 'utf8')).toBe('a write');
  expect(aside).toMatch(/^version-2\.\d+$/);
  expect(readFileSync(paths.configuration, 'utf8')).toBe(
    `tickTime=1\ndynamicConfigFile=${folder}/zoo.cfg.dynamic\n`,
  );
  expect(readFileSync(join(folder, 'zoo.cfg.dynamic'), 'utf8')).toBe(
    `server.1=${valueOf(1)}\nserver.2=${valueOf(2)}\n`,
  );
});

test('the client gets a short class path', () => {
  const words = ['/jre/bin/java', '-Dx=1', '-cp', '/zk/lib/a.jar:/zk/lib/b.jar:conf:', 'Main'];
  expect(javaClientCommand({ ...process, arguments: words, folder: '/zk' }, 2181).slice(0, 4)).toEqual([
    '/jre/bin/java',
    '-Xmx64m',
    '-cp',
    '/zk/lib/*:/zk/conf',
  ]);
});

test('an entry in another domain gets its own name', () => {
  const lines = [1, 2, 3].map((id) => [id, valueOf(id).replace('zk-1.zk-headless', 'zk-1.old')] as const);
  const wrong = listOfPods(cluster, 5n, lines);
  const follows: State = { server: 'serves', file: wrong, committed: null };
  const findings = findingsOf([{ ...follows, committed: wrong }, follows, follows]);
  expect(findings).toMatchObject([{ code: 'not-in-list', host: 'zk-1' }]);
  expect(findings[0]?.byHand?.lines).toEqual([expect.stringContaining(`server.2=${valueOf(2)}`)]);
});
