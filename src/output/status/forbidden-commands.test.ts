import { expect, test } from 'vitest';
import { sampleStatus } from '../../../test/support/sample-status.js';
import { checkCodes, listCodes } from '../../engine/contract/check-codes.js';
import { memberFinding } from '../../engine/contract/member-checks.js';
import { offer, rebuildOf } from '../../engine/contract/next-command.js';
import { withFittingRemedies } from './fit-remedies.js';
import { allowedCommands } from './forbidden-commands.js';
import { commandsAfterStatus } from './next-commands.js';
import { judgeStatus } from './verdict.js';

const [resize, rebuild, recover, dryRun, status] = [
  offer({ kind: 'replicas', count: 3 }, 'resize'),
  offer(rebuildOf(['zk1']), 'rebuild', 'my file.yaml'),
  offer({ kind: 'recover', lost: [] }, 'recover'),
  offer({ kind: 'try-recovery', lost: [] }, 'try'),
  offer({ kind: 'status' }, 'check'),
] as const;
const all = [resize, rebuild, recover, dryRun, status];
const owned = memberFinding('operator-owned', null, 'owned', 'pause it');
const dropped = memberFinding('not-in-list', 'zk1', 'dropped', 'add it');
const conflicts = [{ kind: 'server-list', about: ['zk2'], found: '2:zk2,3:zk3' }] as const;

test('an operator forbids a change of the size, and must be paused before other runs', () => {
  expect(allowedCommands([owned], all)).toEqual([
    { ...rebuild, purpose: expect.stringMatching(/^first .*operator-owned.*rebuild$/) as unknown },
    { ...recover, purpose: expect.stringContaining('operator-owned') as unknown },
    dryRun,
    status,
  ]);
});

test('a paused operator forbids only a change of the size', () => {
  expect(allowedCommands([{ ...owned, effect: 'advice' }], all)).toEqual([rebuild, recover, dryRun, status]);
});

test.each(listCodes)('%s forbids each `apply`', (code) => {
  expect(allowedCommands([memberFinding(code, 'zk1', '', '')], all)).toEqual([recover, dryRun, status]);
});

test('a finding that only weakens one host forbids nothing', () => {
  const findings = checkCodes
    .map((code) => memberFinding(code, 'zk1', '', ''))
    .filter(({ code, effect }) => effect !== 'no-run' && !listCodes.includes(code));
  expect(allowedCommands(findings, all)).toEqual(all);
});

test('the rule also holds for the remedies of other findings', () => {
  const even = memberFinding('even-voters', null, '', 'change that with `succession apply --replicas N`');
  const damaged = memberFinding('damaged-data', 'zk1', '', { repair: 'rebuild', commands: [rebuild] });
  const checks = { isDeep: false, dataCompared: 'digests', findings: [owned, even, damaged] } as const;
  const [own, ofEven, ofDamage] = withFittingRemedies(sampleStatus(), checks).findings;
  expect(own).toEqual(owned);
  expect(ofEven?.remedy).not.toContain('--replicas');
  expect(ofDamage?.commands?.[0]?.purpose).toContain('operator-owned');
});

test('work by hand is the only advice, and the headline names its pod', () => {
  const byHand = { purpose: 'add it', lines: ['kubectl exec'] };
  const found = sampleStatus([{ ...dropped, byHand }], { mode: null, running: false }, { conflicts });
  expect(commandsAfterStatus(found, 'kubernetes', '')).toMatchObject([
    { command: 'succession status', before: byHand.lines },
  ]);
  expect(judgeStatus(found)).toEqual({ verdict: 'failing', reasons: ['not-in-list on zk1'] });
});

test('an observer that should vote is a risk, and no failure', () => {
  const findings = [memberFinding('stays-observer', 'zk1', '', '')];
  expect(judgeStatus(sampleStatus(findings, { mode: 'observer' }, { conflicts }))).toEqual({
    verdict: 'at-risk',
    reasons: ['stays-observer on zk1'],
  });
});
