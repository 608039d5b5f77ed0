// An operator follows `plan --by-hand`, with real Mesos: each line of its Markdown is typed as printed into an interactive bash
// of the user `core`. The plan knows only addresses and the version.
// @module-tag long

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { quote } from '../../../src/remote/quote.js';
import { superuser } from '../../../tools/dcos-lab/lab/lab-folder.js';
import { onHost } from '../../../tools/dcos-lab/lab/lab-process.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bootstrapName } from '../../../tools/dcos-lab/machines/first-files.js';
import { sweep } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { bootstrap, type DcosLab, type DcosLabOptions, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { innerProcess, startLabCommand } from '../../support/dcos-lab/hosts-lab.js';
import { mesosHistory, overlaps } from '../../support/dcos-lab/mesos-history.js';
import { keepingTasks } from '../../support/dcos-lab/mesos-tasks.js';
import { underLoad } from '../../support/dcos-lab/under-load.js';

const three = ['172.31.27.182', '172.31.27.57', '172.31.31.133'];
const five = [...three, '172.31.31.150', '172.31.31.160'];
const spares = ['172.31.31.170', '172.31.27.60', '172.31.31.180', '172.31.27.61'] as const;
const agent = '172.31.20.11';

/** A line of a checklist, and the paragraph before it. */
interface Line {
  readonly label: string;
  readonly text: string;
}

let lab: DcosLab;
let version: string;
let variant: 'open' | 'enterprise';
/** What the operator has typed into each shell so far. */
const typed = { functions: '', url: '', stage: '' };

async function startLab(options: Partial<DcosLabOptions>): Promise<void> {
  const hosts = { masters: three, spares: [...five.slice(3), ...spares], privateAgents: [agent] };
  const security = variant === 'open' ? 'disabled' : 'permissive';
  version = options.version ?? '1.9.10';
  lab = await dcosLab({
    version,
    variant,
    security,
    profile: 'coreos',
    mesos: 'real',
    ...hosts,
    ...options,
  });
}

async function type(host: string, text: string) {
  const stage = typed.stage === '' ? '' : `URL=${typed.url}; ${typed.stage} >/dev/null`;
  const input = [typed.functions, `AGENTS=${agent}`, stage, `{ ${text}; } 2>&1`].join('\n');
  const shell = `printf '%s\\n' ${quote(input)} | su - core -c 'bash -i' 2>/dev/null`;
  const { status, stdout } = await onHost(lab.folder, host, shell);
  return { status, stdout, verdict: stdout.trim().split('\n').at(-1) };
}

async function passes(host: string, text: string): Promise<void> {
  const end = await type(host, text);
  // The sample apps of the lab name a master. The operator finds that harmless.
  if (text.startsWith('not_in_apps') && end.status === 1 && end.stdout.startsWith('172.')) return;
  expect(end, `${host}: ${text}\n${end.stdout}`).toMatchObject({ status: 0, verdict: 'OK' });
}

async function setMasterList(text: string): Promise<void> {
  const file = '/root/dcos/genconf/config.yaml';
  const edited = (await lab.on(bootstrap, `cat ${file}`)).replace(
    /^master_list:.*\n(?: *- .*\n)*/m,
    `${text}\n`,
  );
  expect(edited).toContain(text);
  await lab.on(bootstrap, `printf %s ${quote(edited)} >${file}`);
}

/** The generator of the lab is in the home of root. */
async function generate(text: string): Promise<string> {
  const output = await lab.on(bootstrap, `cd /root/dcos && ${text} 2>&1`);
  return /Node upgrade script URL: (\S+)/.exec(output)?.[1] ?? '';
}

const stopped = (reason: string) => ({
  status: 1,
  verdict: expect.stringMatching(`^STOP: .*${reason}`) as string,
});
const isGenerator = ({ label }: Line): boolean => label.includes('the bootstrap node');
const isUndo = ({ text }: Line): boolean => text.startsWith('undo ');
const hostOf = ({ text }: Line): string | undefined => /^(?:on|undo) \S+ (\S+)/.exec(text)?.[1];

async function follow(lines: readonly Line[], masters: readonly string[]): Promise<void> {
  for (const line of lines) {
    const { label, text } = line;
    const host = hostOf(line);
    if (text.startsWith('master_list')) await setMasterList(text);
    else if (isGenerator(line)) typed.url = await generate(text);
    else if (host !== undefined) await passes(host, text);
    else {
      if (text.startsWith('stage ')) typed.stage = text;
      const hosts = [
        ...(label.match(/\d+(?:\.\d+){3}/g) ?? []),
        ...(label.includes('each master') ? masters : []),
        ...(/each agent|chosen agents/.test(label) ? [agent] : []),
      ];
      expect(hosts, label).not.toEqual([]);
      await Promise.all(hosts.map((one) => passes(one, text)));
    }
  }
}

async function leaderOf(masters: readonly string[]): Promise<string> {
  const modes = await Promise.all(
    masters.map((master) => lab.on(bootstrap, `echo srvr | curl -s -m 3 telnet://${master}:2181 || true`)),
  );
  return masters[modes.findIndex((answer) => answer.includes('Mode: leader'))] ?? '';
}

async function checklistFor(
  from: readonly string[],
  to: readonly string[],
  gone: readonly string[] = [],
): Promise<readonly Line[]> {
  const living = from.filter((master) => !gone.includes(master));
  await expect.poll(() => leaderOf(living), { timeout: 60_000 }).not.toBe('');
  const request = [
    '--dcos',
    version,
    '--current',
    from.join(),
    '--target',
    to.join(),
    '--leader',
    await leaderOf(living),
  ];
  const lost = gone.flatMap((master) => ['--gone', master]);
  const checklist = await run(lab.home, 'plan', '--by-hand', variant, ...request, ...lost, '-o', 'markdown');
  expect(checklist.status, checklist.err).toBe(0);
  expect(checklist.out.split('```')[0]).toContain('First paste the last section');
  const blocks = [...checklist.out.matchAll(/(?:^([^`\n].*)\n\n)?^```\n([^]*?)\n```$/gm)];
  Object.assign(typed, { functions: blocks.pop()?.[2], url: '', stage: '' });
  let label = '';
  return blocks
    .map(([, paragraph, text = '']) => ({ label: (label = paragraph ?? label), text }))
    .filter(({ text }) => !text.endsWith('--leader LEADER'));
}

/** Clients write to `hosts` during the work. Afterwards the masters are `to`. */
async function withoutLoss(
  hosts: readonly string[],
  to: readonly string[],
  work: () => Promise<void>,
): Promise<void> {
  const program = [
    process.execPath,
    '--import',
    'tsx',
    join(import.meta.dirname, '../../support/dcos-lab/writers-program.ts'),
  ];
  const writers = startLabCommand(
    lab.home,
    'run',
    '--',
    ...program,
    [...new Set([...hosts, ...to])].join(),
    to.join(),
  );
  await writers.says('writing');
  try {
    await work();
  } finally {
    process.kill(innerProcess(writers), 'SIGUSR2');
  }
  const { out, err } = await writers.end;
  const writes = JSON.parse(out || JSON.stringify({ err })) as { acknowledged: number };
  expect(writes).toMatchObject({ lost: 0 });
  expect(writes.acknowledged).toBeGreaterThan(100);
  expect(overlaps(await mesosHistory(lab, to))).toEqual([]);
  for (const master of to)
    expect(await lab.on(master, 'cat /opt/mesosphere/etc/exhibitor')).toContain(`${to.length}:${to.at(-1)}`);
}

async function change(
  from: readonly string[],
  to: readonly string[],
  gone: readonly string[] = [],
): Promise<void> {
  const lines = (await checklistFor(from, to, gone)).filter((line) => !isUndo(line));
  await withoutLoss(
    from.filter((master) => !gone.includes(master)),
    to,
    () => follow(lines, to),
  );
}

/** Follows the checklist until a new master is installed, and then takes the way back. */
async function giveUp(from: readonly string[], to: readonly string[]): Promise<void> {
  const lines = await checklistFor(from, to);
  const install = lines.findIndex(({ text }) => text.includes('install_master'));
  const id = lines[install]?.text.split(' ')[1] ?? '';
  const back = lines.filter((line) => isUndo(line) && line.label.includes(id));
  expect(back).not.toEqual([]);
  await withoutLoss(from, from, async () => {
    await follow(lines.slice(0, install + 1), to);
    await setMasterList(`master_list: [${from.join()}]`);
    const url = await generate(lines.find(isGenerator)?.text ?? '');
    for (const line of back) await passes(hostOf(line) ?? '', `BACK=yes URL=${url}; ${line.text}`);
  });
}

describe.skipIf(whyNoHosts() !== null)('the jobs of the runbook, by the checklist, on DC/OS 1.9.10', () => {
  beforeAll(() => {
    variant = 'open';
    return startLab({});
  });
  afterAll(() => lab.end());

  test('each fault of Mesos, and each slip, stops the checklist before it stops a master', async () => {
    const [first = '', , last = ''] = three;
    const to = three.with(2, spares[2]);
    const lines = await checklistFor(three, to);
    const textOf = (start: string): string => lines.find(({ text }) => text.startsWith(start))?.text ?? '';
    const [before, step] = [textOf('check '), textOf(`on 1.1 ${last}`)];
    await follow(
      lines.slice(
        0,
        lines.findIndex(({ text }) => text === step),
      ),
      to,
    );
    const onAll = (text: string) => Promise.all(three.map((master) => lab.on(master, text)));
    const exhibitors = () => onAll('systemctl show -p MainPID dcos-exhibitor');
    const untouched = await exhibitors();
    const stops = async (reason: string): Promise<void> => {
      await expect
        .poll(() => type(first, `WAIT=0; ${before}`), { timeout: 60_000 })
        .toMatchObject(stopped(reason));
      expect(await type(last, `WAIT=0; ${step}`)).toMatchObject(stopped(reason));
    };

    expect(await type(first, textOf('not_in_apps'))).toMatchObject(stopped('an app or pod'));
    expect(await type(first, step)).toMatchObject(stopped('this line is for'));
    expect(await type(last, `STAGE=2; ${step}`)).toMatchObject(stopped('first run'));
    expect(await type(last, textOf('undo 1.1'))).toMatchObject(stopped('BACK=yes'));
    expect(await type(last, 'update_master "$OLD"')).toMatchObject(stopped('URL gives no script'));
    expect(await type(last, 'install_master')).toMatchObject(stopped('empty disk'));
    expect(await type(spares[2], textOf(`on 1.3 ${spares[2]}`))).toMatchObject(stopped('against the plan'));
    expect(await type(spares[2], 'may_install new old old down')).toMatchObject(stopped('does not report'));

    // With a quorum of 4, no replica recovers, and no leader reads its registry.
    const settings = '/etc/mesosphere/mesos/master.env';
    const restart = (text: string): string =>
      `mkdir -p /etc/mesosphere/mesos && printf ${quote(text)} >${settings} && systemctl restart dcos-mesos-master`;
    try {
      await lab.on(first, restart('MESOS_QUORUM=4\nMESOS_WORK_DIR=/var/lib/dcos/mesos/empty\n'));
      await stops(`${first} can't vote`);
      await onAll('systemctl stop dcos-mesos-master');
      await stops('does not answer');
      await onAll(restart('MESOS_QUORUM=4\n'));
      await stops('leads without its registry');
    } finally {
      await onAll(restart(''));
    }
    expect(await exhibitors()).toEqual(untouched);
  });

  test('a replacement is given up after its installation', () => giveUp(three, three.with(2, spares[2])));

  const replaced = [...five.slice(0, 4), spares[0]];

  test('three masters become five', () => change(three, five));

  test('a replacement that began with updates is given up', sweep, () =>
    giveUp(five, five.with(1, spares[3])),
  );

  test('one of five is replaced', sweep, () => change(five, replaced));

  test('a master that has lost its power is replaced', sweep, async () => {
    const lost = '172.31.27.57';
    await lab.order('kill', lost);
    await change(replaced, replaced.with(1, spares[1]), [lost]);
  });
});

describe.skipIf(whyNoHosts() !== null)('a full stop on DC/OS 1.10.11, with a name in bootstrap_url', () => {
  const to = three.with(2, spares[0]);
  beforeAll(async () => {
    variant = 'open';
    const config = { bootstrap_url: `http://${bootstrapName}:80` };
    await startLab({ version: '1.10.11', mesos: 'stand-in', spares: [spares[0]], config });
  });
  afterAll(() => lab.end());

  test('is given up while all masters are stopped', async () => {
    const lines = await checklistFor(three, to);
    const update = lines.findIndex(({ text }) => text.includes('update_master'));
    await underLoad(lab, 'by hand, given up', { from: three, to: three }, async () => {
      await follow(lines.slice(0, update), to);
      for (const line of lines.filter(isUndo)) await passes(hostOf(line) ?? '', `BACK=yes; ${line.text}`);
    });
  });

  test('replaces a master', async () => {
    const lines = (await checklistFor(three, to)).filter((line) => !isUndo(line));
    await underLoad(lab, 'by hand', { from: three, to }, () => follow(lines, to));
  });
});

describe.skipIf(whyNoHosts() !== null)('a firewall between the agents and the new master', () => {
  const [added] = spares;
  const dead = '172.31.20.12';
  beforeAll(() => {
    variant = 'open';
    return startLab({ spares: [added], privateAgents: [agent, dead] });
  });
  afterAll(() => lab.end());

  const open = () => lab.on(added, 'nft delete table inet site');
  const close = (hook: string, rule: string) =>
    lab.on(
      added,
      `nft 'add table inet site; add chain inet site c { type filter hook ${hook} priority 0; }; add rule inet site c ${rule}'`,
    );
  const fromAgents = 'ip saddr 172.31.20.0/24 tcp dport { 2181, 5050 }';

  test('is noticed whether it drops or rejects, and the printed cure keeps the tasks', async () => {
    const [first = ''] = three;
    const to = three.with(2, added);
    const mesosLeader = async () => (await type(first, 'leading_master')).stdout.trim();
    await lab.on(dead, 'systemctl stop dcos-mesos-slave');
    const lines = (await checklistFor(three, to)).filter((line) => !isUndo(line));
    const indexOf = (call: string): number => lines.findIndex(({ text }) => text.includes(call));
    const textOf = (call: string): string => lines[indexOf(call)]?.text ?? '';

    await keepingTasks(lab, [agent], async () => {
      for (const action of ['drop', 'reject with icmp type host-prohibited']) {
        await close('input', `${fromAgents} ${action}`);
        expect(await type(agent, textOf('reaches_masters'))).toMatchObject(stopped(`2181 of ${added}`));
        await open();
      }
      await close('output', 'tcp dport 5051 drop');
      expect(await type(added, textOf('reaches_agents'))).toMatchObject(stopped(`5051 of ${agent}`));
      await open();

      // This looks like a port on which nothing listens yet.
      await close('input', `${fromAgents} reject with tcp reset`);
      const next = indexOf('install_master') + 1;
      await follow(lines.slice(0, next), to);
      // The oldest candidate leads. The installation ends before Mesos starts.
      await expect
        .poll(() => lab.on(added, 'journalctl -q --no-pager -u dcos-mesos-master'), {
          timeout: 180_000,
          interval: 1000,
        })
        .toContain('has entered the contest for leadership');
      for (const master of to.filter((host) => host !== added))
        await lab.on(master, 'systemctl restart dcos-mesos-master');
      await expect.poll(mesosLeader, { timeout: 120_000 }).toBe(added);
      await passes(first, 'check old old off new');
      const step = lines[next] ?? { label: '', text: '' };
      const end = await type(hostOf(step) ?? '', `WAIT=10; ${step.text}`);
      expect(end).toMatchObject(stopped(`1 of 1 agents .*${agent}.* [45]\\d\\d s are left`));
      expect(await type(agent, textOf('update_agent'))).toMatchObject(stopped(`2181 of ${added}`));

      const [, leader = '', cure = ''] = /on (\S+), run '(.+?)'/.exec(end.verdict ?? '') ?? [];
      expect(await type(leader, cure)).toMatchObject({ status: 0 });
      await passes(first, 'active_again');
      await open();
      await follow(lines.slice(next), to);
    });
  });
});

describe.skipIf(whyNoHosts() !== null)('Enterprise, with a password for Exhibitor', sweep, () => {
  beforeAll(() => {
    variant = 'enterprise';
    return startLab({ config: { exhibitor_admin_password: 'by-hand' } });
  });
  afterAll(() => lab.end());

  test('an expansion is given up', () => giveUp(three, [...three, spares[0], spares[2]]));

  test('three masters become five', () => change(three, five));
});

describe.skipIf(whyNoHosts() !== null)(
  'Enterprise 2.1 with strict security, on the stand-in for Mesos',
  sweep,
  () => {
    beforeAll(() => {
      variant = 'enterprise';
      return startLab({
        version: '2.1.2',
        profile: 'centos7',
        security: 'strict',
        exhibitorTls: true,
        mesos: 'stand-in',
        spares: [spares[0]],
      });
    });
    afterAll(() => lab.end());

    test('the checks pass only with a token', async () => {
      const [first = '', second = ''] = three;
      const to = three.with(2, spares[0]);
      const lines = await checklistFor(three, to);
      const login = await lab.on(
        first,
        `curl -kfsS -d ${quote(JSON.stringify(superuser))} https://${first}/acs/api/v1/auth/login`,
      );
      typed.functions += `\nWAIT=60 TOKEN=${(JSON.parse(login) as { token: string }).token}`;
      await follow(
        lines.slice(
          0,
          lines.findIndex((line) => hostOf(line) !== undefined),
        ),
        to,
      );
      await passes(first, `certificates ${second}`);
      // The new master is not installed, so the agent must not ask for its ports.
      await passes(agent, 'OLD=$OLD,$NEW; update_agent 1');
      await passes(first, 'active_again');
      expect(await type(first, 'WAIT=0 TOKEN=; check old old old down')).toMatchObject({
        status: 1,
        verdict: expect.stringMatching(/^STOP: Mesos .* does not answer/) as string,
      });
    });
  },
);
