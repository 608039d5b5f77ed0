// Starts and stops a lab of hosts, and injects faults.

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, open, rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { Address } from '../../../src/model/ensemble.js';
import { invariant } from '../../../src/model/invariant.js';
import { quote } from '../../../src/remote/quote.js';
import { firstLine } from '../../../src/lab/processes/first-line.js';
import { type OrderResult, orderResult } from '../../../src/lab/processes/daemon-client.js';
import { clusterYaml, namesHook } from './cluster-yaml.js';
import { clearLabGroups } from '../machines/control-groups.js';
import { endHosts, orderHosts } from './daemon-client.js';
import { machinesOf } from './lab-file.js';
import type { HostsFile } from './lab-file.js';
import {
  hostsClusterPath,
  hostsPlanPath,
  isHostsLab,
  namesHookPath,
  superuser,
  superuserPasswordPath,
  writeHostsCard,
} from './lab-folder.js';
import type { HostsPlan, SharedFolder } from './lab-folder.js';
import { hostImage } from '../image/image.js';
import { makeInotifyRoom } from '../machines/inotify-limit.js';
import { networkOf } from '../network/lab-network.js';
import { parseStates } from '../machines/machine-states.js';
import type { MachineState } from '../machines/machine-states.js';
import { newHostKey, writeSshFiles } from './ssh-files.js';
import { whyNoHosts } from './requirements.js';

interface HostsOptions {
  /** Created if it does not exist. It must not hold a lab. */
  readonly directory: string;
  readonly file: HostsFile;
  /** In addition to Node and the stand-ins. */
  readonly shared: readonly SharedFolder[];
  /** Called after each part, with its duration in ms. */
  readonly onProgress: (part: string, tookMs: number | null) => void;
}

/** A lab whose hosts all answer, or the reason why it did not start. */
export type HostsStart =
  | { readonly kind: 'up'; readonly directory: string }
  | { readonly kind: 'refused'; readonly reason: string; readonly remedy: string };

/** `stale`: the daemon and all machines have ended. {@link stopHosts} removes the rest. */
export type HostsStatus =
  | { readonly kind: 'none' }
  | { readonly kind: 'stale'; readonly directory: string }
  | {
      readonly kind: 'up';
      readonly directory: string;
      readonly clusterFile: string;
      readonly hosts: readonly MachineState[];
    };

const bootLimitMs = 120_000;
/** The file is sparse. An idle host uses about 10 MiB. */
const diskMiB = 8192;

/** Boots every machine of the file and waits until its SSH server answers. On a failure, no process remains. */
export async function startHosts(options: HostsOptions, signal: AbortSignal): Promise<HostsStart> {
  const directory = resolve(options.directory);
  const { file, onProgress } = options;
  const missing = whyNoHosts();
  if (missing !== null) return { kind: 'refused', ...missing };
  const machines = machinesOf(file);
  const network = networkOf(machines.map((machine) => machine.address));
  if (network === undefined)
    return refused('the hosts are not in one network', 'use addresses that begin with the same number');
  const image = await timed(onProgress, 'image', () =>
    hostImage(() => onProgress('building the image, once, in about 2 minutes', null), signal),
  );
  if (image.kind === 'missing') return refused(image.what, image.remedy);
  const plan: HostsPlan = {
    schema: 'succession.hosts-plan/1',
    name: file.name,
    image: image.folder,
    profile: file.profile,
    network,
    machines,
    shared: [...ownFolders(), ...options.shared],
    cards: Object.fromEntries(machines.map(({ address, role }) => [address, card(file, address, role)])),
    names: file.dns.names,
    diskMiB,
  };
  await mkdir(directory, { recursive: true, mode: 0o700 });
  if (!(await claim(directory, plan)))
    return refused(
      `${directory} holds a lab already`,
      `end it first: npm run dcos-lab -- --lab ${quote(directory)} down`,
    );
  const limit = await makeInotifyRoom();
  if (limit !== null) onProgress(`fs.inotify.max_user_instances was ${limit}, too few for many hosts`, null);
  const trouble = await timed(onProgress, 'machines', () => bootAll(directory, plan, file));
  if (trouble === undefined) return { kind: 'up', directory };
  await stopHosts(directory, 'remove');
  return refused(trouble, 'correct this, then start the lab again');
}

async function timed<T>(
  onProgress: HostsOptions['onProgress'],
  part: string,
  work: () => Promise<T>,
): Promise<T> {
  const start = Date.now();
  const result = await work();
  onProgress(part, Date.now() - start);
  return result;
}

/** The first process that writes the plan gets the folder. */
async function claim(directory: string, plan: HostsPlan): Promise<boolean> {
  if (existsSync(join(directory, 'lab.json'))) return false;
  const file = await open(hostsPlanPath(directory), 'wx').catch(() => null);
  await file?.writeFile(`${JSON.stringify(plan)}\n`);
  await file?.close();
  return file !== null;
}

