// Start, resume and rollback with faults of the cluster, the lock or the journal.

import { existsSync } from 'node:fs';
import { appendFile, cp, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Crash } from '../../../support/run-model/model-platform.js';
import { type ExampleName, exampleTrial } from '../../../support/run-model/model-plans.js';
import {
  afterAction,
  done,
  type Ending,
  expectEnd,
  standing,
  standingAt,
  type Trial,
  trialsFolder,
} from '../../../support/run-model/model-run.js';
import { holderOf } from '../../../support/zookeeper/lock-holder.js';
import { lockFolder } from '../../../../src/engine/lock/process-lock.js';

const trials = trialsFolder();

const replacement = (): Promise<Trial> => exampleTrial(trials, 'one of three replaced', '3.8.0');

/** Dies once `count` records are on disk. */
function dieAfter(trial: Trial, count: number): void {
  trial.onRecord = () => {
    if (trial.records.length === count) throw new Crash();
  };
}

/** Rolls back once `records` are on disk, and resumes when the way back dies `later` records after. */
async function back(trial: Trial, records: number, later: number): Promise<Ending> {
  dieAfter(trial, records);
  await trial.start();
  dieAfter(trial, records + later);
  const end = await trial.rollback();
  return end.kind === 'crashed' ? trial.resume() : end;
}

describe('the lock of the cluster', () => {
  test('held by another run: nothing is changed, and no folder remains', async () => {
    const trial = await replacement();
    const by = holderOf('another');
    trial.cluster.held.by = by;
    expect(await trial.start()).toEqual({ kind: 'locked', by });
    expect(done(trial)).toEqual([]);
    expect(existsSync(trial.folder.path)).toBe(false);
    expect(await trial.resume()).toEqual({ kind: 'no-such-run' });
  });

  test('held by a run that has ended, as in restored data: it is released', async () => {
    const earlier = await replacement();
    expect(await earlier.start()).toEqual({ kind: 'finished' });
    const trial = await replacement();
    await cp(earlier.folder.path, join(dirname(trial.folder.path), 'earlier'), { recursive: true });
    trial.cluster.held.by = holderOf('earlier');
    expect(await trial.start()).toEqual({ kind: 'finished' });
  });

  test('unreadable at the start: refused, and no folder remains', async () => {
    const trial = await replacement();
    trial.cluster.trouble.lock = 'unknown';
    expect(await trial.start()).toMatchObject({ kind: 'refused', failure: { code: 'lock-unknown' } });
    expect(existsSync(trial.folder.path)).toBe(false);
    expect(standing(trial)).toEqual(standingAt(trial, trial.plan.from));
  });

  test('unreadable before the first stage: a resume is refused, and can be repeated', async () => {
    const trial = await replacement();
    dieAfter(trial, 1);
    expect(await trial.start()).toEqual({ kind: 'crashed' });
    trial.cluster.trouble.lock = 'unknown';
    expect(await trial.resume()).toMatchObject({ kind: 'refused' });
    trial.cluster.trouble.lock = 'answers';
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  });

  test('unreadable without a quorum after a stage has begun: a resume continues', async () => {
    const trial = await exampleTrial(trials, 'a renumbering with a full stop', '3.8.0');
    const { servers } = trial.cluster;
    trial.cluster.trouble.afterAction = () => {
      if (servers.leader === null) dieAfter(trial, trial.records.length + 1);
    };
    expect(await trial.start()).toEqual({ kind: 'crashed' });
    expect(servers.service.isWritable()).toBe(false);
    trial.cluster.trouble.afterAction = () => undefined;
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  });

  test('taken by another run meanwhile: a resume changes nothing', async () => {
    const trial = await replacement();
    dieAfter(trial, 6);
    await trial.start();
    const by = holderOf('another');
    trial.cluster.held.by = by;
    const asked = done(trial);
    expect(await trial.resume()).toEqual({ kind: 'locked', by });
    expect(await trial.rollback()).toEqual({ kind: 'locked', by });
    expect(done(trial)).toEqual(asked);
  });
});

