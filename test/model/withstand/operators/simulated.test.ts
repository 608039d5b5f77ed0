// Two processes cannot work on one run at the same time.

import { describe, expect, test, vi } from 'vitest';
import { holderOf } from '../../../support/zookeeper/lock-holder.js';
import { exampleTrial } from '../../../support/run-model/model-plans.js';
import { Crash } from '../../../support/run-model/model-platform.js';
import {
  done,
  type Ending,
  expectEnd,
  type Trial,
  trialsFolder,
} from '../../../support/run-model/model-run.js';
import { type AbandonEnd, abandonRun } from '../../../../src/engine/lifecycle/abandon.js';

const trials = trialsFolder();

const replacement = (): Promise<Trial> => exampleTrial(trials, 'one of three replaced', '3.8.0');

/** A run whose process died while the whole ensemble was stopped. */
async function stoppedInTheMiddle(): Promise<Trial> {
  const trial = await exampleTrial(trials, 'a renumbering with a full stop', '3.8.0');
  trial.onRecord = ({ kind }) => {
    if (kind === 'step-done' && trial.cluster.servers.leader === null) throw new Crash();
  };
  expect(await trial.start()).toEqual({ kind: 'crashed' });
  trial.onRecord = () => undefined;
  return trial;
}

/** Does `work` once, while the run waits and `count` actions were asked for. */
function whileWaiting(trial: Trial, count: number, work: () => Promise<void>): void {
  trial.onSleep = async () => {
    if (trial.cluster.actions.length < count) return;
    trial.onSleep = async () => undefined;
    await work();
  };
}

describe('a copied state folder', () => {
  test('is refused while the first process lives', async () => {
    const first = await replacement();
    const ends: Ending[] = [];
    whileWaiting(first, 2, async () => {
      const second = await first.copy();
      ends.push(await second.resume(), await second.rollback());
    });
    expect(await first.start()).toEqual({ kind: 'finished' });
    const locked = { kind: 'locked', by: { run: first.folder.run, pid: process.pid } };
    expect(ends).toMatchObject([locked, locked]);
    expectEnd(first);
  });

  test.each([0, 1, 2, 3, 4])(
    'takes over from a process without a session after %i actions: the first one does nothing more',
    async (count) => {
      const first = await replacement();
      let after: readonly string[] = [];
      let records = 0;
      const next = holderOf('next');
      whileWaiting(first, count, async () => {
        first.cluster.held.connected.clear();
        const second = await first.copy();
        const forget = vi.spyOn(second.cluster.writeProbe, 'forgetEarlier');
        expect(await second.resume()).toEqual({ kind: 'finished' });
        expectEnd(second);
        // The first process can have verified and deleted writes that are pending in the copied ledger.
        expect(forget).toHaveBeenCalledOnce();
        after = done(first);
        records = first.records.length;
        first.cluster.held.by = next;
      });
      expect(await first.start()).toMatchObject({ kind: 'lock-lost', failure: { code: 'lock-lost' } });
      expect(done(first)).toEqual(after);
      expect(first.cluster.held.by).toBe(next);
      const last = first.records.slice(records).map((record) => record.kind);
      expect(last.filter((kind) => kind !== 'step-done')).toEqual([]);
    },
  );

  test('does not forget writes that the run has found lost', async () => {
    const first = await replacement();
    const members = [{ address: '10.0.0.1', checked: 1, lost: 1, examples: ['/a'] }];
    vi.spyOn(first.cluster.writeProbe, 'verify').mockResolvedValue({
      kind: 'verified',
      acknowledged: 1,
      members,
    });
    const forget = vi.spyOn(first.cluster.writeProbe, 'forgetEarlier');
    const lost = { kind: 'stopped', failure: { code: 'lost-writes' } };
    expect([await first.start(), await (await first.copy()).resume()]).toMatchObject([lost, lost]);
    const forced = Object.assign(await first.copy(), { force: true });
    expect(await forced.resume()).toMatchObject(lost);
    expect(forget).not.toHaveBeenCalled();
  });

  test('is refused without a quorum; the folder of the last process continues', async () => {
    const first = await stoppedInTheMiddle();
    const second = await first.copy();
    expect(await second.resume()).toMatchObject({ kind: 'refused', failure: { code: 'lock-unknown' } });
    expect(await second.rollback()).toMatchObject({ kind: 'refused', failure: { code: 'lock-unknown' } });
    expect(await first.resume()).toEqual({ kind: 'finished' });
    expectEnd(first);
  });

  test('continues without a quorum by --force; with a quorum, a single process continues', async () => {
    const first = await stoppedInTheMiddle();
    const second = await first.copy();
    second.force = true;
    const ends: Ending[] = [];
    whileWaiting(first, done(first).length, async () => {
      ends.push(await second.resume());
    });
    expect(await first.resume()).toMatchObject({ kind: 'lock-lost' });
    expect(ends).toEqual([{ kind: 'finished' }]);
    expect(first.breaches).toEqual([]);
    expectEnd(second);
  });
});

function giveUp(
  { cluster, folder }: Trial,
  force: boolean,
  from: 'its folder' | 'elsewhere' = 'its folder',
): Promise<AbandonEnd> {
  const host = {
    lock: cluster.lock(),
    now: () => cluster.servers.now,
    sleep: async () => undefined,
    signal: new AbortController().signal,
    by: 'ann@model',
    force,
  };
  return abandonRun(host, from === 'elsewhere' ? null : folder, folder.run);
}

describe('abandoning a live run', () => {
  test('is refused', async () => {
    const trial = await replacement();
    const ends: AbandonEnd[] = [];
    whileWaiting(trial, 2, async () => {
      ends.push(await giveUp(trial, false));
    });
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(ends).toMatchObject([{ kind: 'in-use', by: { run: trial.folder.run } }]);
  });

  test('by force from another machine reports that the process lives', async () => {
    const trial = await replacement();
    whileWaiting(trial, 2, async () => {
      expect(await giveUp(trial, true, 'elsewhere')).toEqual({ kind: 'abandoned', was: 'live' });
    });
    expect(await trial.start()).toMatchObject({ kind: 'lock-lost' });
    trial.force = true;
    trial.pauseRequested = true;
    expect(await trial.resume()).toMatchObject({ kind: 'paused' });
    expect(await giveUp(trial, false, 'elsewhere')).toEqual({ kind: 'abandoned', was: 'open' });
  });

  test('by force stops it before its next change; it can be resumed or abandoned', async () => {
    const trial = await replacement();
    let asked = 0;
    whileWaiting(trial, 2, async () => {
      expect(await giveUp(trial, true)).toEqual({ kind: 'abandoned', was: 'live' });
      asked = done(trial).length;
    });
    expect(await trial.start()).toMatchObject({ kind: 'lock-lost' });
    expect(done(trial)).toHaveLength(asked);
    expect(await trial.resume()).toMatchObject({ kind: 'refused', failure: { code: 'lock-lost' } });
    trial.force = true;
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial);
    expect(await giveUp(trial, false)).toEqual({ kind: 'abandoned', was: 'over' });
  });
});
