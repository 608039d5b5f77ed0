import { expect, test } from 'vitest';
import { ensemble } from '../../../../test/support/run-model/model-plans.js';
import { hostRemedy } from '../host-remedy.js';
import type { ConfiguredMember } from '../../member/read-member.js';
import { settingFindings } from './setting-checks.js';

const local = { localSessionsEnabled: 'true' };

test.each<[version: string, voters: number, settings: Record<string, string>, codes: string[]]>([
  ['3.9.5', 3, local, ['unsupported-setting']],
  ['3.9.5', 3, { ...local, localSessionsUpgradingEnabled: 'true' }, []],
  ['3.4.14', 3, local, []],
  ['3.9.5', 3, { oraclePath: '/nowhere' }, ['unsupported-setting']],
  ['3.9.3', 3, {}, ['bad-release']],
  ['3.9.5', 4, {}, ['even-voters']],
])('%s with %i voters and %j has the findings %j', (version, voters, settings, codes) => {
  const member = {
    address: 'zk1',
    settings: new Map(Object.entries(settings)),
    service: { version },
    host: { snapshots: 1 },
    view: { container: null, commands: {}, unit: null },
    observed: { ensemble: ensemble(voters), settings: new Map(Object.entries(settings)) },
    next: { all: [], overridden: [] },
  };
  expect(
    settingFindings([
      { ...member, starter: { phrase: null }, remedy: hostRemedy } as unknown as ConfiguredMember,
    ]).map(({ code }) => code),
  ).toEqual(codes);
});
