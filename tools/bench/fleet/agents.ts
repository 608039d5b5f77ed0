// Measures the round over the agents of DC/OS on a fleet of real SSH hosts. As root.
//
// npm run bench:agents [-- --only cpu,ansible,xargs,faults,simulation,thousand] [-- --rounds 3]
//
// `--concurrency 67` applies to `thousand`. `--ansible /usr/bin/ansible-playbook` compares with that program.

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { duration } from '../../../src/model/duration.js';
import { tenThousandAgents } from '../../../test/support/dcos/ten-thousand-agents.js';
import { roundWithFaults } from './fleet-faults.js';
import { type FleetMeasure, prepareRound, runOnFleet } from './fleet-run.js';
import { type Fleet, startFleet } from './fleet.js';
import { median } from '../rounds.js';

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    ansible: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    concurrency: { type: 'string', default: '64' },
  },
});

type Way = () => Promise<FleetMeasure>;

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

async function onFleet(count: number, work: (fleet: Fleet) => Promise<void>): Promise<void> {
  const fleet = await startFleet(count);
  writeFileSync(join(fleet.folder, 'list'), `${fleet.agents.join('\n')}\n`);
  try {
    await work(fleet);
  } finally {
    await fleet.end();
  }
}

/** A whole round with its journal and its canary. Throws unless each agent has the configuration after one login. */
function succession(fleet: Fleet, concurrency: number, work?: string): Way {
  return async () => {
    const { command, target } = await prepareRound(fleet, { agentsRollout: { concurrency } }, work);
    const logins = fleet.agents.map(fleet.logins);
    const end = await runOnFleet(fleet, command);
    const wrong = fleet.agents.find(
      (agent, index) => !fleet.has(agent, target) || fleet.logins(agent) - 1 !== logins[index],
    );
    if (wrong !== undefined) throw new Error(`${wrong} is not done after one login: ${end.output}`);
    return end;
  };
}

/** The newest version for Python 3.11 in December 2026. Debian 12 has 2.14, whose support ended in 2024. */
const ansibleCore = 'ansible-core==2.19.15';

/** Installs Ansible into the fleet's folder, unless `--ansible` names a program. Returns the path of `ansible-playbook`. */
function ansibleProgram({ folder }: Fleet): string {
  if (values.ansible !== undefined) return values.ansible;
  const environment = join(folder, 'python');
  execFileSync('python3', ['-m', 'venv', environment], { stdio: 'inherit' });
  execFileSync(join(environment, 'bin/pip'), ['install', '--quiet', ansibleCore], { stdio: 'inherit' });
  return join(environment, 'bin/ansible-playbook');
}

/** With pipelining and open connections, without facts. */
function ansible(fleet: Fleet, program: string, forks: number): Way {
  const playbook = fileURLToPath(new URL('ansible-round.yml', import.meta.url));
  const env = {
    ANSIBLE_PIPELINING: 'True',
    ANSIBLE_SSH_ARGS: `-F ${fleet.sshConfig} -o ControlMaster=auto -o ControlPersist=60s`,
    ANSIBLE_HOME: join(fleet.folder, 'ansible'),
    ANSIBLE_PYTHON_INTERPRETER: '/usr/bin/python3',
  };
  return () => runOnFleet(fleet, [program, '-f', String(forks), '-i', 'list', playbook], { env });
}

/** Each round runs every way once, and the next one begins with another. Returns the runs of each way. */
async function interleaved(...ways: readonly Way[]): Promise<readonly (readonly FleetMeasure[])[]> {
  const all = ways.map((way) => ({ way, runs: new Array<FleetMeasure>() }));
  for (let round = 0; round < Number(values.rounds); round += 1)
    for (const { way, runs } of round % 2 === 0 ? all : all.toReversed()) {
      const end = await way();
      if (end.status !== 0) throw new Error(`status ${end.status}: ${end.output.slice(-2000)}`);
      runs.push(end);
    }
  return all.map(({ runs }) => runs);
}

function figures(runs: readonly FleetMeasure[], agents: number): string {
  const of = (key: 'cpuMs' | 'wallMs' | 'processes'): number => median(runs.map((run) => run[key]));
  const cpu = `${(of('cpuMs') / agents).toFixed(1)} ms of client CPU an agent`;
  return `${cpu}, ${(of('wallMs') / 1000).toFixed(1)} s, at most ${of('processes')} processes`;
}

function ratio(
  above: readonly FleetMeasure[],
  below: readonly FleetMeasure[],
  key: 'cpuMs' | 'wallMs',
): string {
  return median(above.map((run, index) => run[key] / (below[index]?.[key] ?? Number.NaN))).toFixed(2);
}

const parts: Readonly<Record<string, () => Promise<void>>> = {
  cpu: async () => {
    for (const [count, concurrency] of [
      [50, 8],
      [200, 64],
      [1000, 64],
    ] as const)
      await onFleet(count, async (fleet) => {
        const [own = []] = await interleaved(succession(fleet, concurrency));
        say(`${count} agents, ${concurrency} at once: ${figures(own, count)}`);
      });
  },
  ansible: () =>
    onFleet(50, async (fleet) => {
      const program = ansibleProgram(fleet);
      const [own = [], other = []] = await interleaved(succession(fleet, 8), ansible(fleet, program, 8));
      say(`50 agents, 8 at once: succession ${figures(own, 50)}; Ansible ${figures(other, 50)}`);
      // The build of Python changes the cost of Ansible.
      const about = execFileSync(program, ['--version'], { encoding: 'utf8' }).split('\n');
      say(about.filter((line) => /core|python version/.test(line)).join(','));
      say(
        `Ansible : succession: CPU ${ratio(other, own, 'cpuMs')}, wall time ${ratio(other, own, 'wallMs')}`,
      );
    }),
  xargs: () =>
    onFleet(200, async (fleet) => {
      const command = [
        'xargs',
        '-a',
        'list',
        '-P',
        '64',
        '-I{}',
        'ssh',
        '-F',
        fleet.sshConfig,
        '{}',
        'sleep 5',
      ];
      const [own = [], other = []] = await interleaved(succession(fleet, 64, 'sleep 5'), () =>
        runOnFleet(fleet, command),
      );
      say(`200 agents, 64 at once, 5 s each: succession ${figures(own, 200)}; xargs ${figures(other, 200)}`);
      say(`succession : xargs: wall time ${ratio(own, other, 'wallMs')}`);
    }),
  faults: () =>
    onFleet(100, async (fleet) =>
      say(`100 agents with faults: ${(await roundWithFaults(fleet)).join('; ')}`),
    ),
  simulation: async () => say(`10,000 simulated agents: ${JSON.stringify(await tenThousandAgents(1))}`),
  thousand: () =>
    onFleet(1000, async (fleet) => {
      const [own = []] = await interleaved(succession(fleet, Number(values.concurrency), 'sleep 60'));
      const times = own.map(({ wallMs }) => duration(wallMs)).join(', ');
      say(`1000 agents, ${values.concurrency} at once, 60 s each: ${figures(own, 1000)}; runs: ${times}`);
    }),
};

for (const name of values.only?.split(',') ?? Object.keys(parts)) {
  const part = parts[name];
  if (part === undefined)
    throw new Error(`--only: there is no ${name}; choose from ${Object.keys(parts).join(', ')}`);
  await part();
}
