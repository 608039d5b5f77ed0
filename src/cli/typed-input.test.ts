// Commands and library calls with hosts as people type them. No test here reaches a host.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { type Plan, plan, rehearse } from '../index.js';
import { foundClusterFile } from '../operations/cluster/cluster-file.js';
import { operationContext } from '../operations/operate.js';
import { readPlanFile } from '../operations/planning/plan-file.js';
import { lostHostsOf, sourceOf } from '../operations/recovery/recovery-fields.js';
import { loadClusterFile } from '../platforms/read-cluster.js';
import { namedHosts } from './init/named-hosts.js';
import { main } from './main.js';
import { processTerminal } from './terminal/terminal.js';

const home = mkdtempSync(join(tmpdir(), 'succession-typed-'));
afterAll(() => rmSync(home, { recursive: true }));

const ownTerminal = processTerminal();

async function command(...args: readonly string[]) {
  let [out, err] = ['', ''];
  const terminal = {
    ...ownTerminal,
    out: (text: string) => void (out += text),
    err: (text: string) => void (err += text),
  };
  const status = await main(['--home', home, '--no-color', ...args], terminal);
  return { status, out, err };
}

async function planned(...args: readonly string[]): Promise<Plan> {
  const end = await command('plan', ...args, '-o', 'json');
  expect(end.status, end.err).toBe(0);
  return JSON.parse(end.out) as Plan;
}

function saved(name: string, content: string | Buffer): string {
  writeFileSync(join(home, name), content);
  return join(home, name);
}

const masters = ['--current', '10.0.0.1,10.0.0.2,10.0.0.3'];
const config = 'master_list:\n- 10.0.0.1\n- 10.0.0.2\n- 10.0.0.3\nsuperuser_password_hash: secret\n';
const long = ['--current', 'zk1.a.net,zk2.a.net,zk3.a.net'];

