import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Role, Rules } from '../../../support/withstand/observer/rules.js';

const servers = [1, 2, 3].map((id) => ({ pid: 100 + id, address: `zk${id}`, id }));
const role = (address: string, mode = 'follower', epoch = 1): Role => ({ address, mode, epoch });
const broken = (rules: Rules): readonly string[] =>
  rules.findings().faults.map((line) => line.split(':')[0] ?? '');

test('the observer imports only Node and its own files', () => {
  const folder = join(import.meta.dirname, '../../../support/withstand/observer');
  const imports = readdirSync(folder).flatMap(
    (name) => readFileSync(join(folder, name), 'utf8').match(/(?:from|import)\W+'.*'/g) ?? [],
  );
  expect(imports.length).toBeGreaterThan(5);
  expect(imports.filter((line) => !/'(?:node:|\.\/[a-z]+\.js')/.test(line))).toEqual([]);
});

test('an epoch has one leader', () => {
  const rules = new Rules([1, 2, 3]);
  rules.seeRole(role('zk1', 'leader', 1));
  rules.seeRole(role('zk2', 'leader', 2));
  expect(broken(rules)).toEqual([]);
  rules.seeRole(role('zk3', 'leader', 1));
  expect(broken(rules)).toEqual(['one-quorum']);
});

test('a write is lost only if it was acknowledged before the question', () => {
  const rules = new Rules([1, 2, 3]);
  for (const name of ['a', 'b']) rules.acknowledge(name);
  rules.seeNodes('zk1', 1, new Set(['a']));
  expect(rules.findings()).toEqual({ faults: [], acknowledged: 2, lostWrites: 0 });
  rules.seeNodes('zk1', 2, new Set(['a']));
  expect([broken(rules), rules.findings().lostWrites]).toEqual([['no-lost-write'], 1]);
});

describe('the end of a voter while another one does not serve', () => {
  const serving = [role('zk1', 'leader'), role('zk2')];
  function afterStop(before: (rules: Rules) => void, gateMs = 1000): readonly string[] {
    let nowMs = 0;
    const rules = new Rules([1, 2, 3], () => nowMs);
    rules.seeProcesses(servers);
    rules.seeRole(role('zk3'));
    rules.beginWait();
    before(rules);
    nowMs += gateMs;
    for (const one of serving) rules.seeRole(one);
    rules.beginAction(serving, nowMs);
    rules.seeProcesses(servers.slice(1));
    return broken(rules);
  }

  test('breaks a rule', () => expect(afterStop(() => undefined)).toEqual(['one-at-a-time']));
  test('breaks none if the run has seen that one serve', () =>
    expect(afterStop((rules) => rules.seeRole(role('zk3')))).toEqual([]));
  test('breaks a rule if that one has served only early in the gate', () =>
    expect(afterStop((rules) => rules.seeRole(role('zk3')), 5000)).toEqual(['one-at-a-time']));
  test('breaks none if the campaign has caused it', () =>
    expect(afterStop((rules) => rules.disturb('zk1'))).toEqual([]));
});
