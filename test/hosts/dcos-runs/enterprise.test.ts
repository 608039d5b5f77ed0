// @module-tag long

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { planSchema } from '../../../src/planner/plan.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import {
  authorityKeyPath,
  exhibitorArtifacts,
  presharedKeyPath,
} from '../../../src/platforms/dcos/enterprise-places.js';
import { sweep } from '../../support/all-cases.js';
import { bootstrap, type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { figures } from '../../support/dcos-lab/lab-figures.js';

const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'];
const [old, newMember] = ['172.31.31.133', '172.31.31.150'];
const [first, second] = ['172.31.27.182', '172.31.27.57'];
const agent = '172.31.20.11';
const agreed = ['--yes', '--confirm', 'test', '--ignore', 'audit', '--output', 'json'];
const caFolder = '/root/dcos/genconf/ca';
const lacking = whyNoHosts();

describe.skipIf(lacking !== null)('a closed cluster of 2.1.2', () => {
  let lab: DcosLab;
  let plan: string;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '2.1.2',
      profile: 'centos7',
      masters,
      spares: [newMember],
      privateAgents: [agent],
      security: 'strict',
      customCa: true,
      exhibitorTls: true,
      // A token that expires during the run.
      timing: { cockroachFillMs: 5000, tokenMs: 60_000 },
    });
    plan = await lab.plan('--replace', `${old}=${newMember}`);
  });
  afterAll(() => lab?.end());

  async function expectExhibitorKeys(master: string): Promise<void> {
    expect(await lab.on(master, `stat -c '%a %U' ${presharedKeyPath}; sha256sum <${presharedKeyPath}`)).toBe(
      `600 root\n${await lab.on(bootstrap, `sha256sum <${caFolder}/psk`)}`,
    );
    const verify = `cd ${exhibitorArtifacts} && openssl verify -CAfile root-cert.pem client-cert.pem`;
    expect(await lab.on(master, verify)).toContain('OK');
  }

  test('has a plan that names what is inferred about it', () => {
    const { findings } = planSchema.parse(JSON.parse(readFileSync(plan, 'utf8')));
    const subjects = findings.filter(({ rule }) => rule === 'enterprise-inferred').map((one) => one.subject);
    expect(subjects).toContain('dcos-etcd');
  });

  test('refuses access without a token or a certificate', async () => {
    const codes: string[] = [];
    for (const place of [
      `https://${first}:5050/metrics/snapshot`,
      `http://${first}:5050/metrics/snapshot`,
      `https://${agent}:5051/state`,
      `https://${first}:8181/exhibitor/v1/cluster/status`,
      `https://${first}/service/marathon/v2/apps`,
    ])
      codes.push(await lab.on(bootstrap, `curl -ks -m 10 -o /dev/null -w '%{http_code}' ${place} || true`));
    expect(codes).toEqual(['401', '000', '401', '000', '401']);
  });

  test('is observed with a login, and reports a missing one', async () => {
    const seen = await lab.cli('status');
    expect(seen.out).toMatch(/serving +elected, recovered/);
    expect(seen.out).toContain('Registered agents: 1 of 1.');
    const password = join(lab.folder, 'superuser-password');
    const right = readFileSync(password, 'utf8');
    writeFileSync(password, 'wrong\n');
    const refused = await lab.cli('status');
    expect(refused.out).toMatch(/login of bootstrapuser: .*401/);
    const stopped = await lab.cli('apply', plan, ...agreed);
    expect(stopped.status).toBe(5);
    expect(stopped.out + stopped.err).toContain('login of bootstrapuser');
    writeFileSync(password, right);
  });

  test('is searched for addresses in Marathon, with the login', async () => {
    const found = await lab.cli('audit', '--for', old);
    expect(found.out).toContain('Marathon app /data/kafka');
    expect(found.out).not.toContain('The search failed');
  });

  test('is not changed without the key or a bootstrap CA', async () => {
    for (const master of masters) await lab.on(master, `mv ${authorityKeyPath} ${authorityKeyPath}.away`);
    await lab.on(bootstrap, `kill "$(cat ${caFolder}/pid)"`);
    const stopped = await lab.cli('apply', plan, ...agreed);
    expect(stopped.status).toBe(5);
    expect(stopped.out + stopped.err).toContain('customCaKeyFile');
    expect(stopped.out + stopped.err).toContain(`https://${bootstrap}:443`);
    for (const master of masters) await lab.on(master, `mv ${authorityKeyPath}.away ${authorityKeyPath}`);
    const startCa = 'cd /root/dcos && bash dcos_generate_config.ee.sh --version';
    expect(stopped.out + stopped.err).toContain(startCa);
    await lab.on(bootstrap, startCa);
  });

  test('gets its new master, with key and certificates', async () => {
    const end = await lab.cli('apply', plan, ...agreed);
    expect(end.status, end.err).toBe(0);
    const report = reportSchema.parse(JSON.parse(end.out));
    expect(report.verifiedWrites?.lost).toBe(0);
    figures('replace the last of 3, 2.1.2, strict, own CA, Exhibitor over TLS', report);

    const key = await lab.on(
      newMember,
      `stat -c '%a %U' ${authorityKeyPath}; sha256sum <${authorityKeyPath}`,
    );
    expect(key).toMatch(/^600 root\n/);
    expect(key.split('\n')[1]).toBe((await lab.on(second, `sha256sum <${authorityKeyPath}`)).trim());
    const authority = report.tasks.find((task) => task.kind === 'authority')?.evidence.join('\n');
    expect(authority).toContain(`belongs to /root/dcos/genconf/dcos-ca-certificate.crt`);
    await expectExhibitorKeys(newMember);
    // The CA that the run's generator started still runs.
    const caGroup = await lab.on(bootstrap, `cat "/proc/$(cat ${caFolder}/pid)/cgroup"`);
    expect(caGroup).toMatch(/bootstrap-ca-.*\.scope/);
    const verified = `openssl verify -CAfile /run/dcos/pki/CA/ca-bundle.crt /run/dcos/pki/tls/certs/mesos-master.crt`;
    expect(await lab.on(newMember, verified)).toContain('OK');
    expect(await lab.on(bootstrap, 'cat /root/dcos/genconf/dcos-ca-certificate.crt')).toBe(
      await lab.on(newMember, 'cat /run/dcos/pki/CA/ca-bundle.crt'),
    );
    expect((await lab.cli('status')).out).toMatch(/172\.31\.31\.150 .* serving +(?:elected, )?recovered/);

    // The run's files must contain neither the key nor a token.
    const secret = (await lab.on(second, `sed -n 2p ${authorityKeyPath}`)).trim();
    expect(secret.length).toBeGreaterThan(20);
    // A token starts with the base64 of `{"`.
    const presharedKey = (await lab.on(bootstrap, `cat ${caFolder}/psk`)).trim();
    const patterns = [secret, presharedKey, 'deleteme', 'token=eyJ'].join('\n');
    const found = spawnSync('grep', ['-rlF', '-f', '-', join(lab.home, 'runs')], {
      input: patterns,
      encoding: 'utf8',
    });
    expect([found.status, found.stdout]).toEqual([1, '']);
    for (const pattern of patterns.split('\n')) expect(end.out + end.err).not.toContain(pattern);
  });

  test('gives a master that lost its disk the preshared key and a certificate again', sweep, async () => {
    await lab.order('wipe', newMember);
    await lab.order('start', newMember);
    const rebuild = await lab.plan('--gone', newMember, '--rebuild', newMember);
    // The preflight refuses until the ZooKeeper session of the lost Mesos master has expired.
    const untilMs = performance.now() + 120_000;
    let end = await lab.cli('apply', rebuild, ...agreed);
    while (/Stopped \(preflight\)[^]*Mesos/.test(end.err) && performance.now() < untilMs)
      end = await lab.cli('apply', rebuild, ...agreed);
    expect(end.status, end.err).toBe(0);
    expect(reportSchema.parse(JSON.parse(end.out)).verifiedWrites?.lost).toBe(0);
    await expectExhibitorKeys(newMember);
  });
});
