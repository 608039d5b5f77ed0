import { expect, test } from 'vitest';
import { allCells, cellsOf, longestWaitingFirst, nameOf } from './cells.js';

test('the name of each cell chooses that cell alone', () => {
  expect(new Set(allCells.map(nameOf)).size).toBe(allCells.length);
  expect(cellsOf('3.4.10/add/three/zk2/calm').map(nameOf)).toEqual(['3.4.10/add/three/zk2/calm']);
});

test('a filter matches whole parts in any order, and a comma allows several', () => {
  expect(cellsOf('slow/zk5/add/3.4.8,3.9.7').map(nameOf)).toEqual([
    '3.4.8/add/five/zk5/slow',
    '3.9.7/add/five/zk5/slow',
  ]);
  expect([cellsOf('3.4'), cellsOf('three/zk5'), cellsOf('')]).toEqual([[], [], []]);
});

test('cells that never ran come first, and then the one whose last run is the oldest', () => {
  const cells = cellsOf('3.8.0/restart/five/calm');
  const history = ['zk1', 'zk4', 'zk2', 'zk1'].map((leader) => `3.8.0/restart/five/${leader}/calm`);
  const leaders = longestWaitingFirst(cells, history, 7).map(({ leader }) => leader);
  expect([leaders.slice(0, 2).toSorted(), leaders.slice(2)]).toEqual([
    ['zk3', 'zk5'],
    ['zk4', 'zk2', 'zk1'],
  ]);
});

const first = (seed: number) => longestWaitingFirst(allCells, [], seed).slice(0, 5).map(nameOf);

test('the seed gives the order of the cells that never ran', () => {
  expect(first(1)).toEqual(first(1));
  expect(first(1)).not.toEqual(first(2));
});
