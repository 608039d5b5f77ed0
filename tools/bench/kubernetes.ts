// What 18 kazoo clients see during a restart and a change of size on Kubernetes: by the usual command, and by Succession.
//
// npm run bench:kubernetes [-- --job restart,5-3,3-5,1-3] [--rounds 3]

import { once } from 'node:events';
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { type KazooVerdict, KubernetesLab, onChartRequests } from '../kubernetes-lab/lab.js';
import { sleep } from './measure.js';
import { median } from './rounds.js';

const { values } = parseArgs({
  options: {
    job: { type: 'string', default: 'restart,5-3,3-5,1-3' },
    rounds: { type: 'string', default: '3' },
  },
});
const bin = join(import.meta.dirname, '../../bin/succession');
const clients = 18;
const lab = await KubernetesLab.start();

/** A restart keeps the size. */
interface Job {
  readonly namespace: string;
  readonly from: number;
  readonly to: number;
}

const kubectl = ({ namespace }: Job, ...args: readonly string[]): Promise<string> =>
  lab.admin(['kubectl', `--namespace=${namespace}`, ...args]);

async function byUsualCommand(job: Job): Promise<void> {
  if (job.from === job.to) await kubectl(job, 'rollout', 'restart', 'statefulset/zk');
  else await lab.helm(job.namespace, { replicas: job.to });
  await kubectl(job, 'rollout', 'status', 'statefulset/zk', '--timeout=10m');
}

/** The operator makes each change of the chart at once. */
async function bySuccession(job: Job): Promise<void> {
  const { namespace, from, to } = job;
  const file = join(lab.folder, `${namespace}.yaml`);
  const environment = [
    `KUBECONFIG=${await lab.account(namespace, 'restart')}`,
    `SUCCESSION_HOME=${file}.home`,
  ];
  const succession = async (...args: readonly string[]): Promise<void> => {
    const child = lab.spawn('laptop.sh', ['env', ...environment, bin, ...args]);
    onChartRequests(child, (size) => void lab.helm(namespace, { ...size, updateStrategy: 'OnDelete' }));
    const [said] = await Promise.all([child.stderr && text(child.stderr), once(child, 'close')]);
    if (child.exitCode !== 0) throw new Error(`succession ${args.join(' ')} has failed:\n${said}`);
  };
  await succession(
    'init',
    '--statefulset=zk',
    `--namespace=${namespace}`,
    '--name=zk',
    `--output-file=${file}`,
  );
  // As the DNS of the lab.
  await appendFile(file, '  dnsSeconds: 5\n');
  const change = from === to ? '--restart' : `--replicas=${to}`;
  await succession('apply', change, `--cluster=${file}`, '--yes', '--confirm=zk');
}

async function withNewTemplate(job: Job): Promise<void> {
  await lab.helm(job.namespace, { updateStrategy: 'OnDelete', settings: 'maxClientCnxns=100' });
  await bySuccession(job);
}

async function whenServing(job: Job, members: number): Promise<void> {
  const srvr = (pod: number): Promise<string> =>
    kubectl(job, 'exec', `zk-${pod}`, '--', 'sh', '-c', 'printf srvr | nc -w 2 127.0.0.1 2181').catch(
      () => '',
    );
  for (let pod = 0; pod < members; pod += 1) while (!(await srvr(pod)).includes('Mode: ')) await sleep(1000);
}

async function measured(
  job: Job,
  way: typeof bySuccession,
): Promise<KazooVerdict & { readonly seconds: number }> {
  await lab.helm(job.namespace, { replicas: job.from }, '--wait');
  await whenServing(job, job.from);
  const verdict = await lab.writer(job.namespace, Math.min(job.from, job.to), job.to, clients);
  const startMs = performance.now();
  await way(job);
  await whenServing(job, job.to);
  const seconds = Math.round((performance.now() - startMs) / 1000);
  const seen = await verdict();
  await lab.admin(['helm', 'uninstall', 'zk', `--namespace=${job.namespace}`]);
  return { ...seen, seconds };
}

const row = (...cells: readonly string[]): void => void process.stdout.write(`| ${cells.join(' | ')} |\n`);

try {
  row(
    'change',
    'by',
    'elections',
    'seconds without writes',
    'ratio',
    'writes lost',
    `sessions lost of ${clients}`,
    'longest wait of a client',
    'duration',
  );
  for (const name of values.job.split(',')) {
    const [from = 3, to = 3] = name === 'restart' ? [] : name.split('-').map(Number);
    let usualSeconds: number | undefined;
    for (const [by, way] of [
      ['usual', byUsualCommand],
      ['succession', bySuccession],
      ...(from === to ? ([['new-template', withNewTemplate]] as const) : []),
    ] as const) {
      const runs: Awaited<ReturnType<typeof measured>>[] = [];
      for (let round = 0; round < Number(values.rounds); round += 1)
        runs.push(await measured({ namespace: `${by}-${name}-${round}`, from, to }, way));
      const each = (figure: (run: (typeof runs)[number]) => number | string): string =>
        runs.map(figure).join(', ');
      const seconds = median(runs.map((run) => run.secondsWithoutWrites));
      usualSeconds ??= seconds;
      row(
        name,
        by,
        each((run) => run.elections),
        each((run) => run.secondsWithoutWrites),
        usualSeconds === 0 ? '–' : (seconds / usualSeconds).toFixed(2),
        each((run) => `${Math.max(...run.lost)} of ${run.acknowledged}`),
        each((run) => run.sessionsLost),
        each((run) => run.longestWaitSeconds),
        `${median(runs.map((run) => run.seconds))} s`,
      );
    }
  }
} finally {
  await lab.end();
}
