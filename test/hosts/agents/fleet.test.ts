// The agents' script and `succession agents` on hosts with a real sshd.
// @module-tag long

import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, describe, expect, test } from 'vitest';
import { agentsReportSchema } from '../../../src/output/status/agents.js';
import { roundWithFaults } from '../../../tools/bench/fleet/fleet-faults.js';
import { prepareRound, runOnFleet } from '../../../tools/bench/fleet/fleet-run.js';
import { type Fleet, startFleet } from '../../../tools/bench/fleet/fleet.js';
import { cases } from '../../support/all-cases.js';

const program = fileURLToPath(new URL('../../../bin/succession', import.meta.url));
let fleet: Fleet;

const agentsCommand = [program, 'agents', '--home', 'home', '-o', 'json'];

async function agents(...options: readonly string[]) {
  const end = await runOnFleet(fleet, [...agentsCommand, ...options]);
  const json = /^{\n[^]*^}$/m.exec(end.output)?.[0];
  const left = json === undefined ? null : agentsReportSchema.parse(JSON.parse(json)).left;
  return { ...end, left: left?.map(({ agent }) => agent).sort() };
}

/** For `release`: the upgrade waits while its host has the file `waits`. */
const waiting = '[ ! -e waits ] || : >is-waiting; while [ -e waits ]; do sleep 0.1; done';

/** Kills `succession agents` during the upgrade of `agent`, after `meanwhile`. That upgrade then ends without it. */
async function killAt(agent: string, meanwhile: () => Promise<void> | void): Promise<void> {
  fleet.put(agent, 'waits');
  let isOver = false;
  const killed = runOnFleet(fleet, [...agentsCommand, '--yes'], { killsWhen: () => isOver });
  try {
    await expect.poll(() => existsSync(fleet.pathOn(agent, 'is-waiting')), { timeout: 60_000 }).toBe(true);
    await meanwhile();
  } finally {
    isOver = true;
    await killed;
  }
  rmSync(fleet.pathOn(agent, 'waits'));
  await expect.poll(() => fleet.upgrades(agent), { timeout: 60_000 }).toBe(1);
}

