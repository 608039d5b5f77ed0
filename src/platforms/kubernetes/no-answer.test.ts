// A missing answer says nothing about the image, the rights or the server list.

import { expect, test } from 'vitest';
import { scratchFolder, succession } from '../../../test/shell/releases/samples.js';
import {
  containerIn,
  podObject,
  setObject,
  storedSet,
  viewOf,
} from '../../../test/support/kubernetes-objects.js';
import { standInProgram } from '../../../test/support/stand-in-program.js';
import { observeService } from '../../clients/zookeeper/observe-service.js';
import { unreadFinding } from '../../engine/contract/verdict.js';
import { ensembleOf } from '../../model/ensemble.js';
import { valueOf } from '../../operations/problem.js';
import { timeIsOver } from '../../time/limit.js';
import { findSet } from './discover/find-set.js';
import { checkRebuild } from './examine/check-steps.js';
import { newPodNeeds } from './observe/new-pod-need.js';
import { checkClaims } from './actions/deleted-claims.js';
import { leftoverClaims } from './observe/pod-findings.js';
import { setObstacles } from './observe/set-obstacles.js';
import { withComparableList } from './observe/observe-pod.js';
import { freePort } from '../../../test/support/zookeeper/ssh-server.js';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setHosts } from './observe/set-hosts.js';
import { crashProblems } from './recovery/check-pods.js';

const never = new AbortController().signal;
const failing = (text: string): string => `echo '${text}' >&2; exit 1`;
const timeout = failing('Unable to connect to the server: net/http: TLS handshake timeout');
const forbidden = failing('Error from server (Forbidden): it is forbidden: no Role');

function kubectlWith(exec: string): string {
  const ownerReferences = [{ kind: 'StatefulSet', name: 'zk', uid: 'set' }];
  const items = ['zk-0', 'zk-1', 'zk-2'].map((name) => podObject(name, {}, { ownerReferences }));
  return standInProgram(
    'kubectl',
    `case "$3 $4" in
exec*) ${exec} ;;
*statefulsets*) echo '${JSON.stringify(setObject())}' ;;
*) echo '${JSON.stringify({ items })}' ;;
esac`,
  );
}

const obstacles = async (signal: AbortSignal) =>
  setObstacles(valueOf(await findSet(storedSet(), '', signal)), viewOf());

const failedExecs = [
  { exec: timeout, code: 'no-answer', words: 'TLS handshake timeout' },
  { exec: forbidden, code: 'no-shell', words: 'no Role' },
  { exec: failing('stat /bin/sh: no such file or directory'), code: 'no-shell', words: 'has no /bin/sh' },
];

test.each(failedExecs)('$code is the finding after $words', async ({ exec, code }) => {
  kubectlWith(exec);
  expect(await obstacles(never)).toMatchObject([{ code, effect: 'no-run' }]);
});

test.each(failedExecs)('whether a pod can stay is not known after $words', async ({ exec, words }) => {
  kubectlWith(exec);
  const hosts = { ...setHosts(valueOf(await findSet(storedSet(), '', never))), signal: never };
  expect((await newPodNeeds(hosts, viewOf(), ['zk-0'])).get('zk-0')).toEqual({
    kind: 'unanswered',
    reason: expect.stringContaining(words) as unknown,
  });
});

test.each(['history', 'tree', 'backups'])('`%s` says why no pod was read', async (command) => {
  kubectlWith(failing('stat /bin/sh: no such file or directory'));
  const home = scratchFolder();
  const file = join(home, 'cluster.yaml');
  writeFileSync(file, JSON.stringify({ ...storedSet(), found: undefined }));
  const { status, out, err } = await succession(home, command, '--cluster', file);
  expect(out + err).toContain('has no /bin/sh');
  expect(status).toBe(5);
});

test('pods that are not read in time have timed out', async () => {
  const kubectl = kubectlWith(': >"$0.asked"; sleep 60');
  const limit = new AbortController();
  const finding = obstacles(limit.signal);
  await expect.poll(() => existsSync(`${kubectl}.asked`), { timeout: 20_000 }).toBe(true);
  limit.abort(timeIsOver(1));
  expect(await finding).toMatchObject([
    { code: 'no-answer', seen: expect.stringContaining('timed out') as unknown },
  ]);
});

test.each([
  ['commandTimeout', timeout],
  [
    'ask for the right',
    `case $4 in *reviews) echo '{"status":{"allowed":false}}' ;; *) ${forbidden} ;; esac`,
  ],
])('the remedies for claims and rights say "%s"', async (words, script) => {
  standInProgram('kubectl', script);
  const [cluster, view] = [storedSet(), viewOf()];
  const claims = await checkClaims(cluster, [...view.pods.values()], 'status', never);
  const found = [
    ...('kind' in claims ? [...view.pods.keys()].map((pod) => unreadFinding(pod, claims.reason)) : claims),
    ...(await leftoverClaims(cluster, view, never)),
    ...(await checkRebuild(cluster, view, 'zk-0', { place: cluster.kubernetes, signal: never })),
  ];
  expect(found).toHaveLength(5);
  for (const { remedy } of found) expect(remedy).toContain(words);
});

test.each([
  [1, timeout],
  [0, forbidden],
])('a recovery has %i faults if the request for a log does: %s', async (count, script) => {
  standInProgram('kubectl', script);
  const crashed = podObject('zk-0', { containerStatuses: containerIn({ terminated: { exitCode: 1 } }) });
  const work = { hosts: setHosts(storedSet()), signal: never };
  expect(await crashProblems(work, viewOf(setObject(), [crashed]), 'zk-0', [])).toHaveLength(count);
});

test('of unread pods, only a server list with other pods is compared', async () => {
  const read = storedSet();
  const unread = { ...read, found: { ...read.found, servers: null } };
  const service = await observeService('127.0.0.1', await freePort('127.0.0.1'), { signal: never });
  const listing = (length: number) => ({
    ...service,
    ensemble: ensembleOf(Array.from({ length }, (_, id) => ({ id, address: `zk-${id}.zk.svc` }))),
  });
  expect(withComparableList(unread, listing(3)).ensemble).toBeNull();
  expect(withComparableList(unread, listing(5)).ensemble).toHaveLength(5);
  expect(withComparableList(read, listing(3)).ensemble).toHaveLength(3);
});
