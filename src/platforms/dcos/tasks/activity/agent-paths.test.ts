import { expect, test } from 'vitest';
import { SimulatedAgents } from '../../../../../test/support/dcos/simulated-agents.js';
import type { Transport } from '../../../../remote/transport.js';
import { tryAgentPaths } from './agent-paths.js';

const added = '10.0.0.9';

/** 300 agents in two subnets. `state`: what `from` finds at the ports of `to`; null: no login. */
async function check(
  state: (from: string, to: string) => string | null,
  listening: number[] = [],
  count = 300,
) {
  const fleet = new SimulatedAgents(count);
  const logins = new Set<string>();
  const run: Transport['run'] = async (from, script) => {
    logins.add(from);
    const found = state(from, /say_ports'? '?([\d.]+)/.exec(script)?.[1] ?? '');
    if (found === null) return { kind: 'unknown', reason: 'no login' };
    return { kind: 'exited', status: 0, stderr: '', stdout: `2181=${found}\n5050=${found}\n5051=${found}\n` };
  };
  const sources = {
    ...fleet.sources(),
    transport: { run, close: async () => {} },
    withoutLogin: new Map<string, string>(),
  };
  const agents = fleet.all.map(({ address }) => address);
  return { ...(await tryAgentPaths(sources, added, listening, agents)), logins };
}

const refusing = (_: string, to: string) => (to === added ? 'refused' : 'open');

test('a sample of each subnet is tried, and a refusal counts only where a server listens', async () => {
  const { problems, logins } = await check(refusing);
  expect(problems).toEqual([]);
  expect(logins).toEqual(new Set([added, '10.1.0.1', '10.1.0.250', '10.1.1.1', '10.1.1.50']));
  expect((await check(refusing, [2181])).problems[0]?.seen).toContain(`port 2181 of ${added}`);
});

test('one subnet behind a firewall is a fault, and one agent of 300 is within the budget', async () => {
  const subnet = await check((from) => (from.startsWith('10.1.1.') ? 'silent' : 'open'));
  expect(subnet.problems).toMatchObject([{ kind: 'fault', host: added }]);
  const one = await check((from) => (from === '10.1.1.1' ? 'silent' : 'open'));
  expect([one.problems, one.notes]).toEqual([[], [expect.stringMatching(/10\.1\.1\.1 .*failureBudget/)]]);
});

test('the new master must reach the agents that another master reaches', async () => {
  expect((await check((from) => (from === added ? 'refused' : 'open'))).problems[0]?.seen).toContain(
    'port 5051',
  );
  const dead = await check(
    (from, to) => (from === '10.1.0.1' ? null : to === '10.1.0.1' ? 'silent' : 'open'),
    [],
    10,
  );
  expect(dead.problems).toEqual([]);
});

test('without a login to the agents, it says what was not tried', async () => {
  const { problems, notes } = await check((from) => (from.startsWith('10.1.') ? null : 'open'));
  expect([problems, notes]).toEqual([[], [expect.stringMatching(/not tried: .*no login/)]]);
  expect(notes[0]).not.toContain('no firewall');
});
