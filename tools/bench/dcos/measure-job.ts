// Measures one job on a running lab, and prints its row. `main.ts` starts this program in the network of the lab.
//
// Arguments: job, way, leader of Mesos, folder of the lab, folder for the records, interval of Exhibitor's checks in ms, variant.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { doByRunbook } from './by-runbook.js';
import { planBySuccession } from './by-succession.js';
import { longestTimeBetween, timeDown, timeWithoutLeader } from './down-times.js';
import { finalMasters, jobNames, jobs, mesosLeaders, runningMasters, variants, ways } from './jobs.js';
import { countLostRoles, startRegistryWriter } from './registry-writer.js';
import { demandServing, reachStartingState } from './starting-state.js';
import { type JobFigures, tableRow } from './table.js';
import { startTasks } from './task-starter.js';
import { watchMasters } from './watch-masters.js';
import { logStep } from './workplace.js';
import { countLost, startWriters } from './writers.js';

const [name, way, mesosLeader, labFolder, recordFolder, checkMs, variant] = z
  .tuple([
    z.enum(jobNames),
    z.enum(ways),
    z.enum(mesosLeaders),
    z.string(),
    z.string(),
    z.coerce.number(),
    z.enum(variants),
  ])
  .parse(process.argv.slice(2));
const place = { labFolder, recordFolder, checkMs, variant };
const job = jobs[name];
const save = (file: string, value: object): void =>
  writeFileSync(join(recordFolder, file), `${JSON.stringify(value, null, 2)}\n`);

await reachStartingState(place, job, z.string().parse(job.mesosLeaders[mesosLeader]));
const work = way === 'runbook' ? () => doByRunbook(place, job) : await planBySuccession(place, job);

const taskStarter = await startTasks(place);
// A client that tries a host without power waits for seconds. That gap would say nothing about the job.
const running = runningMasters(job);
const registryWriter = startRegistryWriter(running);
const writers = startWriters(running);
const watch = watchMasters(running);
logStep(place, 'the measurement begins');
const startMs = Date.now();
const outcome = await work();
const endMs = Date.now();
logStep(place, 'the measurement ends');
const [written, histories, registry, taskStartsMs] = await Promise.all([
  writers.stop(),
  watch.stop(),
  registryWriter.stop(),
  taskStarter.stop(),
]);
save('samples.json', { startMs, endMs, gaps: written.gaps, histories, taskStartsMs });

await demandServing(finalMasters(job));
const figures: JobFigures = {
  acknowledged: written.acknowledged.length,
  lost: await countLost(written.acknowledged, finalMasters(job)),
  longestGapMs: written.longestGapMs,
  withoutWritesMs: written.unavailableMs,
  withoutMesosMs: timeWithoutLeader(
    histories.map(({ leadsMesos }) => leadsMesos),
    endMs,
  ),
  longestTaskGapMs: longestTimeBetween(taskStartsMs, startMs, endMs),
  registry: {
    acknowledged: registry.roles.length,
    lost: await countLostRoles(registry, finalMasters(job)),
    longestGapMs: registry.longestGapMs,
  },
  downTimes: outcome.upgrades.flatMap(({ address, atMs }) => {
    const samples = histories.find((history) => history.address === address)?.zooKeeper ?? [];
    return timeDown(samples, atMs, endMs) ?? [];
  }),
  tookMs: endMs - startMs,
};
save('figures.json', { job: name, variant, mesosLeader, checkMs, ...figures, ...outcome });
process.stdout.write(tableRow(name, mesosLeader, figures, outcome));
if (way === 'succession' && figures.lost + figures.registry.lost > 0) process.exitCode = 1;