describe('the status of Exhibitor, as the manual runbook shows it', () => {
  const hosts = ['172.31.16.60', '172.31.18.152', '172.31.22.240', '172.31.29.145', '172.31.29.82'] as const;
  const [first, second, dead, , last] = hosts;
  const listed = ['--current', hosts.join()];
  const change = ['--dcos', '1.9.10', '--replace', `${dead}=172.31.22.241`];

  /** `codes`: one for each host. */
  function pasted(codes: string, ...leaders: readonly string[]): string {
    const servers = hosts.map((hostname, index) => {
      const code = Number(codes[index]);
      const description = ['latent', 'down', 'not serving', 'serving'][code];
      return { code, description, hostname, isLeader: leaders.includes(hostname) };
    });
    const prompt = 'core@ip-172-31-31-63 ~ $';
    return `${prompt} curl -fsSL http://localhost:8181/exhibitor/v1/cluster/status |jq .\n${JSON.stringify(servers, null, 2)}\n${prompt}`;
  }

  test.each([
    ['33333', [first], '', `--leader ${first}`],
    ['33133', [last], '', `--leader ${last} --down ${dead}`],
    ['33233', [first], '', `--leader ${first} --down ${dead}`],
    ['30133', [first], '', `--leader ${first} --down ${second},${dead}`],
    ['33133', [first], `--leader ${second}`, `--leader ${second} --down ${dead}`],
    ['31333', [first], `--leader core@${second}`, `--leader ${second}`],
    ['31333', [first], `--down ${dead}`, `--leader ${first} --down ${dead}`],
    ['31133', [first], `--gone ${dead}`, `--leader ${first} --down ${second} --gone ${dead}`],
    ['33333', [dead], `--gone ${dead}`, `--gone ${dead}`],
    ['33133', [first, second], `--leader ${second}`, `--leader ${second} --down ${dead}`],
  ])('the codes %s with the leaders %j and "%s" mean %s', async (codes, leaders, options, meaning) => {
    const typed = [
      'plan',
      '--current',
      pasted(codes, ...leaders),
      ...change,
      ...(options.match(/\S+/g) ?? []),
    ];
    const meant = await command('plan', ...listed, ...change, ...meaning.split(' '), '-o', 'json');
    const { status, out, err } = await command(...typed, '-o', 'json');
    expect({ status, out }).toEqual({ status: meant.status, out: meant.out });
    expect(err).toContain('Exhibitor’s status in --current');
  });

  test.each(['plan', 'plan --by-hand', 'plan -o json', `plan --down ${second}`, 'rehearse --simulate'])(
    'two leaders can be a split brain, so `%s` refuses them',
    async (words) => {
      const current = ['--current', pasted('33333', first, second)];
      const { status, out, err } = await command(...words.split(' '), ...current, ...change);
      expect(status).toBe(2);
      expect(out).not.toMatch(/Safe|"stages"|Stage 1/);
      expect(err.replaceAll(/\s+/g, ' ')).toMatch(
        new RegExp(`${first} and ${second}.*split brain.*--leader.*explain two-leaders`),
      );
    },
  );

  const json = /\[[^]*\]/.exec(pasted('33133', last))?.[0] ?? '';

  test.each([
    ['a comment above it', `# on the first master\n${json}`],
    ['an unknown prompt', `ann@laptop dcos % ssh m1 ./status\n${json}\nann@laptop dcos %`],
    ['the headers of curl -i', `HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n${json}`],
    ['the last words of ssh', `${json}\nConnection to ${first} closed.`],
    ['values as text', json.replaceAll(/: (\d|true|false)/g, ': "$1"')],
    ['no codes', json.replaceAll(/"code": \d,/g, '')],
    ['no descriptions', json.replaceAll(/"description": .*,/g, '')],
  ])('with %s, it names the same leader and the same dead master', async (_, text) => {
    const plain = await planned(...listed, ...change, '--leader', last, '--down', dead);
    expect(await planned('--current', text, ...change)).toEqual(plain);
  });

  test.each([
    ['lacks its beginning', json.slice(json.indexOf('"hostname"'))],
    ['lacks its end', `# status\n${json.slice(0, -20)}`],
    ['comes twice', `${json}\n${json}`],
    ['is followed by a part of the next one', `${json}\n${json.slice(0, -20)}`],
  ])('if it %s, it gets one message, which names the JSON', async (_, text) => {
    const { status, err } = await command('plan', '--current', text, ...change);
    expect(status).toBe(2);
    expect(err.trim().split('\n')).toEqual([expect.stringContaining('This JSON'), expect.anything()]);
  });

  test('a plan for one of two leaders says what it rests on', async () => {
    const current = ['--current', pasted('33333', first, second)];
    const { status, out } = await command('plan', ...current, ...change, '--leader', second);
    expect(status).toBe(0);
    expect(out.replaceAll(/\s+/g, ' ')).toMatch(
      new RegExp(`overrule .* ${first} leads.*explain two-leaders`),
    );
  });

  test('the plan names its source, and the next command has the same facts without the paste', async () => {
    const { out } = await command('plan', '--current', pasted('33133', first), ...change);
    expect(out.replaceAll(/\s+/g, ' ')).toContain(`that ${first} leads, and that ${dead} does not serve`);
    expect(out).toMatch(new RegExp(`rehearse ${listed.join(' ')} .*--down ${dead} --leader ${first}`));
  });

  test('the library plans and rehearses with it, and the checklist stops no dead master', async () => {
    const request = {
      home,
      dcos: '1.9.10',
      current: pasted('33133', first),
      replace: [`${dead}=172.31.22.241`],
    };
    const known = { plan: { leader: first, down: [dead] } };
    const outcome = await plan({ ...request, byHand: 'open' });
    expect(outcome).toMatchObject(known);
    expect(JSON.stringify(outcome)).not.toContain('&& stop_master');
    expect(await rehearse({ ...request, replace: [`${dead}=172.31.9.9`], simulate: true })).toMatchObject(
      known,
    );
  });
});

test.each(['DCOS', 'dc/os', 'k8s'])(
  'a cluster file with the platform %s gets one fault, with all names',
  async (name) => {
    const text = `schema: succession.cluster/1\nplatform: ${name}\nname: prod\nmasters: [10.0.0.1]\n`;
    expect(await loadClusterFile(saved('platform.yaml', text))).toMatchObject({
      faults: [{ message: "'platform' must be one of: dcos, zookeeper, kubernetes." }],
    });
  },
);

test('a refusal says why it offers the wipe, which costs more than new ids', async () => {
  const current = ['--current', '172.31.27.182,172.31.27.57,172.31.31.133'];
  const { out } = await command(
    'plan',
    ...current,
    '--dcos',
    '1.9.10',
    '--add',
    '172.31.30.129,172.31.30.220',
  );
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(/the proof is less exact.* --allow-rebuild $/);
});

