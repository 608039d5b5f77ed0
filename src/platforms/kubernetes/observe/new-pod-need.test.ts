import { expect, test } from 'vitest';
import {
  createdAt,
  podObject,
  setObject,
  specWith,
  storedSet,
  viewOf,
} from '../../../../test/support/kubernetes-objects.js';
import { standInProgram } from '../../../../test/support/stand-in-program.js';
import { newPodNeeds } from './new-pod-need.js';
import { setHosts } from './set-hosts.js';

const [server] = specWith().containers;
const later = '2026-12-30T03:38:08Z';
const written = (time: string, resourceVersion = '5', creationTimestamp = createdAt) =>
  `echo '${JSON.stringify({ metadata: { creationTimestamp, resourceVersion, managedFields: [{ time }] } })}'`;
const refused = (cause: string) => `echo 'Error from server (${cause}): no' >&2; exit 1`;
const mounted = { volumes: [{ name: 'conf', configMap: { name: 'conf' } }] };

/** `answer`: shell for each ConfigMap and Secret. The container does not run, so no process is read. */
async function needOf(spec: object, answer: string, template: object = spec, revision = 'r1') {
  standInProgram(
    'kubectl',
    `case "$*" in *configmaps/conf* | *secrets/conf*) ${answer} ;; *) exit 1 ;; esac`,
  );
  const pod = {
    ...podObject('zk-0', { containerStatuses: [] }, { resourceVersion: '10' }),
    spec: { ...specWith(), ...spec },
  };
  const view = viewOf(setObject({ template: { spec: { ...specWith(), ...template } } }, revision), [pod]);
  const hosts = { ...setHosts(storedSet()), signal: new AbortController().signal };
  return (await newPodNeeds(hosts, view, ['zk-0'])).get('zk-0')?.kind;
}

const init = (rest: object) => ({ initContainers: [{ name: 'prepare', image: 'sh', ...rest }] });
const inServer = (rest: object) => ({ containers: [{ ...server, ...rest }] });

test.each([
  ['a mounted ConfigMap', mounted],
  ['a mounted Secret', { volumes: [{ name: 'v', secret: { secretName: 'conf' } }] }],
  [
    'a projected Secret',
    { volumes: [{ name: 'v', projected: { sources: [{ secret: { name: 'conf' } }] } }] },
  ],
  ['all variables of a ConfigMap', inServer({ envFrom: [{ configMapRef: { name: 'conf' } }] })],
  [
    'one variable of a Secret',
    inServer({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'conf' } } }] }),
  ],
  ['the Secret of an init container', init({ envFrom: [{ secretRef: { name: 'conf' } }] })],
])('%s needs a new pod only after a change', async (_, spec) => {
  expect(await needOf(spec, written(createdAt))).toBeUndefined();
  expect(await needOf(spec, written(later))).toBe('changed');
});

test.each([
  ['has lost a key, which leaves no time', written(createdAt, '11'), 'changed'],
  ['was created again', written('', '5', later), 'changed'],
  [
    'has no managedFields',
    `echo '{"metadata":{"creationTimestamp":"${createdAt}","resourceVersion":"5"}}'`,
    'unseen',
  ],
  ['may not be read', refused('Forbidden'), 'unseen'],
  ['is gone', refused('NotFound'), 'missing'],
  ['gives no answer', 'exit 1', 'unanswered'],
])('a ConfigMap that %s', async (_, answer, kind) => {
  expect(await needOf(mounted, answer)).toBe(kind);
});

test.each([
  ['a variable', inServer({ env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'conf', key: 'a' } } }] })],
  ['a volume', { volumes: [{ name: 'v', configMap: { name: 'conf', items: [{ key: 'a' }] } }] }],
])('the key of %s must exist, also for a new template', async (_, spec) => {
  expect(await needOf(spec, written(createdAt).replace('{', '{"data":{"a":""},'))).toBeUndefined();
  expect(await needOf(spec, written(createdAt))).toBe('missing');
  expect(await needOf({}, written(createdAt), spec, 'r2')).toBe('missing');
});

test('an optional ConfigMap that is gone does not keep a pod from starting', async () => {
  const spec = { volumes: [{ name: 'conf', configMap: { name: 'conf', optional: true } }] };
  expect(await needOf(spec, refused('NotFound'))).toBe('unseen');
});

test('the volume of the service account needs no right', async () => {
  const sources = [{ serviceAccountToken: {} }, { configMap: { name: 'conf' } }];
  const spec = { volumes: [{ name: 'kube-api-access-x7k2p', projected: { sources } }] };
  expect(await needOf(spec, refused('Forbidden'), {})).toBeUndefined();
});

test.each([
  ['an injected container', init({}), {}, 'unseen'],
  ['an init container that is pulled', init({ imagePullPolicy: 'Always' }), undefined, 'unseen'],
  ['one with a digest', init({ image: 'sh@sha256:1', imagePullPolicy: 'Always' }), undefined, undefined],
  ['a server whose container is pulled', inServer({ imagePullPolicy: 'Always' }), undefined, undefined],
  ['a volume of a driver', { volumes: [{ name: 'v', csi: { driver: 'd' } }] }, undefined, 'unseen'],
])('%s', async (_, spec, template, kind) => {
  expect(await needOf(spec, 'exit 1', template)).toBe(kind);
});

test('a new template needs a new pod', async () => {
  expect(await needOf({}, 'exit 1', {}, 'r2')).toBe('template');
});
