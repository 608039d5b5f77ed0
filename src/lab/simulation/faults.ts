// Stand-ins for crashes and hangs of simulated servers.

import { beginningMs } from './clock.js';
import { type Random, wholeBetween } from './random.js';
import type { SimulatedServers } from './servers.js';

/** A planned fault. Times in ms from the start of the simulation. */
export interface PlannedFault {
  readonly kind: 'crash' | 'hang';
  readonly atMs: number;
  /** Selects one of the servers that run at that time, as a share of them in [0, 1). */
  readonly share: number;
  /** Until the process has restarted or responds again. */
  readonly lastsMs: number;
}

/** No fault before the first observation of the run, in ms. */
const QUIET_MS = 3000;

/** `syncLimit` of DC/OS and of our labs: after this many ticks, a silent follower or leader is dropped. */
const SYNC_LIMIT_TICKS = 5;

/**
 * Faults at random moments within `spanMs`. Half of them are crashes with a restart after 1 to 20 s, as by systemd or
 * Exhibitor. Half are hangs of 1 to 30 s, as by SIGSTOP, a long garbage collection or a full disk.
 */
export function planFaults(count: number, spanMs: number, random: Random): readonly PlannedFault[] {
  return Array.from({ length: count }, (): PlannedFault => {
    const kind = random() < 0.5 ? 'crash' : 'hang';
    return {
      kind,
      atMs: QUIET_MS + wholeBetween(random, 0, Math.max(0, spanMs - QUIET_MS)),
      share: random(),
      lastsMs: wholeBetween(random, 1000, kind === 'crash' ? 20_000 : 30_000),
    };
  });
}

/** Plans the faults. A fault has no effect when no server runs at its time. */
export function inject(servers: SimulatedServers, faults: readonly PlannedFault[], tickMs: number): void {
  for (const fault of faults)
    servers.later(beginningMs + fault.atMs - servers.now, () => strike(servers, fault, tickMs));
}

function strike(servers: SimulatedServers, { kind, share, lastsMs }: PlannedFault, tickMs: number): void {
  const running = [...servers.servers.values()].filter(
    (server) => server.process !== null && !server.process.hangs,
  );
  const victim = running[Math.floor(share * running.length)];
  if (victim === undefined) return;
  const { address, process } = victim;
  if (kind === 'hang') {
    servers.tell('hang', address, `for ${lastsMs} ms`);
    servers.hang(address, SYNC_LIMIT_TICKS * tickMs);
    servers.later(lastsMs, () => {
      if (victim.process === process) servers.wake(address);
    });
    return;
  }
  servers.tell('crash', address, victim.enabled ? `back in ${lastsMs} ms` : 'for good');
  servers.halt(address);
  // If the run stops the server in the meantime, it stays down, as under systemd.
  const { halts } = victim;
  servers.later(lastsMs, () => {
    if (victim.enabled && victim.halts === halts) servers.boot(address);
  });
}
