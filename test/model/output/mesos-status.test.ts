// Three masters whose ZooKeeper is healthy, with the metrics that real Mesos has in each state.

import { expect, test } from 'vitest';
import { parseBody, type RequestJson } from '../../../src/clients/http.js';
import { findMesosLeader } from '../../../src/clients/mesos-inventory.js';
import { queryMesosMaster, type UnseenWrite } from '../../../src/clients/mesos.js';
import { withServices, statusDocument } from '../../../src/output/status/status.js';
import { judgeStatus, isWorking } from '../../../src/output/status/verdict.js';
import { documentText } from '../../../src/output/text/document-text.js';
import { plainPalette } from '../../../src/output/text/palette.js';
import { mesosCell, mesosStatus } from '../../../src/platforms/dcos/observe/services/mesos-status.js';
import { sampleStatus } from '../../support/sample-status.js';

const votes = { 'master/elected': 0, 'registrar/log/recovered': 1, 'overlay/log/recovered': 1 };
const stuck = { ...votes, 'master/elected': 1 };
const fetched = { ...stuck, 'registrar/registry_size_bytes': 200, 'registrar/state_fetch_ms': 9 };
const leads = { ...fetched, 'registrar/state_store_ms': 9 };
const empty = { ...votes, 'registrar/log/recovered': 0 };
const masters = ['zk1', 'zk2', 'zk3'];

type State = object | 'refused' | 'forbidden';

function asking(states: readonly State[]) {
  const ask: RequestJson = async (url, schema) => {
    const state = states[masters.indexOf(new URL(url).hostname)];
    return typeof state === 'string'
      ? { kind: state, reason: state }
      : parseBody(JSON.stringify(state), schema);
  };
  return { ask, timeoutMs: 1000, signal: new AbortController().signal };
}

async function statusWith(states: readonly State[], unseenWrite?: UnseenWrite) {
  const version = { overlayRecovered: 'overlay/log/recovered' };
  const answers = await Promise.all(
    masters.map(async (host) => {
      const answer = await queryMesosMaster(host, version, asking(states));
      const isUnseen = unseenWrite !== undefined && answer.kind === 'answered' && answer.value.elected;
      return [host, isUnseen ? { ...answer, value: { ...answer.value, unseenWrite } } : answer] as const;
    }),
  );
  return withServices(sampleStatus(), {
    members: answers.map(([address, answer]) => ({
      address,
      states: { mesos: answer.kind === 'answered' ? mesosCell(answer.value) : null },
    })),
    registrations: [],
    refusals: states.includes('forbidden') ? [{ service: 'Mesos', reason: 'wrong password' }] : [],
    dependent: mesosStatus(new Map(answers)),
  });
}

test.each<[string, State[], string, number, RegExp]>([
  ['all work', [leads, votes, votes], 'healthy', 1, /The ensemble tolerates 1 failure/],
  ['a stuck leader', [stuck, votes, votes], 'failing', 0, /systemctl restart dcos-mesos-master` on zk1/],
  ['a leader whose first write hangs', [fetched, votes, votes], 'failing', 0, /can't write to its registry/],
  ['an empty replica', [leads, empty, votes], 'at-risk', 0, /registrar log has not recovered on zk2/],
  ['an empty overlay', [leads, votes, { ...votes, 'overlay/log/recovered': 0 }], 'at-risk', 0, /overlay log/],
  [
    'a stopped master',
    [leads, 'refused', votes],
    'at-risk',
    0,
    /the next one can stop Mesos.*systemctl start dcos-mesos-master/,
  ],
  ['an idle leader without a quorum', [leads, empty, 'refused'], 'failing', 0, /Mesos has no quorum/],
  [
    'a fourth replica',
    [{ ...leads, 'registrar/log/ensemble_size': 4 }, votes, votes],
    'at-risk',
    0,
    /4 replicas/,
  ],
  ['no leader', [votes, votes, votes], 'failing', 0, /no Mesos master is elected/],
  ['two leaders', [leads, leads, votes], 'failing', 0, /elected: zk1, zk2/],
  ['no master runs', ['refused', 'refused', 'refused'], 'failing', 0, /Mesos has no quorum/],
  ['no login', ['forbidden', 'forbidden', 'forbidden'], 'unknown', 0, /unknown whether Mesos works/],
])('%s', async (_, states, verdict, tolerance, words) => {
  const status = await statusWith(states);
  expect([judgeStatus(status).verdict, status.failureTolerance]).toEqual([verdict, tolerance]);
  expect(documentText(statusDocument(status), plainPalette).replaceAll(/\s+/g, ' ')).toMatch(words);
  expect(isWorking(status)).toBe(true);
});

test.each([
  ['unread', 'unknown', /not read/],
  ['unavailable', 'healthy', /some checks can't be made/],
] as const)('a journal of the leader that is %s: %s', async (kind, verdict, reason) => {
  const status = await statusWith([leads, votes, votes], { kind, reason: 'the reason' });
  expect(judgeStatus(status)).toEqual({ verdict, reasons: [expect.stringMatching(reason)] });
  expect(documentText(statusDocument(status), plainPalette)).toContain('journalctl');
  expect(isWorking(status)).toBe(true);
});

test('the inventory does not ask a leader without its registry for the agents', async () => {
  expect(await findMesosLeader(masters, asking([votes, leads, votes]))).toMatchObject({ address: 'zk2' });
  expect(await findMesosLeader(masters, asking([votes, fetched, votes]))).toHaveProperty('reason');
  expect(await findMesosLeader(masters, asking([votes, stuck, votes]))).toEqual({
    reason: expect.stringMatching(/zk2: .*not read its registry/) as unknown,
  });
});
