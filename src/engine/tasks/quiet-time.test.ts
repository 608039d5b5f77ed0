import { describe, expect, test } from 'vitest';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import type { ApprovalDecision } from '../contract/approvals.js';

const settleMs = 900_000;

const trials = trialsFolder();

/** A replacement with a quiet time, on a platform where all services run if every member serves. */
async function quietTrial(
  look: (id: string, looks: number) => ApprovalDecision | null,
  release = '3.8.0',
): Promise<Trial> {
  const trial = await exampleTrial(trials, 'one of three replaced', release);
  let looks = 0;
  return Object.assign(trial, {
    settings: { ...trial.settings, settleMs },
    approvalChannel: {
      forget: async () => undefined,
      open: () => (looks = 0),
      poll: async (id: string) => look(id, (looks += 1)),
      close: () => undefined,
    },
  });
}

function completeOnceNobodyIsMissing({ cluster }: Trial): void {
  Object.assign(cluster.platform, {
    dependent: {
      status: async () => undefined,
      runsEverywhere: ({
        expectation,
      }: {
        readonly expectation: { readonly serving: unknown[]; readonly running: unknown[] };
      }) => expectation.serving.length === 3 && expectation.running.length === 3,
    },
  });
}

const carry = { approved: true, by: 'ana@ops', via: 'command', from: 'ops' } as const;

describe('the quiet time after a changed member', () => {
  test('follows each step, and the journal shows that the timer ended it', async () => {
    const trial = await quietTrial(() => null);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const { approvals, stages } = await trial.state();
    expect(approvals.map((one) => one.id)).toEqual(
      stages.flatMap((stage) => stage.steps.map(({ step }) => `settle-${step.id}`)),
    );
    for (const { given, requestedAt } of approvals) {
      expect(given?.via).toBe('timer');
      expect((given?.at ?? 0) - requestedAt).toBeGreaterThanOrEqual(settleMs);
    }
    expect(trial.breaches).toEqual([]);
  });

  test('is skipped while a member lacks services', async () => {
    const trial = await quietTrial(() => null);
    completeOnceNobodyIsMissing(trial);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const { approvals, stages } = await trial.state();
    const steps = stages.flatMap((stage) => stage.steps.map(({ step }) => step));
    expect(approvals.length).toBeGreaterThan(0);
    expect(approvals.length).toBeLessThan(steps.length);
    expect(approvals.at(-1)?.id).toBe(`settle-${steps.at(-1)?.id}`);
  });

  test('is skipped in the outage of a full stop', async () => {
    const trial = await quietTrial(() => null, '3.4.10');
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const { approvals, stages } = await trial.state();
    const steps = stages.flatMap((stage) => stage.steps.map(({ step }) => step));
    const served = steps.filter(({ serving }) => serving.length > 0);
    expect(served.length).toBeLessThan(steps.length);
    expect(approvals.map(({ id }) => id)).toEqual(served.map(({ id }) => `settle-${id}`));
  });

  test('ends when a person ends it, and the journal names that person', async () => {
    const trial = await quietTrial((_, looks) => (looks < 3 ? null : carry));
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const { approvals } = await trial.state();
    for (const { given, requestedAt } of approvals) {
      expect(given).toMatchObject({ by: 'ana@ops', via: 'command' });
      expect((given?.at ?? 0) - requestedAt).toBeLessThan(60_000);
    }
  });

  test('continues after the death of its process, with the remaining time', async () => {
    const trial = await quietTrial(() => null);
    trial.onRecord = (record) => {
      if (record.kind === 'approval-requested' && trial.records.length < 12) throw new Crash();
    };
    expect(await trial.start()).toEqual({ kind: 'crashed' });
    const [first] = (await trial.state()).approvals;
    trial.onRecord = () => undefined;
    trial.cluster.servers.advance(settleMs - 60_000);
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    const again = (await trial.state()).approvals.find((one) => one.id === first?.id);
    expect(again?.requestedAt).toBe(first?.requestedAt);
    expect((again?.given?.at ?? 0) - (first?.requestedAt ?? 0)).toBeLessThan(settleMs + 60_000);
  });

  test('can be paused, and a failure in it stops the run', async () => {
    const paused = await quietTrial((_, looks) => {
      paused.pauseRequested = looks > 2;
      return null;
    });
    expect(await paused.start()).toEqual({
      kind: 'paused',
      reason: expect.stringContaining('quiet time') as string,
    });

    const broken = await quietTrial((_, looks) => {
      if (looks === 3) broken.cluster.servers.halt(broken.plan.to[0]?.address ?? '');
      return null;
    });
    completeOnceNobodyIsMissing(broken);
    expect(await broken.start()).toMatchObject({ kind: 'stopped', failure: { code: 'member-down' } });
  });
});