describe.skipIf(process.getuid?.() !== 0)('a fleet of agents', { timeout: 300_000 }, () => {
  afterEach(() => fleet.end());

  test('a round takes one login an agent, survives lost connections, and `agents` finishes the rest', async () => {
    fleet = await startFleet(8);
    const [good = '', drops = '', reboots = '', docker = '', fails = '', dead = '', forgotten = ''] =
      fleet.agents;
    const troubles = { drops, reboots, 'docker-fails': docker, 'upgrade-fails': fails, dead } as const;
    for (const trouble of ['drops', 'reboots', 'docker-fails', 'upgrade-fails', 'dead'] as const)
      fleet.harm(troubles[trouble], trouble);
    // As dcos-history writes it: the document as one JSON string.
    const summary = JSON.stringify({
      slaves: [dead, forgotten].map((one) => ({ pid: `slave(1)@${one}:5051` })),
    });
    const now = execFileSync('date', ['+%Y-%m-%dT%H:%M:%S.000000'], { encoding: 'utf8' }).trim();
    const history = `dcos/dcos-history/hour/${now}.state-summary.json`;
    fleet.put('127.2.0.3', history, JSON.stringify(summary));
    fleet.register(fleet.agents.filter((one) => one !== dead && one !== forgotten));
    const round = await prepareRound(fleet, { agentsRollout: { failureBudget: 2 } });
    const end = await runOnFleet(fleet, round.command);
    expect(end.status, end.output).toBe(0);
    const results = new Map((await round.results()).map((one) => [one.agent, `${one.result} ${one.seen}`]));
    expect(fleet.agents.map((one) => results.get(one))).toEqual([
      'done ',
      'done ',
      'done ',
      expect.stringMatching(/^failed nothing was changed.*Docker daemon/),
      expect.stringMatching(/^failed .*status 7: no space left/),
      expect.stringMatching(/^unknown .*refuses the connection/),
      'done ',
      'done ',
    ]);
    expect([good, drops, reboots].map(fleet.logins)).toEqual([1, 2, 2]);
    expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 1, 1, 0, 0, 0, 1, 1]);
    expect(
      fleet.agents.filter((one) => existsSync(fleet.pathOn(one, 'succession/succession-agent-upgrade'))),
    ).toEqual([]);

    // Much later only the journal knows the dead agent.
    fleet.put('127.2.0.3', history);
    expect(await agents('--check')).toMatchObject({ status: 5, left: [docker, fails, dead] });
    fleet.heal();
    expect(await agents()).toMatchObject({ status: 2, output: expect.stringContaining('--yes') as string });
    const later = await agents('--yes');
    expect(later, later.output).toMatchObject({ status: 0, left: [] });
    expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 1, 1, 1, 1, 1, 1, 1]);
    // An agent that is finished can leave the cluster.
    fleet.register(fleet.agents.filter((one) => one !== dead));
    fleet.harm(dead, 'dead');
    expect(await agents('--check')).toMatchObject({ status: 0, left: [] });
  });

  test('`agents --yes` ends no task and starts no stopped agent; the printed command ends the task', async () => {
    fleet = await startFleet(3);
    const [batch = '', stopped = ''] = fleet.agents;
    fleet.put(batch, 'batch-task');
    fleet.put(stopped, 'stopped');
    fleet.release();
    fleet.clusterFile();
    const first = await agents('--yes');
    expect(first, first.output).toMatchObject({ status: 4, left: [batch, stopped] });
    expect(first.output).toContain(`${batch}: job.1 of batch`);
    expect(fleet.agents.map(fleet.upgrades)).toEqual([0, 0, 1]);
    const printed =
      /to end them later: \S+ --home home agents (.*)/.exec(first.output)?.[1]?.split(' ') ?? [];
    const second = await agents(...printed);
    expect(second, second.output).toMatchObject({ status: 4, left: [stopped] });
    expect(second.output).toContain('1 task ended, as allowed: job.1 of batch');
    expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 0, 1]);
  });

  test('a killed `agents` keeps its failures and its budget; a second process is refused', async () => {
    fleet = await startFleet(5);
    const [, first = '', atWork = '', second = '', last = ''] = fleet.agents;
    fleet.harm(first, 'upgrade-fails');
    fleet.release(waiting);
    fleet.clusterFile({ agentsRollout: { concurrency: 1, failureBudget: 1 } });
    await killAt(atWork, async () => expect(await agents('--yes')).toMatchObject({ status: 6 }));
    fleet.heal();
    fleet.harm(second, 'upgrade-fails');
    const continued = await agents('--yes');
    expect(continued, continued.output).toMatchObject({ status: 4, left: [first, second, last] });
    expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 0, 1, 0, 0]);
    // The operator has seen the failures, so they get another try.
    fleet.heal();
    expect(await agents('--yes')).toMatchObject({ status: 0, left: [] });
    expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 1, 1, 1, 1]);
  });

  test('a canary that loses its tasks after a kill of `agents` stops the round', async () => {
    fleet = await startFleet(2);
    const [canary = ''] = fleet.agents;
    fleet.release(waiting);
    fleet.clusterFile();
    await killAt(canary, () => fleet.put(canary, 'lost-tasks'));
    const continued = await agents('--yes');
    expect(continued, continued.output).toMatchObject({ status: 4, left: fleet.agents });
    expect(continued.output).toContain('lost 10 of 10 tasks');
    expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 0]);
  });

  test('a killed `agents` keeps an agent of its rack that Mesos forgets', async () => {
    fleet = await startFleet(1);
    const [agent = ''] = fleet.agents;
    fleet.release(waiting);
    fleet.clusterFile({ agents: { only: ['rack:r0'] } });
    await killAt(agent, () => fleet.register([]));
    fleet.harm(agent, 'dead');
    expect(await agents('--check')).toMatchObject({ status: 5, left: [agent] });
    chmodSync(join(fleet.folder, 'home/agents'), 0o777);
    expect(await agents('--check')).toMatchObject({ status: 2 });
  });

  test('`agents` remembers a dead agent until a run finishes it, and refuses a damaged journal', async () => {
    fleet = await startFleet(1);
    fleet.release();
    fleet.clusterFile();
    for (const agent of fleet.agents) fleet.harm(agent, 'dead');
    expect(await agents('--yes')).toMatchObject({ status: 5, left: fleet.agents });
    fleet.register([]);
    expect(await agents('--check')).toMatchObject({ status: 5, left: fleet.agents });
    fleet.heal();
    fleet.register(fleet.agents);
    expect(await runOnFleet(fleet, (await prepareRound(fleet, {})).command)).toMatchObject({ status: 0 });
    fleet.register([]);
    for (const agent of fleet.agents) fleet.harm(agent, 'dead');
    expect(await agents('--check')).toMatchObject({ status: 0, left: [] });
    writeFileSync(join(fleet.folder, 'home/agents/fleet/journal.jsonl'), 'no record\n');
    const refused = await agents('--yes');
    expect(refused.status).toBe(2);
    expect(refused.output).toContain('journal.jsonl, line 1');
  });

  test('a failed upgrade after a lost connection is not repeated; an agent of another cluster is refused', async () => {
    fleet = await startFleet(3);
    const [good = '', drops = '', foreign = ''] = fleet.agents;
    fleet.harm(drops, 'drops');
    fleet.put(drops, 'fails-late');
    for (const host of ['127.2.0.1', good]) fleet.put(host, 'dcos/cluster-id', 'ours\n');
    fleet.put(foreign, 'dcos/cluster-id', 'theirs\n');
    // The failure comes after the activation, so only the status of the unit shows it.
    fleet.release(`[ ! -e fails-late ] || trap 'exit 7' EXIT`);
    fleet.clusterFile({ agentsRollout: { failureBudget: 2 } });
    const end = await agents('--yes');
    expect(end, end.output).toMatchObject({ status: 4, left: [drops, foreign] });
    expect(end.output).toMatch(/ended with status 7/);
    expect(end.output).toMatch(/belongs to the cluster theirs/);
    expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 1, 0]);
  });

  test('a second script prints the state before the upgrade, and runs the node checks', async () => {
    fleet = await startFleet(1);
    const [agent = ''] = fleet.agents;
    fleet.release();
    fleet.clusterFile();
    await agents('--export', 'agents');
    const script = readFileSync(join(fleet.folder, 'agents/update-agent.sh'), 'utf8');
    const run = async (before: string) =>
      (await runOnFleet(fleet, ['ssh', '-F', fleet.sshConfig, agent, `before=${before}\n${script}`])).output;
    expect(await run('task,old')).toMatch(/^before=task,old$[^]*^did=upgrade$/m);
    expect(await run('task,new')).toMatch(/^checkStatus=0$[^]*^before=task,old$[^]*^did=nothing$/m);
    fleet.put(agent, 'mesosphere/bin/3dt', '#!/bin/sh\necho "[dcos-spartan.service]: broken"; exit 1\n');
    expect(await agents('--check')).toMatchObject({ status: 5, left: [agent] });
  });

  test('an entry from before the restart satisfies neither the exported script nor `--check`', async () => {
    fleet = await startFleet(1);
    const [agent = ''] = fleet.agents;
    fleet.put(agent, 'cut-off');
    fleet.release();
    fleet.clusterFile();
    await agents('--export', 'agents');
    const exported = readFileSync(join(fleet.folder, 'agents/update-agent.sh'), 'utf8');
    const script = exported.replace(/^register_s=.*$/m, 'register_s=1');
    const run = () => runOnFleet(fleet, ['ssh', '-F', fleet.sshConfig, agent, script]);
    const refused = { status: 20, output: expect.stringContaining('failed=unregistered') as string };
    expect([await run(), await run()]).toMatchObject([refused, refused]);
    expect(await agents('--check')).toMatchObject({ status: 5, left: [agent] });
    rmSync(fleet.pathOn(agent, 'cut-off'));
    expect([(await run()).status, (await agents('--check')).status, fleet.upgrades(agent)]).toEqual([
      0, 0, 1,
    ]);
  });

  test('`agents` changes nothing while the masters differ', async () => {
    fleet = await startFleet(1);
    fleet.release();
    fleet.clusterFile({ masters: ['127.2.0.1', '127.2.0.2', '127.2.0.4'] });
    const link = fleet.pathOn('127.2.0.3', 'mesosphere/active/dcos-config');
    await runOnFleet(fleet, ['ln', '-sfn', '../packages', link]);
    expect(await agents('--yes')).toMatchObject({
      status: 5,
      output: expect.stringContaining('127.2.0.3: runs') as string,
    });
    expect(fleet.agents.map(fleet.logins)).toEqual([0]);
  });

  test('`agents` finds the masters of an unfinished run, which the cluster file does not have yet', async () => {
    fleet = await startFleet(1);
    // The run shares two masters with the file, so it is of this cluster. Only the run names the leader, 127.2.0.2.
    const keys = { masters: ['127.2.0.1', '127.2.0.4', '127.2.0.5'] };
    for (const master of keys.masters) fleet.harm(master, 'refuses');
    fleet.release();
    fleet.clusterFile(keys);
    expect(await agents('--yes')).toMatchObject({ status: 5, left: undefined });
    await prepareRound(fleet, keys);
    const end = await agents('--yes');
    expect(end, end.output).toMatchObject({ status: 0, left: [] });
  });

  test.each(cases(['ansible-playbook'], ['clush']))(
    '%s runs the export as the how-to says',
    async (engine) => {
      fleet = await startFleet(4);
      const page = readFileSync(new URL('../../../docs/how-to/update-agents.md', import.meta.url), 'utf8');
      writeFileSync(join(fleet.folder, 'agents.yml'), /^```yaml\n(- hosts[^]*?)^```/m.exec(page)?.[1] ?? '');
      const line = new RegExp(`^${engine} .*`, 'm').exec(page)?.[0] ?? 'false';
      // The hosts have only root, and the operator's ssh_config is elsewhere.
      const ssh = engine === 'clush' ? `-o '-F ${fleet.sshConfig}'` : '-e ansible_become=false';
      const command = ['sh', '-c', line.replace(engine, `${engine} ${ssh}`).replace('sudo ', '')];
      const env = { ANSIBLE_SSH_ARGS: `-F ${fleet.sshConfig}`, ANSIBLE_HOME: join(fleet.folder, 'ansible') };
      fleet.release();
      fleet.clusterFile();
      expect(await agents('--export', 'agents')).toMatchObject({ status: 0 });
      expect(fleet.agents.map(fleet.logins)).toEqual([0, 0, 0, 0]);
      const broken = fleet.agents.slice(3);
      for (const agent of broken) fleet.harm(agent, 'upgrade-fails');
      const first = await runOnFleet(fleet, command, { env });
      expect(first.status, first.output).not.toBe(0);
      expect(await agents('--check'), first.output).toMatchObject({ status: 5, left: broken });
      fleet.heal();
      const second = await runOnFleet(fleet, command, { env });
      expect(second.status, second.output).toBe(0);
      expect(await agents('--check')).toMatchObject({ status: 0, left: [] });
      expect(fleet.agents.map(fleet.upgrades)).toEqual([1, 1, 1, 1]);
    },
  );

  test('with hosts that refuse, hang and drop, `resume` touches only what is left', async () => {
    fleet = await startFleet(100);
    expect(await roundWithFaults(fleet)).toContainEqual(
      expect.stringContaining('94 done, 1 failed, 5 unknown'),
    );
  });
});
