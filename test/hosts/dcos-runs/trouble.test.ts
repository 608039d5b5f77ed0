// Faults before and during a run on DC/OS. Each has a cause and a remedy, or the run survives it. No write is lost.
// @module-tag sweep

import { copyFileSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import type { CommandEnd, RunningCommand } from '../../support/commands/command.js';
import { bootstrap, type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import {
  dieHard,
  dockerRuns,
  dropConnections,
  editGenconf,
  freshHost,
  learnHostKey,
  withPassword,
} from '../../support/dcos-lab/dcos-trouble.js';
import { figures } from '../../support/dcos-lab/lab-figures.js';

const lacking = whyNoHosts();
const [one, two, three] = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const [four, five] = ['172.31.31.150', '172.31.31.160'] as const;
const agent = '172.31.20.11';
/** Source address of the operator's commands: see tools/dcos-lab/network/lab-network.ts. */
const operator = '172.31.255.254';
const upgrading = / 1\.\d+ update (\S+):/;

async function expectWhole(lab: DcosLab, name: string, end: CommandEnd): Promise<void> {
  expect(end.status, end.err).toBe(0);
  const shown = await lab.cli('show', '--output', 'json');
  const report = reportSchema.parse(JSON.parse(shown.out));
  expect(report.verifiedWrites?.lost).toBe(0);
  figures(name, report);
}

const upgradeOf = (running: RunningCommand, other: string | null): Promise<string> =>
  running.tells(other === null ? upgrading : new RegExp(` 1\\.\\d+ update ((?!${other})\\S+):`));

function expectStop(end: CommandEnd, status: 4 | 5, ...said: readonly RegExp[]): void {
  process.stdout.write(`${end.err.slice(Math.max(0, end.err.indexOf('Stopped (')))}\n`);
  expect(end.status, end.err).toBe(status);
  for (const pattern of said) expect(end.err).toMatch(pattern);
  if (status === 4) expect(end.err).toContain('succession resume');
}

describe.skipIf(lacking !== null)('trouble on three masters of DC/OS 1.9.10', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      profile: 'coreos',
      masters: [two, three, one],
      spares: [four, five],
      privateAgents: [agent],
      security: 'permissive',
    });
  });
  afterAll(() => lab.end());

  const resume = (): RunningCommand => lab.begin('resume');

  /** The present third master, a new machine for it, and an unused address. */
  async function thirdMaster(): Promise<{
    readonly present: string;
    readonly next: string;
    readonly unusedAddress: string;
  }> {
    const text = readFileSync(lab.clusterFile, 'utf8');
    const candidates = [three, four, five];
    const present = candidates.find((address) => text.includes(`- ${address}\n`)) ?? three;
    const [next = four, unusedAddress = five] = candidates.filter((address) => address !== present);
    await freshHost(lab, next);
    return { present, next, unusedAddress };
  }

  /** An upgrade script with another list, as an earlier change would leave it. It stays served. */
  async function generate(present: string, other: string): Promise<string> {
    const correct = await editGenconf(lab, 'config.yaml', `s/${present}/${other}/`);
    await lab.on(
      bootstrap,
      'cd /root/dcos && bash dcos_generate_config.ee.sh --generate-node-upgrade-script 1.9.10',
    );
    await correct();
    return newestUpgrade();
  }

  async function newestUpgrade(): Promise<string> {
    const folder = '/root/dcos/genconf/serve/upgrade';
    const id = (await lab.on(bootstrap, `ls -t ${folder} | head -n 1`)).trim();
    return `http://${bootstrap}/upgrade/${id}/dcos_node_upgrade.sh`;
  }

  async function runUpgrade(host: string, url: string): Promise<void> {
    await lab.on(host, `curl -fsSo up.sh ${url} && bash up.sh`);
  }

  describe(`${four} replaces ${three}`, () => {
    let plan: string;
    beforeAll(async () => {
      plan = await lab.plan('--replace', `${three}=${four}`);
    });
    const apply = (...options: readonly string[]): Promise<CommandEnd> =>
      lab.cli('apply', plan, '--yes', '--ignore', 'audit', ...options);

    test('ip-detect, the web server and a disk: all faults are reported at once', async () => {
      await dockerRuns(lab, four);
      await lab.order('fill-disk', four);
      const mend = await editGenconf(lab, 'ip-detect', '2i echo 172.17.0.1; exit');
      await lab.on(bootstrap, 'systemctl stop nginx');
      const end = await apply();
      await lab.on(bootstrap, 'systemctl start nginx');
      await mend();
      expectStop(
        end,
        5,
        new RegExp(`${four}: .* 0 MiB`),
        new RegExp(`${four}: genconf/ip-detect .*'172.17.0.1'`),
        new RegExp(`${four}: .*dcos_install.sh .*refused`),
      );
    });

    test('a machine that shows another host key', async () => {
      await lab.order('wipe', four, '--new-host-key');
      await lab.order('start', four);
      expectStop(await apply(), 5, new RegExp(`${four} .*known_hosts`));
      await learnHostKey(lab, four);
      await dockerRuns(lab, four);
    });

    test('a wrong password for sudo', async () => {
      const wrong = withPassword(lab, 'wrong', 'battery staple');
      expectStop(await apply('--cluster', wrong), 5, /refused the password.*sudoPasswordFile/);
      const status = await lab.cli('status', '--cluster', wrong);
      expect(status.out).toContain('refused the password');
    });

    test('a config.yaml with the typo of the runbook, its wrong address, or another security mode', async () => {
      const right = withPassword(lab, 'right', 'correct horse');
      const correct = await editGenconf(lab, 'config.yaml', 's/^master_list:/master list:/');
      // All further connections use it.
      copyFileSync(right, lab.clusterFile);
      const end = await apply();
      await correct();
      expectStop(end, 5, /config\.yaml:\d+: .*'master list'/, /'master_list:?'/);
      const again = await editGenconf(lab, 'config.yaml', `s/${one}/172.31.27.18/`);
      const stopped = await apply();
      await again();
      expectStop(stopped, 5, new RegExp(`172\\.31\\.27\\.18 [^\\n]*${one}`));
      const back = await editGenconf(lab, 'config.yaml', 's/^security: permissive/security: strict/');
      const refused = await apply();
      await back();
      expectStop(refused, 5, new RegExp(`${one}: security`));
    });

    test('every connection dies in the middle of an upgrade', async () => {
      const running = lab.begin('apply', plan, '--yes', '--ignore', 'audit');
      await upgradeOf(running, null);
      expect(dropConnections(lab)).toBeGreaterThan(1);
      const end = await running.end;
      await expectWhole(lab, 'connections dropped', end);
    });
  });

  test('killed in an install and in a round of agents; the operator cut off; a master rebooted', async () => {
    const { present, next } = await thirdMaster();
    const plan = await lab.plan('--replace', `${present}=${next}`);
    const first = lab.begin('apply', plan, '--yes', '--ignore', 'audit');
    await first.tells(/ 1\.\d+ install (\S+):/);
    await dieHard(first);
    let running = resume();
    const cut = await upgradeOf(running, null);
    await lab.order('partition', cut, '--from', operator);
    await new Promise((wake) => setTimeout(wake, 20_000));
    await lab.order('heal', cut);
    const rebooted = await Promise.race([upgradeOf(running, cut), running.end]);
    if (typeof rebooted !== 'string') {
      expectStop(rebooted, 4, new RegExp(cut));
      running = resume();
    }
    const second = typeof rebooted === 'string' ? rebooted : await upgradeOf(running, cut);
    await lab.order('reboot', second);
    const round = await Promise.race([running.tells(/(to the agent)/), running.end]);
    if (typeof round !== 'string') {
      expectStop(round, 4, new RegExp(second));
      running = resume();
      await running.says('to the agent');
    }
    await dieHard(running);
    await expectWhole(lab, 'killed, cut off, rebooted', await resume().end);
  });

  test('no web server during the install; a kill during an update; an old upgrade script by hand; a master dies', async () => {
    const { present, next, unusedAddress } = await thirdMaster();
    const old = await generate(present, unusedAddress);
    const plan = await lab.plan('--replace', `${present}=${next}`);
    const first = lab.begin('apply', plan, '--yes', '--ignore', 'audit');
    await first.says(' 1.1 stop');
    await lab.on(bootstrap, 'systemctl stop nginx');
    expectStop(await first.end, 4, new RegExp(`\\(action-failed\\).*install ${next}`), /nginx/);
    await lab.on(bootstrap, 'systemctl start nginx');

    const second = resume();
    const survivor = await upgradeOf(second, null);
    await dieHard(second);
    const third = resume();
    await upgradeOf(third, survivor);
    await runUpgrade(survivor, old);
    expectStop(await third.end, 4, new RegExp(`\\(unexpected-configuration\\).*${survivor}`));
    await runUpgrade(survivor, await newestUpgrade());
    const settled = `grep -qF ${next} /var/lib/dcos/exhibitor/conf/zoo.cfg`;
    await lab.on(survivor, `for i in $(seq 240); do ${settled} && exit 0; sleep 0.5; done; exit 1`);

    const fourth = resume();
    await fourth.says('resumed by');
    await lab.order('kill', survivor);
    expectStop(await fourth.end, 4, new RegExp(`Stopped [^\\n]*${survivor}`));
    await lab.order('start', survivor);
    await expectWhole(lab, 'old upgrade, killed, dead master', await resume().end);
  });
});