/** Returns the first error, if any. */
async function bootAll(directory: string, plan: HostsPlan, file: HostsFile): Promise<string | undefined> {
  await writeSshFiles(directory, plan);
  await writeFile(hostsClusterPath(directory), clusterYaml(directory, file));
  await writeFile(namesHookPath(directory), namesHook(directory, file), { mode: 0o755 });
  await writeFile(superuserPasswordPath(directory), `${superuser.password}\n`, { mode: 0o600 });
  const noDaemon = await startDaemon(directory);
  if (noDaemon !== undefined) return noDaemon;
  const booted = await Promise.all(
    plan.machines.map(async ({ address }) => {
      const started = await giveOrder(directory, `start ${address}`);
      return started.kind === 'done' ? waitReady(directory, address, bootLimitMs) : started;
    }),
  );
  const troubles = booted.flatMap((one) => (one.kind === 'done' ? [] : [one.reason]));
  return troubles[0];
}

/** In new namespaces: see machines/daemon.ts. */
async function startDaemon(directory: string): Promise<string | undefined> {
  const program = join(import.meta.dirname, 'daemon.mjs');
  const log = await open(join(directory, 'daemon.log'), 'a');
  const namespaces = ['--mount', '--net', '--pid', '--fork', '--mount-proc', '--kill-child=KILL'];
  const daemon = spawn('unshare', [...namespaces, '--', process.execPath, program], {
    cwd: directory,
    detached: true,
    stdio: ['ignore', 'pipe', log.fd],
  });
  await log.close();
  const { stdout, pid } = daemon;
  invariant(stdout !== null, "the daemon's standard output is a pipe");
  daemon.on('error', () => stdout.destroy());
  if (pid !== undefined) await writeHostsCard(directory, pid);
  const word = await firstLine(stdout);
  stdout.destroy();
  daemon.unref();
  return word === 'ok' ? undefined : `the lab's daemon ended at once; see ${join(directory, 'daemon.log')}`;
}

/** Node and the stand-ins. This module runs from `dist/dcos-lab.mjs`: see build.mjs. */
function ownFolders(): readonly SharedFolder[] {
  return [
    { here: process.execPath, there: '/usr/bin/node' },
    { here: join(import.meta.dirname, 'host'), there: '/usr/lib/dcos-lab' },
  ];
}

/** `/etc/succession-lab/host.json`. */
function card(file: HostsFile, address: Address, role: string): string {
  const { dcos, bootstrap, timing } = file;
  const { version, variant, security } = dcos;
  return `${JSON.stringify({ address, role, bootstrap, dcos: version, variant, security, timing }, null, 2)}\n`;
}

export async function hostsStatus(directory: string): Promise<HostsStatus> {
  if (!isHostsLab(directory)) return { kind: 'none' };
  const answer = await orderHosts(directory, 'states');
  if (answer.kind === 'gone') return { kind: 'stale', directory };
  if (answer.kind !== 'ok') throw new Error(`the daemon of ${directory}: ${answer.reason}`);
  return {
    kind: 'up',
    directory,
    clusterFile: hostsClusterPath(directory),
    hosts: parseStates(answer.text),
  };
}

/** Ends all processes of the lab. `remove` also deletes its folder. Does nothing if there is no lab. */
export async function stopHosts(directory: string, folder: 'remove' | 'keep'): Promise<void> {
  if (!isHostsLab(directory)) return;
  const answer = await endHosts(directory);
  if (answer.kind === 'refused')
    throw new Error(`the daemon of ${directory} refused to end: ${answer.reason}`);
  await clearLabGroups(directory);
  if (folder === 'remove') await rm(directory, { recursive: true, force: true });
}

/** Sends one of the commands `start|stop|kill|reboot|wipe|partition|slow|heal|clock-skew|fill-disk HOST [ARGUMENT]`. */
export async function giveOrder(directory: string, order: string): Promise<OrderResult> {
  return orderResult(await orderHosts(directory, order), directory);
}

/** Waits until the host's sshd answers. */
export async function waitReady(directory: string, host: Address, limitMs: number): Promise<OrderResult> {
  const ready = await giveOrder(directory, `ready ${host} ${limitMs}`);
  return ready.kind === 'done' ? ready : { kind: 'refused', reason: `${host}: ${ready.reason}` };
}

/** Deletes the disk of a host. With `new-key` the host gets an SSH key that `known_hosts` does not have. */
export async function wipeHost(
  directory: string,
  host: Address,
  hostKey: 'same-key' | 'new-key',
): Promise<OrderResult> {
  const wiped = await giveOrder(directory, `wipe ${host}`);
  if (wiped.kind === 'done' && hostKey === 'new-key') await newHostKey(directory, host);
  return wiped;
}

function refused(reason: string, remedy: string): HostsStart {
  return { kind: 'refused', reason, remedy };
}
