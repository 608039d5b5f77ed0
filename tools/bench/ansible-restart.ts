// Compares a rolling restart by `succession` with one by `ansible-playbook` (rolling-restart.yml).

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import * as z from 'zod';
import { failureSchema } from '../../src/engine/contract/failure.js';
import { observeServices, servingOf } from '../../src/engine/observe/cluster-snapshot.js';
import { type Lab, orderServer, waitServing } from '../../src/lab/processes/lab.js';
import { hostDirectory } from '../../src/lab/processes/lab-files.js';
import { duration } from '../../src/model/duration.js';
import { addressesIn, ensembleOf } from '../../src/model/ensemble.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import { zookeeperPlatform } from '../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../src/remote/local.js';
import { quote } from '../../src/remote/quote.js';
import {
  type BenchOptions,
  type Figures,
  gapsIn,
  ledgerIn,
  measure,
  bySuccession,
  type Scenario,
  signal,
  sleep,
  type Work,
} from './measure.js';
import { planFor } from './plan-for.js';
import { median } from './rounds.js';

/** Both tools restart this follower first. */
const victim = 'zk1';

interface Restart extends Scenario {
  /** A line that the `zoo.cfg` of the victim gets while its server is stopped. */
  readonly badLine?: string;
}

function restartOf(name: string, size: number): Restart {
  const members = ensembleOf(
    Array.from({ length: size }, (_, index) => ({ id: index + 1, address: `zk${index + 1}` })),
  );
  // The playbook follows the inventory, in which the leader is the last host only by chance.
  const leader = `zk${size - 1}`;
  return { name: `ansible: ${name}`, from: members, to: members, idPolicy: 'explicit', leader };
}

const restarts: readonly Restart[] = [
  restartOf('five healthy members', 5),
  { ...restartOf('one of three ends at its start', 3), badLine: 'syncLimit=five' },
  { ...restartOf('one of three starts, but does not join', 3), badLine: 'sslQuorum=true' },
];

/** The shell command that adds the line. `directory`: of the host. */
function spoil(line: string, directory: string): string {
  return `echo ${line} >>${quote(directory)}/conf/zoo.cfg`;
}

