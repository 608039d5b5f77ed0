// An operator follows `plan --by-hand`: each command of its Markdown runs as printed, as the user `core`, and each check must
// print what the checklist says. The plan knows only addresses and the version.
// @module-tag long

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { quote } from '../../../src/remote/quote.js';
import { onHost } from '../../../tools/dcos-lab/lab/lab-process.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { bootstrap, type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { innerProcess, startLabCommand } from '../../support/dcos-lab/hosts-lab.js';
import { mesosHistory, overlaps } from '../../support/dcos-lab/mesos-history.js';

const three = ['172.31.27.182', '172.31.27.57', '172.31.31.133'];
const five = [...three, '172.31.31.150', '172.31.31.160'];
const spares = ['172.31.31.170', '172.31.27.60'] as const;
const agent = '172.31.20.11';

/** A block of code, and the paragraph before it. */
const blocks = /^(.+)\n\n```\n([^]*?)\n```$/gm;

describe.skipIf(whyNoHosts() !== null)('the jobs of the runbook, by the checklist, on DC/OS 1.9.10', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    const hosts = { masters: three, spares: [...five.slice(3), ...spares], privateAgents: [agent] };
    lab = await dcosLab({ version: '1.9.10', variant: 'open', profile: 'coreos', ...hosts });
  });
  afterAll(() => lab.end());

  function type(place: string, url: string, text: string) {
    const lines = `URL=${url}\n${text}`;
    // The generator of the lab is in the home of root.
    if (place.startsWith('the bootstrap node'))
      return onHost(lab.folder, bootstrap, `cd /root/dcos\n${lines}`);
    return onHost(lab.folder, place === 'each agent' ? agent : place, `su - core -c ${quote(lines)}`);
  }

  async function follow(markdown: string): Promise<void> {
    let url = '';
    let check = { place: '', text: '' };
    for (const [, label = '', text = ''] of markdown.matchAll(blocks)) {
      const [, verb, place = ''] = /^\*\*(Run|Check) on (.+):\*\*$/.exec(label) ?? [];
      if (verb === 'Check') check = { place, text };
      else if (verb === 'Run') {
        const { status, stdout, stderr } = await type(place, url, text);
        expect(status, `${place}: ${text}\n${stdout}${stderr}`).toBe(0);
        url = /Node upgrade script URL: (\S+)/.exec(stdout + stderr)?.[1] ?? url;
      } else if (label === 'It must print:') {
        const { place: on, text: command } = check;
        const output = async (): Promise<string> => (await type(on, url, command)).stdout.trim();
        await expect
          .poll(output, { timeout: 300_000, interval: 2000, message: `${on}: ${command}` })
          .toBe(text);
      } else {
        const file = '/root/dcos/genconf/config.yaml';
        const edited = (await lab.on(bootstrap, `cat ${file}`)).replace(
          /^master_list:\n(?: *- .*\n)+/m,
          `${text}\n`,
        );
        expect(edited, label).toContain(text);
        await lab.on(bootstrap, `printf %s ${quote(edited)} >${file}`);
      }
    }
  }

  async function leaderOf(masters: readonly string[]): Promise<string> {
    const modes = await Promise.all(
      masters.map((master) => lab.on(bootstrap, `echo srvr | curl -s -m 3 telnet://${master}:2181 || true`)),
    );
    return masters[modes.findIndex((answer) => answer.includes('Mode: leader'))] ?? '';
  }

  async function change(
    from: readonly string[],
    to: readonly string[],
    gone: readonly string[] = [],
  ): Promise<void> {
    const living = from.filter((master) => !gone.includes(master));
    await expect.poll(() => leaderOf(living), { timeout: 60_000 }).not.toBe('');
    const request = [
      '--dcos',
      '1.9.10',
      '--current',
      from.join(),
      '--target',
      to.join(),
      '--leader',
      await leaderOf(living),
    ];
    const lost = gone.flatMap((master) => ['--gone', master]);
    const checklist = await run(lab.home, 'plan', '--by-hand', 'open', ...request, ...lost, '-o', 'markdown');
    expect(checklist.status, checklist.err).toBe(0);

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
      [...new Set([...living, ...to])].join(),
      to.join(),
    );
    await writers.says('writing');
    try {
      await follow(checklist.out);
    } finally {
      process.kill(innerProcess(writers), 'SIGUSR2');
    }
    const { out, err } = await writers.end;
    const writes = JSON.parse(out || JSON.stringify({ err })) as { acknowledged: number };
    expect(writes).toMatchObject({ lost: 0 });
    expect(writes.acknowledged).toBeGreaterThan(100);
    expect(overlaps(await mesosHistory(lab, to))).toEqual([]);
    for (const master of to)
      expect(await lab.on(master, 'cat /opt/mesosphere/etc/exhibitor')).toContain(
        `${to.length}:${to.at(-1)}`,
      );
  }

  const replaced = [...five.slice(0, 4), spares[0]];

  test('three masters become five', () => change(three, five));

  test('one of five is replaced', sweep, () => change(five, replaced));

  test('a master that has lost its power is replaced', sweep, async () => {
    const lost = '172.31.27.57';
    await lab.order('kill', lost);
    await change(replaced, replaced.with(1, spares[1]), [lost]);
  });
});
