// Hidden defects before a run on real hosts. No run stops a member that then can't start for a reason that existed before.
// @module-tag sweep

import { describe } from 'vitest';
import { randomFrom } from '../../../../src/lab/simulation/random.js';
import { type HiddenDefect, hiddenDefects } from '../../../support/existing-ensembles/hidden-defects.js';
import { inTurn, oneOf, seeds, type Tried } from '../../../support/withstand/campaign.js';
import { changeOf, type Scenario } from '../../../support/withstand/faults/scenario.js';
import { bastion, type Hosts, members } from '../../../support/withstand/rig/hosts.js';
import { testOnHosts } from '../../../support/withstand/rig/hosts-test.js';
import { startObserver, verdict } from '../../../support/withstand/rig/observed.js';
import { describeEnd, operate } from '../../../support/withstand/rig/operator.js';

interface DefectScenario extends Pick<Scenario, 'change' | 'member'> {
  readonly defect: string;
  readonly host: string;
}

const defects: ReadonlyMap<string, HiddenDefect> = new Map(Object.entries(hiddenDefects));

/** The defects take turns. In every third try, the change is about the defective member itself. */
function scenarioOf(seed: number): DefectScenario {
  const random = randomFrom(seed, 'defects');
  const host = oneOf(random, members);
  return {
    defect: inTurn([...defects.keys()], seed),
    host,
    change: oneOf(random, ['replace', 'rebuild', 'restart'] as const),
    member: seed % 3 === 0 ? host : oneOf(random, members),
  };
}

async function attempt(hosts: Hosts, scenario: DefectScenario, log: string[]): Promise<Tried> {
  const { folder, clusterFile } = await hosts.newEnsemble();
  const { cause = '', repair = '' } = defects.get(scenario.defect) ?? {};
  const observer = await startObserver(hosts);
  const place = { home: folder, machine: hosts.enter(bastion), environment: {} };
  const apply = async (options: readonly string[]): Promise<number | null> => {
    const end = await operate(place, ['apply', '--cluster', clusterFile, ...options], observer.follow).end;
    log.push(describeEnd('apply', end));
    return end.status;
  };
  const processes = async (): Promise<string> =>
    (await Promise.all(members.map((host) => hosts.on(host, 'systemctl show -p MainPID zookeeper')))).join();
  try {
    // A member has a log only after a transaction.
    await hosts.cli('status', '--cluster', clusterFile);
    await hosts.on(scenario.host, cause);
    const before = await processes();
    const { options, target } = changeOf(scenario);
    const problems: string[] = [];
    const status = await apply(options);
    if (status !== 0 && (await processes()) !== before)
      problems.push('hidden-defect: the run has stopped a member, and has not finished');
    if (repair !== 'rebuild') await hosts.on(scenario.host, repair);
    else if (status !== 0) await apply(['--rebuild', scenario.host, '--yes']);
    if (status !== 0 && (await apply(options)) !== 0) problems.push('way-on: the remedy does not help');
    const end = await verdict(hosts, observer, target);
    return { faults: [...problems, ...end.faults], lostWrites: end.lostWrites };
  } finally {
    await observer.end();
  }
}

describe('hidden defects', () => {
  const seeded = seeds(1, defects.size).map((seed) => [`seed ${seed}`, scenarioOf(seed)] as const);
  testOnHosts('Hidden defects: real hosts', seeded, attempt);
});
