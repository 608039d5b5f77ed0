// The order of steps where ids change, and after a member returned with the old server list.

import { describe, expect, test } from 'vitest';
import { list } from '../../../test/support/proof-model/written-script.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import { predict, predictStep } from '../predict/predict.js';
import { type StageState, stateAtStart } from '../stage-state.js';
import { schedule } from './schedule.js';
import type { ServerState } from '../../model/stage.js';

describe('a stage that renumbers a server that stays', () => {
  const from = list('.27.182 .27.57 .31.133');
  const to = list('.27.182 .27.57 .30.129 .30.220 .31.133');
  const fresh = ['.30.129', '.30.220'];
  const stageState = stateAtStart({ from, to, fresh, fullStop: false, family: '3.4.6', leader: '.31.133' });

  test('without a full stop, the renumbered server is first, and each id is free before it is used', () => {
    expect(schedule(stageState)?.map(({ kind, host }) => `${kind} ${host}`)).toEqual([
      'update .31.133',
      'update .27.57',
      'install .30.129',
      'update .27.182',
      'install .30.220',
    ]);
  });

  test('stops all servers, the leader last, and adds the new members when the others serve', () => {
    const steps = schedule({ ...stageState, fullStop: true }) ?? [];
    expect(steps.map(({ kind, host }) => `${kind} ${host}`)).toEqual([
      'stop .27.182',
      'stop .27.57',
      'stop .31.133',
      'update .27.182',
      'update .27.57',
      'update .31.133',
      'install .30.129',
      'install .30.220',
    ]);
    expect(steps.reduce((sum, step) => sum + step.elections, 0)).toBe(1);
  });

  test('continues with the remaining steps from each of its states', () => {
    const steps = (schedule({ ...stageState, fullStop: true }) ?? []).map(({ kind, host }) => ({
      kind,
      host,
    }));
    let now: StageState = { ...stageState, fullStop: true };
    for (const [index, { kind, host }] of steps.entries()) {
      now = predictStep(now, kind, host).after;
      const rest = (schedule(now) ?? []).map((step) => `${step.kind} ${step.host}`);
      expect(rest.sort()).toEqual(
        steps
          .slice(index + 1)
          .map((step) => `${step.kind} ${step.host}`)
          .sort(),
      );
    }
  });
});

function standing(address: string, holds: 'from' | 'to', running: boolean): ServerState {
  return { address, holds, running, fenced: !running, installed: true };
}

describe('a member that crashed and returned with the old list', () => {
  const from = sortedEnsemble(['.149', '.158', '.236']);
  const to = sortedEnsemble(['.149', '.230', '.236']);
  const servers = [
    standing('.149', 'from', true),
    standing('.158', 'from', false),
    standing('.236', 'from', true),
    standing('.230', 'to', true),
  ];
  const stageState: StageState = {
    from,
    to,
    fresh: ['.230'],
    fullStop: false,
    family: '3.5.4',
    servers,
    leader: '.236',
  };

  test('cannot join beside a new member that it does not know, and gets the new list next', () => {
    const seen = { ...stageState, serving: ['.230', '.236'] };
    expect(predict(seen)).toMatchObject({ leader: '.236', serving: ['.230', '.236'] });
    expect(schedule(seen)?.[0]).toMatchObject({
      kind: 'update',
      host: '.149',
      serving: ['.149', '.230', '.236'],
      failureTolerance: 0,
    });
  });

  test('does not prevent a rollback: it joins before the new member stops, or else by that stop', () => {
    const back = servers.map((one) => ({
      ...one,
      holds: one.address === '.230' ? ('from' as const) : ('to' as const),
    }));
    const undo = { ...stageState, from: to, to: from, fresh: [], servers: back };
    const [stop, all] = [{ kind: 'stop', host: '.230' }, ['.149', '.230', '.236']];
    const keptOut = { ...undo, serving: ['.230', '.236'] };
    expect(schedule(keptOut)?.slice(0, 2)).toMatchObject([
      { kind: 'restart', host: '.149', serving: all },
      stop,
    ]);
    expect(schedule({ ...keptOut, isNewListFinal: true })?.[0]).toMatchObject(stop);
    expect(schedule({ ...undo, serving: all })?.[0]).toMatchObject(stop);
  });

  test('joins by itself where a quorum without the new member serves', () => {
    const more = [...servers, standing('.3', 'from', true), standing('.4', 'from', true)];
    const seen = {
      ...stageState,
      from: sortedEnsemble(['.149', '.158', '.236', '.3', '.4']),
      to: sortedEnsemble(['.149', '.230', '.236', '.3', '.4']),
      servers: more,
    };
    const serving = ['.230', '.236', '.3', '.4'];
    expect(predict({ ...seen, leader: '.4', serving }).serving).toContain('.149');
  });
});
