// The operator has edited config.yaml as the runbook says, and only then turns to Succession.
// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bootstrap, type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { innerProcess } from '../../support/dcos-lab/hosts-lab.js';

const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const [, , old] = masters;
const fresh = '172.31.31.150';
const change = ['--replace', `${old}=${fresh}`];
const config = '/root/dcos/genconf/config.yaml';

describe.skipIf(whyNoHosts() !== null)('config.yaml has the new master already', () => {
  let lab: DcosLab;
  let edited: string;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      profile: 'coreos',
      masters,
      spares: [fresh],
      privateAgents: ['172.31.20.11'],
    });
    // The new master is not in the line of the old one, so a rollback can't restore the former bytes.
    await lab.on(
      bootstrap,
      `sed -i -e '/${old}/d' -e '/${masters[0]}/{h;s/${masters[0]}/${fresh}/;G}' ${config}`,
    );
    edited = await lab.on(bootstrap, `cat ${config}`);
    expect(parse(edited)).toMatchObject({ master_list: [fresh, masters[0], masters[1]] });
  });
  afterAll(() => lab.end());

  test('init writes the running masters, and names the change', async () => {
    const file = join(lab.home, 'first.yaml');
    const access = ['--ssh-config', join(lab.folder, 'ssh_config'), '--ssh-user', 'root'];
    const init = await lab.cli(
      'init',
      '--bootstrap',
      bootstrap,
      '--directory',
      '/root/dcos',
      '--output-file',
      file,
      ...access,
    );
    expect(init.err).toContain(change.join(' '));
    expect(await lab.cli('status', '--cluster', file)).toMatchObject({ status: 0 });
    writeFileSync(file, readFileSync(file, 'utf8').replace(old, fresh));
    expect((await lab.cli('plan', ...change, '--cluster', file)).err).toContain('edited config.yaml');
  });

  test('the plan accepts the file, counts the agents, and names the backup of the run', async () => {
    const copy = join(lab.home, 'config.yaml');
    writeFileSync(copy, edited);
    expect((await lab.cli('plan', '--configuration', copy)).err).toContain(change.join(' '));
    const plan = await lab.cli('plan', ...change, '--configuration', copy);
    expect(plan.status, plan.err).toBe(0);
    expect(plan.out).toContain('Agents: one restarts.');
    const details = await lab.cli('plan', ...change, '--configuration', copy, '--details');
    expect(details.out.replaceAll(/\s+/g, ' ')).toContain(
      `backup copy ${config}, and ZooKeeper's data on 3 masters`,
    );
    // Without --yes and a terminal, apply ends at its question.
    expect((await lab.cli('apply', ...change)).err).toContain('Agents: one restarts.');
  });

  test('backup accepts the file', async () => {
    const backup = await lab.cli('backup', join(lab.home, 'saved.tar.gz'), '--cluster', lab.clusterFile);
    expect(backup.status, backup.err).toBe(0);
  });

  test('a rollback leaves the running masters in the file, and the edit in a copy', async () => {
    const command = lab.begin('apply', ...change, '--yes', '--ignore', 'audit');
    await command.tells(/(1\.\d update) /);
    process.kill(innerProcess(command), 'SIGINT');
    await command.end;
    const end = await lab.cli('rollback');
    expect(end.status, end.err).toBe(0);
    expect(await lab.on(bootstrap, `cat ${config}`)).toBe(edited.replace(fresh, old));
    expect(await lab.on(bootstrap, `cat ${config}.succession-*-backup`)).toBe(edited);
  });

  test('apply finishes, and leaves the edited file as it is', async () => {
    await lab.order('wipe', fresh);
    await lab.order('start', fresh);
    await lab.on(bootstrap, `sed -i 's/${old}/${fresh}/' ${config}`);
    await lab.change(...change);
    expect(await lab.on(bootstrap, `cat ${config}`)).toBe(edited);
  });
});
