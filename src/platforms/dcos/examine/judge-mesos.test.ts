import { expect, test } from 'vitest';
import type { MasterAnswers } from './judge-ensemble.js';
import { judgeMesos } from './judge-mesos.js';

type Mesos = MasterAnswers['mesos'];

const living = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4'];
const dead = '10.0.0.5';
const silent: Mesos = { kind: 'refused', reason: 'ECONNREFUSED' };

function up({ elected = false, recovered = true, ensembleSize = 4 } = {}): Mesos {
  const log = { recovered, ensembleSize };
  return {
    kind: 'answered',
    value: { elected, hasRegistry: elected, registrar: log, overlay: { ...log, recovered: true } },
  };
}

function judge(mesos: readonly Mesos[], blockers: readonly string[] = [dead]) {
  const readings = mesos.map((one, index) => ({ address: living[index] ?? '', mesos: one }));
  const { problems, notes } = judgeMesos({ members: 5, strict: false, blockers }, readings, null);
  return { faults: problems.map(({ host, seen }) => `${host}: ${seen}`), notes };
}

test('after a restart of all living masters a dead one explains all faults', () => {
  const { faults, notes } = judge([silent, silent, silent, silent]);
  expect(faults).toEqual([]);
  expect(notes[0]).toContain(dead);
  expect(notes).toContainEqual(expect.stringMatching(/^10\.0\.0\.2: .*ECONNREFUSED; .*10\.0\.0\.5/));
  expect(notes).toContainEqual(expect.stringMatching(/^the masters: .*elected; .*10\.0\.0\.5/));
  // Without blockers the same answers are faults.
  expect(judge([silent, silent, silent, silent], []).faults).toHaveLength(5);
});

test('after a restart of one master the others must be healthy and a quorum', () => {
  const three = up({ ensembleSize: 3 });
  expect(judge([silent, up({ elected: true, ensembleSize: 3 }), three, three]).faults).toEqual([]);
  expect(judge([silent, three, three, three]).faults).toEqual([
    expect.stringMatching(/^the masters: no .*elected/),
  ]);
  const two = up({ elected: true, ensembleSize: 3 });
  expect(judge([silent, two, two, three]).faults).toEqual([
    expect.stringMatching(/^the masters: .*elected: 10\.0\.0\.2, 10\.0\.0\.3$/),
  ]);
  expect(judge([silent, two, up({ recovered: false, ensembleSize: 3 }), three]).faults).toEqual([
    expect.stringMatching(/^10\.0\.0\.3: .*registrar log/),
  ]);
  expect(judge([silent, two, three, up({ ensembleSize: 6 })]).faults).toEqual([
    expect.stringMatching(/^10\.0\.0\.4: .*6 replicas .*4$/),
  ]);
});

test('without a quorum of logs a dead master explains their faults', () => {
  const trying = up({ recovered: false, ensembleSize: 2 });
  expect(judge([silent, silent, trying, trying]).faults).toEqual([]);
});

test('a Mesos that refuses access runs, so a dead master explains nothing', () => {
  const forbidden: Mesos = { kind: 'forbidden', reason: 'status 403' };
  const rest = [up({ elected: true }), up(), up()];
  expect(judge([forbidden, ...rest]).faults).toEqual([expect.stringMatching(/^10\.0\.0\.1: .*403$/)]);
  expect(judge([up({ recovered: false }), ...rest])).toEqual({
    faults: [expect.stringMatching(/^10\.0\.0\.1: .*registrar log/)],
    notes: [expect.stringMatching(/logs .*recovered .*leads/)],
  });
});

test('the notes name the masters that were asked, and replicas that could not be counted', () => {
  const answers = living.map((address, index) => ({ address, mesos: up({ elected: index === 0 }) }));
  const hidden = { kind: 'forbidden', reason: 'no permission' } as const;
  expect(judgeMesos({ members: 5, strict: true, blockers: [] }, answers, hidden).notes).toEqual([
    expect.stringContaining(`recovered on ${living.join(', ')},`),
    expect.stringMatching(/^not checked: .*replicas.*no permission$/),
  ]);
});

test('a leader without its registry is a fault', () => {
  const log = { recovered: true, ensembleSize: 4 };
  const stuck: Mesos = {
    kind: 'answered',
    value: { elected: true, hasRegistry: false, registrar: log, overlay: log },
  };
  expect(judge([stuck, up(), up(), up()], []).faults).toEqual([
    expect.stringMatching(/10\.0\.0\.1 .*not read its registry/),
  ]);
});

test.each([
  ['unread', ['fault']],
  ['unavailable', ['hint']],
  ['older', []],
] as const)('a journal of the leader that is %s is named: %j', (kind, problems) => {
  const log = { recovered: true, ensembleSize: 1 };
  const value = {
    elected: true,
    hasRegistry: true,
    registrar: log,
    overlay: log,
    unseenWrite: { kind, reason: 'the reason' },
  };
  const result = judgeMesos(
    { members: 1, strict: false, blockers: [] },
    [{ address: '10.0.0.1', mesos: { kind: 'answered', value } }],
    null,
  );
  expect(result.problems.map((problem) => problem.kind)).toEqual(problems);
  expect(JSON.stringify(result)).toMatch(/not read.*the reason/);
});
