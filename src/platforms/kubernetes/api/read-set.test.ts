import { expect, test } from 'vitest';
import { setObject, storedSet } from '../../../../test/support/kubernetes-objects.js';
import { standInProgram } from '../../../../test/support/stand-in-program.js';
import { recentViews } from './read-set.js';

const read = (uid: string) => recentViews(storedSet().kubernetes, uid)(new AbortController().signal, 0);

test('a StatefulSet that was created again is not taken for the former one', async () => {
  const set = setObject();
  standInProgram(
    'kubectl',
    `case $* in */statefulsets/*) echo '${JSON.stringify(set)}' ;; *) echo '{"items":[]}' ;; esac`,
  );
  expect(await read(set.metadata.uid)).toMatchObject({ kind: 'answered' });
  expect(await read('former')).toMatchObject({
    kind: 'failed',
    cause: 'conflict',
    reason: expect.stringContaining('created again') as unknown,
  });
});
