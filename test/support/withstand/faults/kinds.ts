// The faults that the campaign causes on real hosts.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { renameSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { faketimeLibrary } from '../../../../tools/dcos-lab/image/image-recipe.js';
import { configurationPath, dataFolder } from '../../existing-ensembles/service.js';
import { wrongAnswers } from '../../zookeeper/wrong-member.js';
import { inTurn } from '../campaign.js';
import { bastion, execute, type Hosts, servers } from '../rig/hosts.js';

/** What a fault acts on. `variant`: any whole number; it selects among the forms of the fault. */
export interface Target {
  readonly hosts: Hosts;
  readonly host: string;
  readonly variant: number;
  /** The operator's state folder, on a small disk. */
  readonly home: string;
  /** The file from which the operator's commands read the offset of their clock. */
  readonly clockFile: string;
}

/** Begins a fault. Returns what ends it, as an operator or a repair would. */
type Cause = (target: Target) => Promise<() => Promise<unknown>>;

const signal = (name: string): string => `systemctl kill --kill-whom=main --signal=${name} zookeeper || :`;
/** A server that the run has disabled stays down. */
const startAgain = `systemctl reset-failed zookeeper 2>/dev/null
if systemctl is-enabled --quiet zookeeper; then systemctl start zookeeper; fi; :`;
/** After a full disk, ZooKeeper does not start with the empty log that it has left (ZOOKEEPER-1621). */
const removeEmptyLogs = `systemctl is-active --quiet zookeeper ||
  find ${dataFolder}/version-2 -name 'log.*' -size 0 -delete 2>/dev/null`;
const otherServer = 'server.9=10.77.3.99:2888:3888';
const hourAndYear = [-3600, 3600, -366 * 86_400, 366 * 86_400];
const fakePort = 12_181;

/** Each kind of fault, by name. */
export const causes = {
  'server killed': async ({ hosts, host, variant }) => {
    // Otherwise systemd starts it again at once.
    await hosts.on(host, `${signal('KILL')}; ${inTurn(['systemctl stop zookeeper', ':'], variant)}`);
    return () => hosts.on(host, startAgain);
  },
  'power cut': async ({ hosts, host }) => {
    await hosts.order('kill', host);
    return () => hosts.order('start', host);
  },
  'server paused': async ({ hosts, host }) => {
    await hosts.on(host, signal('STOP'));
    return () => hosts.on(host, signal('CONT'));
  },
  'restarted with other files': async ({ hosts, host, variant }) => {
    const [file, change, repair] = inTurn(
      [
        [configurationPath, `$ a ${otherServer}`, `/^${otherServer}$/ d`],
        [configurationPath, 's/^clientPort=2181$/&0/', 's/^clientPort=21810$/clientPort=2181/'],
        [`${dataFolder}/myid`, 's/^/7777/', 's/^7777//'],
      ] as const,
      variant,
    );
    const edit = (script: string): string =>
      `[ ! -e ${file} ] || sed -i '${script}' ${file}; systemctl try-restart zookeeper; :`;
    await hosts.on(host, edit(change));
    return () => hosts.on(host, `${edit(repair)}\n${startAgain}`);
  },
  'disk of a host full': async ({ hosts, host }) => {
    await hosts.order('fill-disk', host);
    return async () => {
      await hosts.order('heal', host);
      await hosts.on(host, `${removeEmptyLogs}\n${startAgain}`);
    };
  },
  'disk of the operator full': async ({ home }) => {
    const filler = join(home, 'filler');
    const { bavail, bsize } = statfsSync(home);
    // The run can take a block in between.
    await execute('sh', '-c', 'head -c "$1" /dev/zero >"$2" || :', 'sh', String(bavail * bsize), filler);
    return async () => rmSync(filler);
  },
  'clock of a host stepped': async ({ hosts, host, variant }) => {
    await hosts.order('clock-skew', host, `--by=${inTurn(hourAndYear, variant)}`);
    return () => hosts.order('heal', host);
  },
  'clock of the operator stepped': async ({ clockFile, variant }) => {
    setClock(clockFile, inTurn(hourAndYear, variant));
    return async () => setClock(clockFile, 0);
  },
  'link cut one way': (target) => cut(target, [inTurn(['input', 'output'] as const, target.variant)]),
  'link cut both ways': (target) => cut(target, ['input', 'output']),
  'SSH dropped': ({ hosts, host, variant }) =>
    filter(hosts, host, [
      chain('filter', 'input', `tcp dport 22 ${inTurn(['reject with tcp reset', 'drop'], variant)}`),
    ]),
  'wrong answers': async ({ hosts, host, variant }) => {
    const [program, ...args] = hosts.enter(bastion);
    const main = [process.execPath, '--import', 'tsx', join(import.meta.dirname, 'fake-member.ts')];
    const name = inTurn(Object.keys(wrongAnswers), variant);
    const fake = spawn(program, [...args, ...main, String(fakePort), name], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    await once(fake.stdout, 'data');
    const rule = `ip daddr ${host} tcp dport 2181 redirect to :${fakePort}`;
    const end = await filter(hosts, bastion, [chain('nat', 'output', rule)]);
    return async () => {
      await end();
      fake.stdin.end();
      await once(fake, 'exit');
    };
  },
} satisfies Record<string, Cause>;

/** The name of a kind of fault. */
export type FaultKind = keyof typeof causes;

/** Cuts the host from one other server, from all of them, or from the operator. */
function cut({ hosts, host, variant }: Target, hooks: readonly ('input' | 'output')[]): ReturnType<Cause> {
  const others = servers.filter((one) => one !== host);
  const peers = inTurn([others, [bastion], ...others.map((one) => [one])], variant).join(', ');
  const side = { input: 'saddr', output: 'daddr' };
  const chains = hooks.map((hook) => chain('filter', hook, `ip ${side[hook]} { ${peers} } drop`));
  return filter(hosts, host, chains);
}

function chain(type: 'filter' | 'nat', hook: 'input' | 'output', rule: string): string {
  return `chain ${hook} { type ${type} hook ${hook} priority 0; ${rule}; };`;
}

/** Adds a table of nftables to the network namespace of a machine. */
async function filter(hosts: Hosts, machine: string, chains: readonly string[]): ReturnType<Cause> {
  await execute(...hosts.enter(machine), 'nft', `table ip fault { ${chains.join(' ')} }`);
  return () => execute(...hosts.enter(machine), 'nft', 'delete table ip fault');
}

/** Sets the clock of the commands with {@link clockEnvironment}, in seconds from the true time. */
export function setClock(file: string, seconds: number): void {
  writeFileSync(`${file}.new`, `${seconds < 0 ? '' : '+'}${seconds}\n`);
  renameSync(`${file}.new`, file);
}

/** With these variables, a running program follows {@link setClock} within a second. The clock of the machine stays. */
export function clockEnvironment(file: string): Readonly<Record<string, string>> {
  return {
    // The variant for programs with threads.
    LD_PRELOAD: faketimeLibrary.replace('.so', 'MT.so'),
    FAKETIME_TIMESTAMP_FILE: file,
    FAKETIME_CACHE_DURATION: '1',
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    FAKETIME_FORCE_MONOTONIC_FIX: '0',
    NO_FAKE_STAT: '1',
  };
}
