// Reported differences between real servers and a model.

import { describe, expect, test } from 'vitest';
import {
  compareOutcomes,
  type ModelMoment,
  type ModelOutcome,
  type RealMoment,
  type RealOutcome,
} from './outcome.js';

const seen: RealMoment = {
  after: 'update A',
  serving: ['A', 'B'],
  leaders: ['B'],
  observing: [],
  silent: [],
  asleep: [],
  restless: false,
};
const predicted: ModelMoment = {
  mustServe: ['A', 'B'],
  mayServe: ['A', 'B'],
  mayLead: ['B'],
  mayBeLeaderless: false,
  observing: [],
  fits: true,
};
const calm = {
  acknowledged: 9,
  collisions: 0,
  superseded: 0,
  twoLeadersMs: 0,
  lost: { A: 0 },
  differing: { A: 0 },
};

function real(moment: Partial<RealMoment>, end: Partial<RealOutcome['end']> = {}): RealOutcome {
  return { moments: [{ ...seen, ...moment }], end: { ...calm, ...end }, tookMs: 1 };
}

function model(moment: Partial<ModelMoment>, end: Partial<ModelOutcome> = {}): ModelOutcome {
  return { moments: [{ ...predicted, ...moment }], split: 'never', loss: 'never', ...end };
}

describe('compareOutcomes', () => {
  test('accepts what the model allows', () => {
    expect(compareOutcomes(real({}), model({}))).toEqual([]);
  });

  test('reports servers that serve or lead against the model', () => {
    const text = compareOutcomes(real({}), model({ mustServe: ['B'], mayServe: ['B'], mayLead: ['A'] }));
    expect(text.map((one) => one.text)).toEqual([
      expect.stringMatching(/^after 'update A' A served/),
      expect.stringMatching(/^after 'update A' B led/),
    ]);
  });

  test('reports combinations that the model excludes, although each part is possible', () => {
    expect(compareOutcomes(real({}), model({ fits: false })).map((one) => one.text)).toEqual([
      expect.stringMatching(/^after 'update A' .*members were A B .*leader B/),
    ]);
  });

  test('reports a server that does not observe although there is a leader', () => {
    const seeding = model({ observing: ['D'] });
    expect(compareOutcomes(real({ observing: ['D'] }), seeding)).toEqual([]);
    expect(compareOutcomes(real({}), seeding).map((one) => one.kind)).toEqual(['contradiction']);
    expect(compareOutcomes(real({ asleep: ['D'] }), seeding).map((one) => one.kind)).toEqual(['sleep']);
  });

  test('accepts a server that can be asleep', () => {
    const missing = { serving: ['B'] };
    expect(compareOutcomes(real(missing), model({}))[0]?.kind).toBe('contradiction');
    expect(compareOutcomes(real({ ...missing, asleep: ['A'] }), model({}))[0]?.kind).toBe('sleep');
  });

  test('skips moments that never settled', () => {
    expect(compareOutcomes(real({ serving: [], leaders: [], restless: true }), model({}))).toEqual([]);
  });

  test('compares lost writes and splits with what the model excludes or requires', () => {
    const bad = { lost: { A: 0, B: 3 }, superseded: 2, twoLeadersMs: 400 };
    expect(compareOutcomes(real({}, bad), model({})).length).toBe(2);
    expect(compareOutcomes(real({}, bad), model({}, { split: 'possible', loss: 'certain' }))).toEqual([]);
    expect(compareOutcomes(real({}), model({}, { split: 'possible', loss: 'certain' })).length).toBe(1);
  });

  test('a service that starts again with empty disks is no split', () => {
    const anew = { collisions: 40, superseded: 3 };
    expect(compareOutcomes(real({}, anew), model({}))).toEqual([]);
  });
});