describe('pasted members', () => {
  test.each([
    ['--current', '10.0.0.1\n10.0.0.2\n10.0.0.3\n'],
    ['--current', '10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181/mesos'],
    ['--current', '[{"hostname":"10.0.0.3"},{"hostname":"10.0.0.1"},{"hostname":"10.0.0.2"}]'],
    ['--current', config],
    ['--current', 'EXHIBITOR_STATICENSEMBLE=1:10.0.0.1,2:10.0.0.2,3:10.0.0.3'],
    ['--ensemble', 'server.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888\nserver.3=10.0.0.3:2888:3888'],
  ])('%s %j gives the plan of the clean list, also in the library', async (option, text) => {
    const clean = await planned(...masters, '--replace', '10.0.0.2=10.0.0.25');
    const replace = 'core@10.0.0.2 = 10.0.0.25:2181,\n';
    expect(await planned(option, text, '--replace', replace)).toEqual(clean);
    expect(await plan({ home, [option.slice(2)]: text, replace: [replace] })).toMatchObject({ plan: clean });
  });

  test.each([
    ['--configuration', saved('config.yaml', config)],
    ['--current', config],
  ])('the next command after %s has the members of a config.yaml, and no more of it', async (...members) => {
    const { status, out } = await command('plan', ...members, '--replace', '10.0.0.2=10.0.0.25');
    expect(status).toBe(0);
    expect(out).toContain(masters.join(' '));
    expect(out).not.toContain('secret');
  });

  test.each([' ', '# none'])('--restart %j does not restart all members', async (text) => {
    expect(await command('plan', ...long, '--restart', text)).toMatchObject({ status: 2, out: '' });
  });
});

describe('short names', () => {
  test.each([
    '--replace zk2=zk4.a.net --gone zk2 --leader zk1',
    '--target zk1,zk4.a.net,zk3',
    '--target 1:zk1,2:zk4.a.net,3:zk3',
    '--rebuild zk2 --down zk2',
    '--remove zk2',
    '--demote zk2',
    '--restart zk1,zk2',
    '--reboot zk2',
  ])('%s is the change with the full names', async (change) => {
    const full = change.replaceAll(/zk[123]/g, '$&.a.net');
    expect(await planned(...long, ...change.split(' '))).toEqual(await planned(...long, ...full.split(' ')));
  });

  test.each([
    ['--replace', 'zk2.a.net=zk2'],
    ['--target', 'zk1.a.net,zk2,zk3.a.net'],
  ])('a new host keeps its short name in %s %s, and the plan says so', async (...change) => {
    expect((await planned(...long, ...change)).to).toContainEqual({ id: 2, address: 'zk2' });
    expect((await command('plan', ...long, ...change)).out).toContain('takes zk2 for a new host');
  });

  test('one that fits two members is refused', async () => {
    const end = await command('plan', '--current', 'zk.a.net,zk.b.net,x.c.net', '--remove', 'zk');
    expect(end.status).toBe(2);
    expect(end.err).toMatch(/zk\.a\.net and zk\.b\.net.*ambiguous-name/);
  });

  test('a rehearsal takes them, and host names mean a plain ensemble', async () => {
    const request = { home, current: 'zk1.a.net zk2.a.net zk3.a.net', rebuild: ['zk2'], down: ['zk2:2181'] };
    expect(await rehearse({ ...request, simulate: true })).toMatchObject({ kind: 'finished' });
  });

  test('a recovery takes them', () => {
    const names = { servers: ['zk1.a.net', 'zk2.a.net', 'zk3.a.net'], spares: [] };
    const fields = { gone: ['zk1:2181', 'zk2'], replace: ['zk2=admin@zk4'], takeOver: [], fromDisk: 'zk3' };
    expect(lostHostsOf(fields, names)).toEqual({
      gone: ['zk1.a.net', 'zk2.a.net'],
      replacements: [{ lost: 'zk2.a.net', added: 'zk4' }],
    });
    expect(sourceOf(fields, names)).toEqual({ kind: 'disk', host: 'zk3.a.net' });
  });
});

describe('without --platform', () => {
  const renumbering = [...masters, '--replace', '10.0.0.2=10.0.0.4'];
  const assumption = /^Assuming DC\/OS.*--platform zookeeper/;

  test('the first line says that addresses mean DC/OS, before any advice', async () => {
    expect(await command('plan', ...renumbering, '-q')).toMatchObject({
      status: 3,
      out: expect.stringMatching(assumption) as string,
    });
    expect((await command('plan', ...renumbering, '-q', '-o', 'json')).err).toMatch(assumption);
    expect((await command('plan', ...masters, '--add', '10.0.0.4')).err).toMatch(assumption);
    expect((await command('rehearse', ...renumbering, '--simulate', '-q')).err).toMatch(assumption);
  });

  test.each(['--platform=dcos', '--dcos=1.13.9'])('%s needs no such line', async (option) => {
    const { out, err } = await command('plan', ...renumbering, option);
    expect(out + err).not.toContain('Assuming');
  });

  test('host names mean a plain ensemble', async () => {
    expect(await planned(...long, '--restart')).toMatchObject({ platform: 'zookeeper' });
  });
});

