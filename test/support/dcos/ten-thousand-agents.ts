// A simulated round over 10,000 agents in 250 racks, with failures, slow hosts and a rack that is cut off.

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { randomFrom } from '../../../src/lab/simulation/random.js';
import { isHarmed } from '../../../src/platforms/dcos/tasks/agents/tally.js';
import { SimulatedAgents } from './simulated-agents.js';

/** Bytes of the heap that are in use. */
function liveBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  return process.memoryUsage().heapUsed;
}

/**
 * An upgrade takes 45 to 75 s, on 2 % of the agents 10 minutes. It fails on the share `failing`, and 0.1 % get stuck. After half
 * an hour a rack is cut off while one of its agents is at work. Five minutes later Mesos gives that rack up.
 */
export async function tenThousandAgents(seed: number, failing = 0.005) {
  const fleet = new SimulatedAgents(10_000);
  const random = randomFrom(seed, 'agents');
  for (const agent of fleet.all.slice(1)) {
    agent.upgradeMs = random() < 0.02 ? 600_000 : 45_000 + random() * 30_000;
    const chance = random();
    agent.trouble = chance < failing ? 'upgrade' : chance < failing + 0.001 ? 'stuck' : null;
  }
  fleet.later(1_800_000, () => {
    const rack = fleet.all.filter((agent) => agent.rack === [...fleet.atWork][0]?.rack);
    for (const agent of rack) agent.trouble = 'dead';
    fleet.later(300_000, () => (fleet.removals += rack.length));
  });
  const budget = 100;
  const harmed = new Set<string>();
  const heap: number[] = [];
  let [begunOverBudget, pauses] = [0, 0];
  const begun = new Set<object>();
  fleet.onResult = (result) => {
    if (isHarmed(result)) harmed.add(result.agent);
    if (fleet.results.length % 1000 === 0) heap.push(liveBytes());
  };
  fleet.onShell = (agent) => {
    // The round asks a dead agent for its tasks first, which takes 10 s.
    if (harmed.size > budget && !begun.has(agent) && agent.trouble !== 'dead') begunOverBudget += 1;
    begun.add(agent);
  };
  fleet.onProgress = (progress) => {
    if (progress.kind === 'agents' && progress.note?.startsWith('paused') === true) pauses += 1;
  };
  const end = await fleet.round({ perZone: { attribute: 'rack', concurrency: 2 } });
  const last = new Map(fleet.results.map(({ agent, result }) => [agent, result]));
  const count = (result: string): number => [...last.values()].filter((one) => one === result).length;
  const [first = 0, final = 0] = [heap.at(0), heap.at(-1)];
  return {
    outcome: end?.outcome.kind,
    minutes: Math.round(fleet.nowMs / 60_000),
    pausedMinutes: Math.round((pauses * 5) / 60),
    done: count('done'),
    failed: count('failed'),
    unknown: count('unknown'),
    wrong: fleet.all.filter(({ address, isUpdated }) => isUpdated !== (last.get(address) === 'done')).length,
    harmed: harmed.size,
    budget,
    begunOverBudget,
    mostAtWork: fleet.mostAtWork,
    mostInRack: fleet.mostInRack,
    /** After 1,000 results and after the last thousand. */
    heapMiB: [first, final].map((bytes) => Number((bytes / 2 ** 20).toFixed(1))),
  };
}
