// Times the proof of plans on one core, and the model checker Spin on the same stages.
//
// npm run bench:proof [-- --zookeeper 3.4.8] [-- --spin SECONDS]; 0 seconds: without Spin.

import { parseArgs } from 'node:util';
import { type Ensemble, ensembleOf } from '../../src/model/ensemble.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import { scriptOf } from '../../src/planner/schedule/proved-schedule.js';
import { prepareStages, proveStage, type StageTask } from '../../src/planner/verify/verify-plan.js';
import { promelaOf } from '../../test/shell/spin/promela.js';
import { largeModels, runSpin } from '../../test/shell/spin/run-spin.js';
import { planFor } from './plan-for.js';

const { values } = parseArgs({
  options: {
    zookeeper: { type: 'string', default: '3.8.0' },
    spin: { type: 'string', default: '60' },
  },
});
const spinLimitMs = Number(values.spin) * 1000;

function members(size: number): Ensemble {
  return ensembleOf(
    Array.from({ length: size }, (_, index) => ({ id: index + 1, address: `s${index + 1}` })),
  );
}

/** The ensemble with new hosts for these ids. */
function replaced(size: number, ids: readonly number[]): Ensemble {
  return members(size).map(({ id, address }) => ({ id, address: ids.includes(id) ? `n${id}` : address }));
}

function stagesOf(from: Ensemble, to: Ensemble): readonly StageTask[] {
  const stays = to.find(({ address }) => from.some((one) => one.address === address));
  const change = { kind: 'target-with-ids', members: to } as const;
  const plan = planFor({
    zookeeper: values.zookeeper,
    current: from,
    change,
    leader: stays?.address ?? null,
  });
  return prepareStages(plan).flatMap((one) => (one.kind === 'task' ? [one.task] : []));
}

/** Proves all stages, and returns a row of the table. */
async function measureProof(
  name: string,
  stages: readonly StageTask[],
  faults: number,
): Promise<readonly string[]> {
  const begun = performance.now();
  const proofs = stages.map((stage) => proveStage(stage, { faults }));
  const tookMs = performance.now() - begun;
  const verdict = proofs.find((proof) => proof.verdict !== 'safe')?.verdict ?? 'safe';
  const states = proofs.reduce((sum, proof) => sum + proof.states, 0);
  const row = [name, `${faults}`, verdict, `${states}`, `${(tookMs / 1000).toFixed(2)} s`];
  if (spinLimitMs === 0) return row;
  let spinMs = 0;
  const verdicts = new Set<string>();
  for (const { stageState, stage } of stages) {
    const model = promelaOf(scriptOf(stageState, stage.steps), faults);
    const found = await runSpin(model, { ...largeModels, limitMs: spinLimitMs });
    spinMs += found.compileMs + found.searchMs;
    verdicts.add(found.verdict);
  }
  return [...row, [...verdicts].join(', '), `${(spinMs / 1000).toFixed(2)} s`, (spinMs / tookMs).toFixed(0)];
}

const changes = [
  ...[3, 5, 7, 9].map((size) => {
    const middle = Math.ceil(size / 2);
    return { name: `one of ${size} replaced`, stages: stagesOf(members(size), replaced(size, [middle])) };
  }),
  { name: 'all 5 replaced', stages: stagesOf(members(5), replaced(5, [1, 2, 3, 4, 5])) },
  { name: '3 to 5', stages: stagesOf(members(3), members(5)) },
  { name: '5 to 3', stages: stagesOf(members(5), members(3)) },
];
// The first calls of a program are slower than later ones.
for (const { stages } of changes)
  for (const stage of stages) proveStage(stage, { faults: 1, maxStates: 20_000 });

const spinHead = spinLimitMs === 0 ? [] : ['Spin', 'time of Spin', 'Spin : proof'];
const rows: (readonly string[])[] = [['plan', 'faults', 'verdict', 'states', 'time', ...spinHead]];
for (const { name, stages } of changes)
  for (const faults of [0, 1, 2]) rows.push(await measureProof(name, stages, faults));
process.stdout.write(`ZooKeeper ${values.zookeeper}, one core\n\n${markdownTable(rows).join('\n')}\n`);
