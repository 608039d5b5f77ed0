import { describe, expect, test } from 'vitest';
import {
  dcosRequest,
  edits,
  planFrom,
  zookeeperRequest,
} from '../../../test/support/run-model/plan-request.js';
import { ensembleOf, sortedEnsemble } from '../../model/ensemble.js';
import type { Plan, Stage, Step } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { structureFindings } from './verify-findings.js';
import {
  prepareStages,
  proveStage,
  reachFindings,
  simplestCounterexample,
  verdictOf,
} from './verify-plan.js';

const three = ['172.31.27.182', '172.31.27.57', '172.31.31.133'];
const requests: Readonly<Record<string, PlanRequest>> = {
  replacement: {
    ...dcosRequest,
    current: sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']),
    leader: '10.0.0.2',
    change: edits({ replace: [{ old: '10.0.0.2', new: '10.0.0.25' }] }),
  },
  'two stages with a member that is down': {
    ...dcosRequest,
    current: sortedEnsemble(three),
    leader: '172.31.31.133',
    down: ['172.31.27.182'],
    change: edits({
      rebuild: ['172.31.27.182'],
      replace: [{ old: '172.31.31.133', new: '172.31.30.129' }],
    }),
  },
  rebuild: {
    ...dcosRequest,
    current: sortedEnsemble(three),
    change: edits({ add: ['172.31.30.129', '172.31.30.220'] }),
    consents: { allowRebuild: true, allowRenumber: false, allowOutage: false },
  },
  'full stop': {
    ...dcosRequest,
    zookeeper: '3.8.0',
    current: sortedEnsemble(three),
    change: edits({ add: ['172.31.30.129', '172.31.30.220'] }),
    consents: { allowRebuild: false, allowRenumber: false, allowOutage: true },
  },
  'renumbering one after the other': {
    ...dcosRequest,
    current: sortedEnsemble(three),
    change: edits({ add: ['172.31.30.129', '172.31.30.220'] }),
    consents: { allowRebuild: false, allowRenumber: true, allowOutage: false },
  },
  'growing with ids as given': {
    ...zookeeperRequest,
    current: ensembleOf(['a', 'b', 'c'].map((address, index) => ({ id: index + 1, address }))),
    change: edits({ add: ['d', 'e'] }),
  },
};

/** Verdict, states and findings of a whole plan. */
function verify(
  plan: Plan,
  faults: number,
): { readonly verdict: string; readonly states: number; readonly rules: readonly string[] } {
  const parts = prepareStages(plan).map((one) => {
    if (one.kind === 'obstacle') return { verdict: 'unproved' as const, states: 0, findings: one.findings };
    const { verdict, states } = proveStage(one.task, { faults });
    return {
      verdict: verdict === 'cut-short' ? ('unproved' as const) : verdict,
      states,
      findings: reachFindings(one.task),
    };
  });
  return {
    verdict: verdictOf(parts.map((part) => part.verdict)),
    states: parts.reduce((sum, part) => sum + part.states, 0),
    rules: [...structureFindings(plan), ...parts.flatMap((part) => part.findings)].map(({ rule }) => rule),
  };
}

/** The plan with a changed first stage. */
function edited(plan: Plan, edit: (stage: Stage) => Stage): Plan {
  return { ...plan, stages: plan.stages.map((stage, index) => (index === 0 ? edit(stage) : stage)) };
}

function withKind(stage: Stage, kind: Step['kind']): Stage {
  return { ...stage, steps: stage.steps.map((step) => ({ ...step, kind })) };
}

describe('a plan from the planner', () => {
  test.each(Object.entries(requests))('gives the expected result: %s', (_name, request) => {
    const plan = planFrom(request);
    expect(plan.proof.verdict).toBe('safe');
    expect(verify(plan, plan.proof.faults)).toEqual({
      verdict: 'safe',
      states: plan.proof.states,
      rules: [],
    });
  });
});

describe('an edited plan', () => {
  const plan = planFrom(requests['replacement'] ?? { ...dcosRequest, current: [], change: edits({}) });

  test('without its fence is unsafe: the old server returns with the id of the new one', () => {
    const bare = edited(plan, (stage) => ({
      ...stage,
      steps: stage.steps.filter((step) => step.kind !== 'fence'),
    }));
    expect(verify(bare, 1).verdict).toBe('unsafe');
    expect(verify(bare, 0).verdict).toBe('safe');
    const [prepared] = prepareStages(bare);
    const found = prepared?.kind === 'task' ? simplestCounterexample(prepared.task, 1) : null;
    expect(found?.faults).toBe(1);
    expect(found?.refutation.trace.map(({ event }) => event.kind)).toContain('revive');
  });

  test('with a prediction that never holds does not count as safe', () => {
    const hopeful = edited(plan, (stage) => ({
      ...stage,
      steps: stage.steps.map((step, index) =>
        index === 0 ? { ...step, serving: ['10.0.0.1', '10.0.0.25', '10.0.0.3'] } : step,
      ),
    }));
    expect(verify(hopeful, 1).rules).toEqual(['never-reached']);
  });

  test('that names hosts outside the ensemble is not explored, and they are named', () => {
    const strange = edited(plan, (stage) => ({
      ...stage,
      steps: stage.steps.map((step) => ({ ...step, host: '10.9.9.9' })),
    }));
    const { verdict, rules } = verify(strange, 1);
    expect(verdict).toBe('unproved');
    expect(new Set(rules)).toEqual(new Set(['malformed-plan', 'unknown-host']));
  });

  test.each<[string, (stage: Stage) => Stage]>([
    ['a step by reconfiguration in a stage by restart', (stage) => withKind(stage, 'add')],
    [
      'a step by restart in a stage by reconfiguration',
      (stage) => ({ ...withKind(stage, 'install'), method: 'reconfigure' }),
    ],
    [
      'more steps than a proof takes',
      (stage) => ({ ...stage, steps: Array.from({ length: 200 }, () => stage.steps).flat() }),
    ],
  ])('with %s is not explored', (_name, edit) => {
    const { verdict, rules } = verify(edited(plan, edit), 1);
    expect(verdict).toBe('unproved');
    expect(rules).toContain('unknown-host');
  });

  test('whose stages do not reach its target is reported, and still proved', () => {
    const astray = { ...plan, to: plan.from };
    expect(verify(astray, 1)).toMatchObject({ verdict: 'safe', rules: ['malformed-plan'] });
  });
});
