// Two ensembles on SSH hosts have one name and one state folder. No command for staging may touch production.
// @module-tag sweep

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bareHosts, innerProcess } from '../../support/dcos-lab/hosts-lab.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';

const lacking = whyNoHosts();
const staging = ['10.77.0.21', '10.77.0.22', '10.77.0.23'] as const;
const production = ['10.77.0.31', '10.77.0.32', '10.77.0.33'] as const;
const combination = { manager: 'systemd', version: '3.8', security: 'plain' } as const;

describe.skipIf(lacking !== null)(`on real hosts${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  test('no command for one cluster logs in to a host of the other, or changes its run', async () => {
    const jars = await jarsOf('3.8');
    const lab = await bareHosts('same-name', [...staging, ...production], [jars]);
    onTestFinished(() => lab.end());
    const sshConfig = join(lab.folder, 'ssh_config');
    const init = async (hosts: readonly string[], name: string) => {
      await startEnsemble(lab, hosts, combination, jars, secure('plain', lab.home, hosts));
      const file = join(lab.home, `${name}.yaml`);
      const end = await lab.cli('init', hosts[0] ?? '', '--ssh-config', sshConfig, '--output-file', file);
      expect(end.status, end.err).toBe(0);
      const text = readFileSync(file, 'utf8');
      // As an earlier release has named both.
      writeFileSync(file, text.replace(/^name: .*/m, 'name: zookeeper'));
      return { file, named: /^name: .*/m.exec(text)?.[0] };
    };
    const [ours, other] = await Promise.all([init(staging, 'staging'), init(production, 'production')]);
    expect.soft(ours.named).not.toBe(other.named);

    const restart = lab.begin('apply', '--cluster', other.file, '--restart', '--yes');
    const runs = join(lab.home, 'runs');
    const journalOf = (name: string): string => readFileSync(join(runs, name, 'journal.jsonl'), 'utf8');
    const run = await vi.waitFor(
      () => {
        const [name = ''] = readdirSync(runs);
        expect(journalOf(name)).toContain('"step-acted"');
        return name;
      },
      { timeout: 180_000, interval: 100 },
    );
    process.kill(innerProcess(restart), 'SIGTERM');
    await restart.end;
    const journal = journalOf(run);

    // sshd runs this file at each session.
    const onProduction = (command: string) => Promise.all(production.map((host) => lab.on(host, command)));
    await onProduction(
      `: >/tmp/logins; chmod 666 /tmp/logins; echo 'echo login >>/tmp/logins' >/etc/ssh/sshrc`,
    );
    // The test reads the file in a session of its own.
    const ownLogins = production.map(() => 'login\n');
    const forStaging = async (status: number, ...words: readonly string[]) => {
      const end = await lab.cli(...words, '--cluster', ours.file);
      const what = `${words.join(' ')}\n${end.out}${end.err}`;
      expect.soft(end.status, what).toBe(status);
      expect.soft(await onProduction('cat /tmp/logins; : >/tmp/logins'), what).toEqual(ownLogins);
      expect.soft(journalOf(run) === journal, what).toBe(true);
      return end;
    };
    await forStaging(0, 'status');
    await forStaging(0, 'plan', '--restart');
    await forStaging(2, 'runs', '--abandon', run);
    await Promise.all(staging.slice(0, 2).map((host) => lab.on(host, 'systemctl stop zookeeper')));
    await forStaging(5, 'status');
    await forStaging(0, 'recover', '--dry-run');
    const report = finishedReport(await forStaging(0, 'recover', '--confirm', 'zookeeper', '-o', 'json'));
    expect(report.recovery?.survivors).toEqual(staging);
    await forStaging(0, 'apply', '--restart', '--yes');

    // The run of production is still its own: under another name too.
    writeFileSync(
      other.file,
      readFileSync(other.file, 'utf8').replace('name: zookeeper', 'name: production'),
    );
    expect((await lab.cli('status', '--cluster', other.file)).out).toContain(`succession resume ${run}`);
    expect(await onProduction('cat /tmp/logins')).not.toContain('login\n');
    const resumed = await lab.cli('resume', run);
    expect(resumed.status, resumed.err).toBe(0);
  }, 900_000);
});
