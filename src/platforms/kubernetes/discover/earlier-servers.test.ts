import { expect, test } from 'vitest';
import { storedSet } from '../../../../test/support/kubernetes-objects.js';
import { ensembleOf } from '../../../model/ensemble.js';
import { renderSetFile } from '../cluster-file.js';
import { withEarlierServers } from './earlier-servers.js';

/** One letter for each pod: `v` votes. */
function setWith(roles: string) {
  const stored = storedSet();
  const pods = roles
    .split('')
    .map((role, n) => ({ address: `zk-${n}`, id: n + 1, isVoter: role === 'v', names: [] }));
  return { ...stored, found: { ...stored.found, pods } };
}

test.each([
  ['a growth', 'vvv--', 'vvvvv'],
  ['a reduction', 'vvvvv', 'vvv'],
  ['a restart beside an observer', 'vvv-', 'vvv-'],
])(
  'while no server runs, the file of %s gives the folders and the present voters',
  async (_, before, after) => {
    const { found } = setWith(after);
    const stopped = setWith('v'.repeat(after.length));
    const finalVoters = ensembleOf(found.pods.filter(({ isVoter }) => isVoter));
    const file = { text: renderSetFile(setWith(before)), zookeeperVersion: null, finalVoters };

    const known = await withEarlierServers({ ...stopped, found: { ...stopped.found, servers: null } }, () =>
      Promise.resolve([file]),
    );

    expect(known.found).toEqual(found);
  },
);