test.each([
  ['replace zk2 zk4', 'succession apply --replace zk2=zk4'],
  ['replace zk2=zk4 --yes', 'succession apply --replace zk2=zk4 --yes'],
  ['replace', 'succession apply --replace OLD=NEW'],
  ['add zk4 zk5', 'succession apply --add zk4,zk5'],
  ['remove zk4', 'succession apply --remove zk4'],
  ['restart', 'succession apply --restart'],
  ['reboot zk1', 'succession apply --reboot zk1'],
  ['upgrade 3.9', "succession apply --upgrade-to 3.9.x --while-stopped 'COMMAND THAT INSTALLS {version}'"],
  ['version', 'succession --version'],
  ['plan --replace zk2 zk4 --details', 'succession plan --replace zk2=zk4 --details'],
  [
    'plan --current zk1, zk2, zk3 --target zk4, zk5, zk6',
    'succession plan --current zk1,zk2,zk3 --target zk4,zk5,zk6',
  ],
  [
    'plan --replace zk1 zk4 --details --replace zk2 zk5',
    'succession plan --replace zk1=zk4 --details --replace zk2=zk5',
  ],
  ['apply --replace zk2 zk4', 'succession apply --replace zk2=zk4'],
  ['plan --current zk1, zk2, zk3 --restart', 'succession plan --current zk1,zk2,zk3 --restart'],
  ['status prod.yaml', 'succession status --cluster prod.yaml'],
  ['init genconf/config.yaml', 'succession init --genconf genconf'],
])('%s prints the command that is meant', async (typed, meant) => {
  const end = await command(...typed.split(' '));
  expect(end).toMatchObject({ status: 2, out: '' });
  expect(end.err.split('\n')).toContain(`  ${meant}`);
});

test.each([['apply'], ['plan', ...long]])(
  '%s --gone alone names both changes that help',
  async (...words) => {
    const { status, err } = await command(...words, '--gone', 'zk2.a.net');
    expect(status).toBe(2);
    expect(err).toMatch(/--replace zk2\.a\.net=NEW.*\n.*--rebuild zk2\.a\.net/);
  },
);

const hostsOf = (words: readonly string[], user?: string) =>
  namedHosts(words, 'ip-or-host-name', 'HOST', user);

test('init takes a user and a connection string, and refuses two users', () => {
  expect(hostsOf(['admin@zk1:2181,zk1:2182,', 'zk2/kafka'])).toEqual({
    addresses: ['zk1', 'zk2'],
    sshUser: 'admin',
    unusualPorts: [2182],
  });
  expect(() => hostsOf(['admin@zk1'], 'root')).toThrow('root and admin');
});

test('succession.yml is found, unless succession.yaml exists too', () => {
  const before = process.cwd();
  process.chdir(mkdtempSync(join(home, 'folder-')));
  onTestFinished(() => process.chdir(before));
  const context = operationContext(home, new AbortController().signal, {});
  for (const name of ['succession.yml', 'succession.yaml']) {
    writeFileSync(name, '', { mode: 0o600 });
    expect(foundClusterFile(context)).toBe(name);
  }
});

test('a plan file from Windows or from a web page is read like a clean one', async () => {
  const text = JSON.stringify(await planned(...long, '--restart', 'zk1'), null, 2);
  const indented = text.replaceAll(/^ +/gm, (blanks) => '\u00a0'.repeat(blanks.length));
  const clean = await readPlanFile(saved('plan.json', text));
  expect(clean.stages).toHaveLength(1);
  for (const content of [`\ufeff${text}`, Buffer.from(`\ufeff${text}`, 'utf16le'), indented]) {
    const file = saved('plan.json', content);
    expect(await readPlanFile(file)).toEqual(clean);
    expect(await command('verify', file)).toMatchObject({ status: 0, err: '' });
  }
});

test('recover --yes prints the option that confirms a recovery', async () => {
  const { status, err } = await command('recover', '--gone', 'zk1', '--yes');
  expect(status).toBe(2);
  expect(err).toContain('succession recover --gone zk1 --confirm NAME');
});

test('the command that wipes a host says that DC/OS is only assumed', async () => {
  const change = ['plan', ...masters, '--replace', '10.0.0.2=10.0.0.4'];
  expect((await command(...change)).out).toContain('Only if these are DC/OS masters');
  expect((await command(...change, '--platform', 'dcos')).out).toContain('To keep this target');
});
