// Stand-in for the clients that write during a run. Each write is an event, and goes into the ledger.

import type { Address } from '../../model/ensemble.js';
import { GapMeter, noticeableGapMs } from '../../clients/write-probe/gaps.js';
import type { LedgerEntry } from '../../clients/write-probe/ledger.js';
import type { SimulationFacts } from '../../engine/journal/events.js';
import type { WriteProbe } from '../../engine/contract/write-probe.js';
import type { WriteProbeReading, LostWrites } from '../../model/write-probe.js';
import type { SimulatedServers } from './servers.js';

interface SimulatedLoad extends Pick<SimulationFacts, 'clients' | 'pauseMs'> {
  readonly onEntry?: (entry: LedgerEntry) => void;
}

/** After this time, a client without a server tries the next address, in ms. Assumed. */
const RETRY_MS = 100;
/** Pause between two writes of a client while the write probe rests, in ms. */
const REST_MS = 2000;

interface Client {
  readonly index: number;
  via: Address | null;
  number: number;
}

/** Measurements since the last start. */
const newLife = () => ({ meter: new GapMeter(-Infinity, Infinity), acknowledged: 0, unknown: 0 });

export function simulatedWriteProbe(servers: SimulatedServers, load: SimulatedLoad): WriteProbe {
  let addresses: readonly Address[] = [];
  let incarnation = 0;
  let clients: readonly Client[] = [];
  /** Work planned before the last start, stop or wake is dropped. */
  let shift = 0;
  let isResting = false;
  let life = newLife();
  const { service, delays } = servers;
  const note = (entry: LedgerEntry): void => load.onEntry?.(entry);

  const acknowledge = (client: Client, via: Address): void => {
    const at = servers.now;
    service.acknowledged += 1;
    life.acknowledged += 1;
    life.meter.reach(at);
    const gapMs = life.meter.dueForMs();
    if (gapMs > noticeableGapMs) servers.tell('gap', null, `${gapMs} ms`);
    life.meter.acknowledge(at);
    const czxid = `0x${service.epoch.toString(16)}${service.acknowledged.toString(16).padStart(8, '0')}`;
    note({ kind: 'acknowledged', at, client: client.index, number: client.number, via, czxid });
    client.number += 1;
  };
  const breakOff = (client: Client, via: Address): void => {
    life.unknown += 1;
    client.via = null;
    note({ kind: 'unknown', at: servers.now, client: client.index, number: client.number, via, czxid: null });
    client.number += 1;
  };
  const isOpen = (via: Address): boolean => servers.isSeenServing(via) && service.isWritable();

  const workAll = (): void => {
    shift += 1;
    for (const client of clients) work(client, shift);
  };
  const setPace = (rests: boolean): void => {
    isResting = rests;
    const at = servers.now;
    const everyMs = rests ? REST_MS : 0;
    life.meter.pace(at, everyMs);
    note({ kind: 'pace', at, everyMs });
  };

  const work = (client: Client, begun: number): void => {
    const again = (ms: number): void =>
      servers.later(ms, () => {
        if (begun === shift) work(client, begun);
      });
    const { via } = client;
    if (via === null || !isOpen(via)) {
      client.via = nextOf(addresses, via, client.index, isOpen);
      again(client.via === null ? RETRY_MS : delays.reconnectMs());
      return;
    }
    servers.later(delays.writeMs(), () => {
      if (begun !== shift) return;
      if (isOpen(via)) acknowledge(client, via);
      else breakOff(client, via);
      again(isResting ? REST_MS : load.pauseMs);
    });
  };

  return {
    // A simulation leaves nothing behind.
    forgetEarlier: async () => undefined,
    // Its leaders always send all data.
    renewLog: async () => true,
    start: async (given) => {
      addresses = given;
      incarnation += 1;
      const at = servers.now;
      life = newLife();
      life.meter.begin(at);
      note({ kind: 'start', at, root: '/simulation', incarnation: String(incarnation) });
      isResting = false;
      clients = Array.from({ length: load.clients }, (_, index) => ({ index, via: null, number: 0 }));
      workAll();
    },
    moveTo: (given) => {
      addresses = given;
    },
    rest: () => setPace(true),
    wake: async () => {
      if (!isResting) return;
      setPace(false);
      workAll();
    },
    read: (): WriteProbeReading => {
      life.meter.reach(servers.now);
      const { longestGapMs, unavailableMs } = life.meter.read();
      return {
        acknowledged: life.acknowledged,
        unknown: life.unknown,
        readsMissing: 0,
        sinceLastWriteMs: life.acknowledged === 0 ? null : life.meter.dueForMs(),
        longestGapMs,
        unavailableMs,
      };
    },
    verify: async (given) => {
      const silent = given.find((address) => !servers.isSeenServing(address));
      if (silent !== undefined) return { kind: 'unknown', reason: `${silent} does not serve` };
      const members = given.map((address) => missingWrites(servers, address));
      return { kind: 'verified', acknowledged: service.acknowledged, members };
    },
    clear: async () => undefined,
    stop: async () => {
      shift += 1;
      life.meter.reach(servers.now);
      life.meter.end();
      note({ kind: 'stop', at: servers.now });
    },
  };
}

/** The next open address after `last`, in the order of this client. */
function nextOf(
  addresses: readonly Address[],
  last: Address | null,
  index: number,
  isOpen: (address: Address) => boolean,
): Address | null {
  const from = last === null ? index : addresses.indexOf(last) + 1;
  const turned = addresses.map((_, offset) => addresses[(from + offset) % addresses.length] ?? '');
  return turned.find((address) => isOpen(address)) ?? null;
}

function missingWrites(servers: SimulatedServers, address: Address): LostWrites {
  const { service } = servers;
  const lost = service.missing(servers.server(address));
  const examples = lost > 0 ? [`the last of ${service.acknowledged}`] : [];
  return { address, checked: service.acknowledged, lost, examples };
}
