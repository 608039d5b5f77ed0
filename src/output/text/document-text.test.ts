import { expect, test } from 'vitest';
import { blocksText } from './document-text.js';
import { table } from './document.js';
import { plainPalette } from './palette.js';

test('a table that is too wide for the window keeps each cell, with the name of its column', () => {
  const members = table(['id', 'address', 'role'], [[1, 'zookeeper-0.zookeeper-headless.prod', 'follower']]);
  expect(blocksText([members], '', plainPalette, 49)).toHaveLength(2);
  expect(blocksText([members], '', plainPalette, 48)).toEqual([
    'id: 1; address:',
    '    zookeeper-0.zookeeper-headless.prod; role:',
    '    follower',
  ]);
});
