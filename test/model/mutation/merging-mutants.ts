// Mistakes in the merging of states that differ only in interchangeable servers.

import { mutant, type Mutant } from './mutants.js';

const symmetry = 'src/proof/zookeeper/symmetry.ts';
const states = 'src/proof/zookeeper/state.ts';
const explorer = 'src/proof/explorer/explore.ts';

export const mergingMutants: readonly Mutant[] = [
  mutant(
    states,
    'interchangeable servers can differ in their writes',
    '    { word: 1, shift: 14, width: 1 },\n',
    '',
  ),
  mutant(
    symmetry,
    'servers are interchangeable whatever is still to be done to them',
    'const named = [point.to, point.due, point.revivable, point.serving, target, ...disks];',
    'const named = disks;',
  ),
  mutant(
    symmetry,
    'servers are interchangeable even if different servers hear them',
    'return [hearing.hears, hearing.reaches, hearing.knows, hearing.finds].every((rows) =>',
    'return [hearing.ids].slice(1).every((rows) =>',
  ),
  mutant(
    explorer,
    'after a gate, any interchangeable server can lead without a fault',
    'const same = refined(form, layout, symmetry);',
    'const same = symmetry;',
  ),
  mutant(
    explorer,
    'after a gate, only one of the interchangeable servers can lead',
    'imagesOf(end, layout, same)',
    '[end.slice()]',
  ),
];
