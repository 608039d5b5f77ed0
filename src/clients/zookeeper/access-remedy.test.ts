import { expect, test } from 'vitest';
import { accessRemedy } from './access-remedy.js';
import { errorOfReply } from './error.js';

test.each([
  [-120, 'localSessionsUpgradingEnabled=true'],
  [-124, 'zookeeper.credentialsFile'],
  [-125, 'quota that covers /succession'],
])('the remedy for the error %i names %s', (number, remedy) => {
  expect(accessRemedy(errorOfReply(number, 'create'), '/succession')).toContain(remedy);
});

test('a lost connection is no matter of access', () => {
  expect(accessRemedy(errorOfReply(-4, 'create'), '/succession')).toBeNull();
});