/** Restarts the hosts in this order. `change`: a shell command for the time in which the server is stopped. */
export async function runPlaybook(
  lab: Lab,
  order: readonly { readonly address: string; readonly change?: string; readonly mode_retries?: number }[],
  checksMode: boolean,
  folder: string,
): Promise<{ readonly status: number | null; readonly output: string }> {
  const hosts = order.map(({ address, ...variables }) => {
    const ip = lab.hosts.find((host) => host.address === address)?.standIn;
    return [address, { home: hostDirectory(lab.directory, address), ip, ...variables }] as const;
  });
  const vars = {
    checks_mode: checksMode,
    ansible_connection: 'local',
    ansible_pipelining: true,
    ansible_python_interpreter: '/usr/bin/python3',
  };
  const inventory = join(folder, 'inventory.json');
  await writeFile(inventory, JSON.stringify({ zookeeper: { hosts: Object.fromEntries(hosts), vars } }));
  const playbook = fileURLToPath(new URL('rolling-restart.yml', import.meta.url));
  const child = spawn('ansible-playbook', ['-i', inventory, playbook], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
  return { status: child.exitCode, output };
}

/** The note says how the playbook ended. */
function byAnsible({ badLine }: Restart, checksMode: boolean): Work {
  return async (lab, writeProbe, home) => {
    const hosts = lab.hosts.map(({ address }) =>
      address === victim && badLine !== undefined
        ? { address, change: spoil(badLine, hostDirectory(lab.directory, address)) }
        : { address },
    );
    await writeProbe.start(lab.hosts.map(({ address }) => address));
    const { status, output } = await runPlaybook(lab, hosts, checksMode, home);
    // Status 2: a host failed.
    if (status !== 0 && (status !== 2 || badLine === undefined)) throw new Error(output);
    return status === 0 ? 'reports success' : 'stops';
  };
}

const stopSchema = z.object({ kind: z.literal('stopped'), failure: failureSchema });

function byOwnRun({ from, leader, badLine }: Restart, { version, tickMs }: BenchOptions): Work {
  return async (lab, writeProbe, home) => {
    const directory = hostDirectory(lab.directory, victim);
    const work =
      badLine === undefined
        ? {}
        : { whileStopped: `[ {directory} != ${quote(directory)} ] || ${spoil(badLine, directory)}` };
    const plan = planFor({
      zookeeper: version,
      current: from,
      leader: leader ?? null,
      change: { kind: 'restart', members: [], work },
    });
    try {
      await bySuccession(plan, tickMs)(lab, writeProbe, home);
      return 'reports success';
    } catch (error) {
      const stop = stopSchema.safeParse(error instanceof Error ? error.cause : null).data;
      if (badLine === undefined || stop === undefined) throw error;
      return `stops with ${stop.failure.code}`;
    }
  };
}

/** Measures one run. The duration is that of the tool. Then the victim is repaired, so that all writes can be verified on it. */
async function measureRestart(restart: Restart, options: BenchOptions, tool: Work): Promise<Figures> {
  const members = addressesIn(restart.from);
  let [tookMs, longestGapMs] = [0, 0];
  const figures = await measure(
    restart,
    options.distribution,
    options.tickMs,
    async (lab, writeProbe, home) => {
      const zooCfg = join(hostDirectory(lab.directory, victim), 'conf', 'zoo.cfg');
      const original = await readFile(zooCfg);
      const from = performance.now();
      // The engine stops the clients itself, after its last gate.
      let stopped: Promise<void> | undefined;
      const stop = (): Promise<void> => (stopped ??= writeProbe.stop());
      const end = await tool(lab, { ...writeProbe, stop }, home);
      tookMs = performance.now() - from;
      const healthy = members.filter((address) => restart.badLine === undefined || address !== victim);
      await waitServing(lab.cluster, healthy);
      // A gap is known only after the next acknowledged write.
      await sleep(2000);
      await stop();
      // Without the time until the first write, in which the clients connect.
      longestGapMs = (await gapsIn(ledgerIn(home), 0)).reduce(
        (most, gap) => Math.max(most, gap.toMs - gap.fromMs),
        0,
      );
      const platform = zookeeperPlatform(lab.cluster, localTransport());
      const serving = servingOf(await observeServices(platform, members, signal)).length;
      if (restart.badLine !== undefined) await repair(lab, zooCfg, original);
      return `${end}; ${serving} of ${members.length} serve`;
    },
  );
  return { ...figures, tookMs, longestGapMs };
}

async function repair(lab: Lab, zooCfg: string, original: Buffer): Promise<void> {
  if (original.equals(await readFile(zooCfg))) throw new Error(`${zooCfg} did not get the bad line`);
  await orderServer(lab.directory, 'kill', victim);
  await writeFile(zooCfg, original);
  await orderServer(lab.directory, 'start', victim);
  await waitServing(lab.cluster, [victim]);
}

/** Prints a table. A healthy restart has medians; the others mostly wait for a time limit, so they run once. */
export async function compareAnsible(options: BenchOptions): Promise<void> {
  const rows = [
    ['case', 'by', 'lost writes', 'without writes', 'longest gap', 'elections', 'duration', 'end'],
  ];
  for (const restart of restarts.filter(({ name }) => name.includes(options.only))) {
    const tools = [
      { by: 'Ansible, port', work: byAnsible(restart, false) },
      { by: 'Ansible, port and mode', work: byAnsible(restart, true) },
      { by: 'succession', work: byOwnRun(restart, options) },
    ].map((tool) => ({ ...tool, runs: new Array<Figures>() }));
    for (let round = 0; round < (restart.badLine === undefined ? options.rounds : 1); round += 1)
      for (const { work, runs } of tools) runs.push(await measureRestart(restart, options, work));
    for (const { by, runs } of tools)
      rows.push([
        restart.name.replace('ansible: ', ''),
        by,
        String(Math.max(...runs.map(({ lost }) => lost))),
        duration(median(runs.map(({ withoutWritesMs }) => withoutWritesMs))),
        duration(median(runs.map(({ longestGapMs }) => longestGapMs))),
        String(median(runs.map(({ elections }) => elections))),
        duration(median(runs.map(({ tookMs }) => tookMs))),
        [...new Set(runs.map(({ note }) => note))].join(', or '),
      ]);
  }
  if (rows.length === 1) return;
  const head = `ZooKeeper ${options.version}, tickTime ${options.tickMs} ms, 3 clients`;
  process.stdout.write(`\n${head}\n\n${markdownTable(rows).join('\n')}\n`);
}
