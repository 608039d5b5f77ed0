// A run is refused before any change if the cluster is not the one of its plan.

import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { examined } from '../../../test/support/examination.js';
import { exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import {
  done,
  expectEnd,
  standing,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import type { ExamRequest } from '../contract/examination.js';
import type { FailureCode } from '../contract/failure.js';
import type { HostObservation } from '../contract/observation.js';
import { checkSnapshot } from './preflight.js';

const trials = trialsFolder();

/** Host 2 of three is replaced by host 25, under the leader 3. */
const refusals: readonly {
  readonly what: string;
  readonly code: FailureCode;
  readonly says: RegExp;
  readonly spoil: (trial: Trial) => void;
}[] = [
  {
    what: 'servers of another family of versions',
    code: 'not-as-planned',
    says: /ZooKeeper 3\.4\.8.*3\.8\.0/,
    spoil: ({ cluster }) =>
      (cluster.trouble.service = (seen) => ({ ...seen, version: seen.version && '3.4.8' })),
  },
  {
    what: 'servers that can elect a leader that cannot commit, although the plan names a good version',
    code: 'not-as-planned',
    says: /ZooKeeper 3\.6\.1.*ZOOKEEPER-3829/,
    spoil: ({ cluster }) =>
      (cluster.trouble.service = (seen) => ({ ...seen, version: seen.version && '3.6.1' })),
  },
  {
    what: 'data on the new member',
    code: 'leftover-data',
    says: /10\.0\.0\.25 has data/,
    spoil: ({ cluster }) => (cluster.servers.server(host(25)).hasFiles = true),
  },
  {
    what: 'a new member that runs already',
    code: 'leftover-data',
    says: /10\.0\.0\.25/,
    spoil: ({ cluster, plan }) => {
      cluster.servers.configure(host(25), plan.to);
      cluster.servers.boot(host(25));
    },
  },
  {
    what: 'a new member that can’t be asked',
    code: 'host-unknown',
    says: /10\.0\.0\.25 can't be observed/,
    spoil: ({ cluster }) => cluster.trouble.silent.add(host(25)),
  },
  {
    what: 'servers that keep their list themselves',
    code: 'not-as-planned',
    says: /reconfigEnabled=true/,
    spoil: ({ cluster }) => {
      cluster.trouble.service = (seen) => ({ ...seen, listVersion: '0x100000000' });
      cluster.trouble.silent.add(host(1));
    },
  },
  {
    what: 'a member that can’t be asked',
    code: 'host-unknown',
    says: /10\.0\.0\.1 can't be observed/,
    spoil: ({ cluster }) => cluster.trouble.silent.add(host(1)),
  },
  {
    what: 'a member that is down',
    code: 'member-down',
    says: /10\.0\.0\.1 is down/,
    spoil: ({ cluster }) => cluster.servers.halt(host(1)),
  },
  {
    what: 'a member that holds the list of the first stage already',
    code: 'not-as-planned',
    says: /10\.0\.0\.1 already has the server list of stage 1/,
    spoil: ({ cluster, plan }) => {
      cluster.servers.configure(host(1), plan.to);
      cluster.servers.halt(host(1));
      cluster.servers.boot(host(1));
    },
  },
  {
    what: 'a member with a list of neither side',
    code: 'unexpected-configuration',
    says: /configuration of 10\.0\.0\.1/,
    spoil: ({ cluster, plan }) =>
      (cluster.trouble.service = (seen) =>
        seen.address === host(1) ? { ...seen, ensemble: plan.from.slice(0, 2) } : seen),
  },
  {
    what: 'a leader that does not report its list, with a file that changed after its start',
    code: 'not-as-planned',
    says: /unknown which server list 10\.0\.0\.3 runs with/,
    spoil: ({ cluster }) => {
      cluster.trouble.edited.add(host(3));
      cluster.trouble.service = (seen) => (seen.mode === 'leader' ? { ...seen, ensemble: null } : seen);
    },
  },
  {
    what: 'two leaders',
    code: 'two-leaders',
    says: /two servers lead/,
    spoil: ({ cluster }) =>
      (cluster.trouble.service = (seen) => (seen.address === host(1) ? { ...seen, mode: 'leader' } : seen)),
  },
];

test.each(refusals)('$what: $code, and nothing was changed', async ({ code, says, spoil }) => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  spoil(trial);
  const stood = standing(trial);
  const end = await trial.start();
  expect(end).toMatchObject({ kind: 'refused', failure: { code } });
  expect(end.kind === 'refused' && end.failure.message).toMatch(says);
  expect(done(trial)).toEqual([]);
  expect(standing(trial)).toEqual(stood);
  expect(trial.cluster.held.by).toBeNull();
  expect(existsSync(trial.folder.path)).toBe(false);
});

test('a cluster as planned is accepted, also if its lost member is replaced', async () => {
  for (const name of ['one of three replaced', 'a lost member replaced'] as const) {
    const trial = await exampleTrial(trials, name, '3.8.0');
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  }
});

test('an edit of all files is accepted where no member has started since', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const { trouble } = trial.cluster;
  for (const id of [1, 2, 3]) trouble.edited.add(host(id));
  trouble.service = (seen) => ({ ...seen, ensemble: null });
  expect(await trial.start()).toEqual({ kind: 'finished' });
});

test('the first refusal has what the platform knows about a used host, with its command', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  trial.cluster.servers.server(host(25)).hasFiles = true;
  Object.assign(trial.cluster.platform, {
    examine: async (asked: ExamRequest) => ({
      ...examined(asked),
      used: asked.added?.map((address) => ({
        kind: 'removable',
        address,
        seen: 'has /a, /b',
        command: 'rm -rf /a /b',
      })),
    }),
  });
  expect(await trial.start()).toMatchObject({
    kind: 'refused',
    failure: {
      code: 'leftover-data',
      seen: [`${host(25)} has /a, /b`],
      next: [expect.stringMatching(/Only if .*: rm -rf \/a \/b$/)],
    },
  });
  expect(done(trial)).toEqual([]);
});

test('a member that the proof does not cover is refused, whatever its platform examines', async () => {
  const { plan } = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const weighted: HostObservation = {
    kind: 'observed',
    address: host(1),
    running: true,
    process: '1',
    enabled: true,
    start: 'allowed',
    serverId: 1,
    ensemble: plan.from,
    stamp: null,
    hasData: true,
    brokenAssumption: { reason: 'weights', remedy: 'remove them' },
  };
  const failure = checkSnapshot(plan, { services: new Map(), hosts: new Map([[host(1), weighted]]) });
  expect(failure).toMatchObject({ code: 'not-as-planned', next: ['remove them'] });
});
