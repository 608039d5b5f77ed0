// Starts the observer for one try, and checks the end of that try.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { configurationPath } from '../../existing-ensembles/service.js';
import type { Tried } from '../campaign.js';
import type { Message } from '../observer/messages.js';
import type { Findings } from '../observer/rules.js';
import { type Hosts, members, otherMachine } from './hosts.js';

/** The process of the observer. */
export interface Observer {
  readonly tell: (message: Message) => Promise<Findings>;
  /** Tells it where the run is. `record`: as `held-command.mjs` names it. */
  readonly follow: (record: string) => Promise<void>;
  readonly end: () => Promise<void>;
}

/** After these records, a run observes the cluster again before it acts. */
const beforeGate = ['run-started', 'run-resumed', 'rollback-started', 'step-acted'];

/** Resolves when it has written through each member. */
export async function startObserver(hosts: Hosts, size: number = members.length): Promise<Observer> {
  const [program, ...args] = hosts.enter(otherMachine);
  const main = [process.execPath, '--import', 'tsx', join(import.meta.dirname, '../observer/main.ts')];
  const child = spawn(program, [...args, ...main, hosts.networks, String(size), ...hosts.servers], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const gone = once(child, 'exit');
  const waiting: ((findings: Findings) => void)[] = [];
  child.on('message', ({ number, findings }: { number: number; findings: Findings }) =>
    waiting[number]?.(findings),
  );
  const tell = (message: Message): Promise<Findings> =>
    new Promise((resolve, reject) => {
      child.send({ number: waiting.push(resolve) - 1, message });
      void gone.then(() => reject(new Error('the observer has ended')));
    });
  await tell({ kind: 'verify', members: hosts.servers.slice(0, size) });
  return {
    tell,
    follow: async (record) => {
      if (record.startsWith('step-intent')) await tell({ kind: 'action' });
      if (beforeGate.some((kind) => record.startsWith(kind))) await tell({ kind: 'wait' });
    },
    end: async () => {
      child.kill('SIGKILL');
      await gone;
    },
  };
}

/** The findings of the observer, and how the hosts differ from a whole ensemble of `expected`, by id. `off`: hosts without power. */
export async function verdict(
  hosts: Hosts,
  observer: Observer,
  expected: readonly string[],
  off: readonly string[] = [],
): Promise<Tried> {
  const { faults, lostWrites } = await observer.tell({ kind: 'verify', members: expected });
  const list = expected.map((member, index) => `server.${index + 1}=${member}:2888:3888`).join('\n');
  const differences = await Promise.all(
    hosts.servers
      .filter((host) => !off.includes(host))
      .map(async (host) => {
        const isMember = expected.includes(host);
        const files = isMember ? `grep ^server ${configurationPath} | sort` : ':';
        const seen = await hosts.on(host, `systemctl is-enabled zookeeper; ${files}`);
        return seen === (isMember ? `enabled\n${list}\n` : 'disabled\n')
          ? []
          : [`whole-ensemble: ${host}: ${seen}`];
      }),
  );
  return { faults: [...faults, ...differences.flat()], lostWrites };
}
