// Stand-in: the hosts are folders of this machine.

import { expect, onTestFinished, test } from 'vitest';
import { bootstrapStandIn } from '../../../../test/support/dcos/bootstrap-stand-in.js';
import { sortedEnsemble } from '../../../model/ensemble.js';
import { presentMasters } from './present-masters.js';

const before = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const edited = ['10.0.0.1', '10.0.0.2', '10.0.0.4'];
const foreign = ['10.0.1.1', '10.0.1.2', '10.0.1.3'];

test.each([
  ['have the list of the file', [edited, edited, edited], edited, /^$/],
  ['have another list', [before, before], before, /--replace 10.0.0.3=10.0.0.4\n/],
  ['include an agent of another cluster', [before, before, foreign], before, /typing error/],
  ['disagree', [before, edited], edited, /different lists/],
  ['have no list', [], edited, /not compared/],
])('the hosts of config.yaml %s', async (_, lists, expected, warning) => {
  const standIn = await bootstrapStandIn(edited);
  onTestFinished(() => standIn.end());
  for (const [index, list] of lists.entries())
    await standIn.runsWith(edited[index] ?? '', `dcos-config--setup_${'0'.repeat(40)}`, sortedEnsemble(list));
  const { masters, warnings } = await presentMasters(
    { transport: standIn.transport, signal: new AbortController().signal },
    edited,
  );
  expect(masters).toEqual(expected);
  expect(warnings.join('\n')).toMatch(warning);
});