describe('the journal', () => {
  test('of a run that another process works on is not changed', async () => {
    const trial = await replacement();
    dieAfter(trial, 6);
    await trial.start();
    const lock = await lockFolder(trial.folder.path);
    expect(await trial.resume()).toEqual({ kind: 'busy' });
    if (lock.kind === 'locked') await lock.release();
    expect(await trial.resume()).toEqual({ kind: 'finished' });
  });

  test('with a torn last line is continued; a damaged one is refused with its line', async () => {
    const trial = await replacement();
    dieAfter(trial, 6);
    await trial.start();
    const whole = await readFile(trial.folder.journal, 'utf8');
    await writeFile(trial.folder.journal, whole.replace('"kind":"step-intent"', '"kind":"step-content"'));
    expect(await trial.resume()).toMatchObject({ kind: 'damaged', fault: { line: 3 } });
    await writeFile(trial.folder.journal, whole);
    await appendFile(trial.folder.journal, '{"seq":6,"at":');
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial);
    expect(await trial.resume()).toMatchObject({ kind: 'already-over', state: { status: 'finished' } });
    expect(await trial.rollback()).toMatchObject({ kind: 'already-over' });
  });
});

describe('rollback', () => {
  test.each<readonly [ExampleName, string]>([
    ['one of three replaced', '3.4.8'],
    ['one of three replaced', '3.8.0'],
    ['the leader replaced', '3.4.14'],
    ['three to five', '3.8.0'],
    ['five to three', '3.4.8'],
    ['a renumbering with a full stop', '3.8.0'],
  ])(
    '%s on %s: restores the ensemble from any point of the stage, also after a death',
    async (name, version) => {
      const straight = await exampleTrial(trials, name, version);
      await straight.start();
      const kinds = straight.records.map((record) => record.kind);
      const [first, last] = [kinds.indexOf('stage-started') + 1, kinds.indexOf('stage-done')];
      const faults: string[] = [];
      for (let records = first; records <= last; records += 1) {
        const later = records % 2 === 0 ? Infinity : 1 + (records % 7);
        const trial = await exampleTrial(trials, name, version);
        const end = await back(trial, records, later);
        const [seen, wanted] = [standing(trial), standingAt(trial, trial.plan.from)].map((one) =>
          JSON.stringify(one),
        );
        const fault = [
          ...trial.breaches,
          ...(seen === wanted ? [] : [seen]),
          ...(/finished|over/.test(end.kind) ? [] : [JSON.stringify(end)]),
        ];
        if (fault.length > 0)
          faults.push(`after ${records}, ${kinds[records - 1]}, and ${later}: ${fault.join('; ')}`);
      }
      expect(faults).toEqual([]);
    },
  );

  test('after an incomplete action', async () => {
    const straight = await replacement();
    await straight.start();
    for (let changes = 1; changes <= straight.cluster.changes.count; changes += 1) {
      for (const later of [Infinity, 2, 3]) {
        const trial = await replacement();
        trial.cluster.trouble.onAction = (count) => {
          if (count === changes) throw new Crash();
        };
        expect(await trial.start()).toEqual({ kind: 'crashed' });
        dieAfter(trial, trial.records.length + later);
        let end = await trial.rollback();
        if (end.kind === 'crashed') end = await trial.resume();
        expect(end, `after action ${changes}, and ${later}`).toEqual({ kind: 'finished' });
        expectEnd(trial, trial.plan.from);
      }
    }
  });

  test('has nothing to undo between two stages; a rebuild can’t be undone', async () => {
    const trial = await exampleTrial(trials, 'a replacement with rebuilds', '3.8.0');
    trial.onRecord = ({ kind }) => {
      if (kind === 'stage-done') throw new Crash();
    };
    expect(await trial.start()).toEqual({ kind: 'crashed' });
    const stood = standing(trial);
    expect(await trial.rollback()).toMatchObject({ kind: 'nothing-to-undo' });
    expect(standing(trial)).toEqual(stood);

    const rebuild = await exampleTrial(trials, 'a member rebuilt', '3.8.0');
    dieAfter(rebuild, 4);
    await rebuild.start();
    expect(await rebuild.rollback()).toMatchObject({ kind: 'refused', failure: { code: 'member-down' } });
    expect(await rebuild.resume()).toEqual({ kind: 'finished' });
    expectEnd(rebuild);
  });

  test('of a later stage ends at the ensemble before it; a second rollback continues the first', async () => {
    const trial = await exampleTrial(trials, 'a replacement with rebuilds', '3.8.0');
    const [first, second] = trial.plan.stages;
    const install = second?.steps.find((step) => step.kind === 'install')?.host ?? '';
    afterAction(trial, `install ${install}`, () => (trial.pauseRequested = true));
    expect(await trial.start()).toMatchObject({ kind: 'paused' });
    afterAction(trial, `stop ${install}`, () => (trial.pauseRequested = true));
    trial.pauseRequested = false;
    expect(await trial.rollback()).toMatchObject({ kind: 'paused' });
    trial.pauseRequested = false;
    expect(await trial.rollback()).toEqual({ kind: 'finished' });
    expectEnd(trial, first?.ensemble);
  });
});
