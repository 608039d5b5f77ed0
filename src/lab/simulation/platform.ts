// Stand-in for a platform: the engine observes and changes simulated servers through it.

import type { Address, Ensemble, Member } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import type { Action } from '../../engine/contract/action.js';
import type { HostObservation, HostQuestions } from '../../engine/contract/observation.js';
import type { Outcome, Platform } from '../../engine/contract/platform.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { versionText } from './committed-list.js';
import { simulatedExamination } from './readings.js';
import { describeList, isSeed, type SimulatedServer } from './server.js';
import type { SimulatedServers } from './servers.js';
import type { StepKind } from '../../model/stage.js';

/** Time limit for a silent service, in ms, as in `Platform.observeService`. */
const SILENCE_MS = 2000;

export function simulatedPlatform(servers: SimulatedServers): Platform {
  let silentSince = -Infinity;
  return {
    observeService: async (address) => {
      const report = simulatedService(servers, address);
      // Services are queried concurrently: the first wait is the wait for all silent ones.
      if (report.port === 'silent' && silentSince !== servers.now) {
        servers.advance(SILENCE_MS);
        silentSince = servers.now;
      }
      return { ...report, at: servers.now };
    },
    observeHost: async (address, _signal, questions) => hostOf(servers, address, questions),
    examine: async (request) =>
      simulatedExamination(servers, request, (address) => simulatedService(servers, address)),
    // A simulated server has no files.
    keepFiles: async () => ({ kind: 'no-data' }),
    furtherConditions: async () => [],
    dependent: null,
    seeds: {
      removeBeside: async () => undefined,
      observe: async (address) => {
        const { second, isolated } = servers.server(address);
        if (second === null) return null;
        const epoch = servers.now >= second.completeAt ? servers.service.epoch : 0;
        const unknown = { receivedBytes: null, totalBytes: null, logs: [], refusal: null };
        return {
          running: true,
          connection: isolated ? { kind: 'searching' } : { kind: 'connected', id: 'second' },
          epoch,
          ...unknown,
        };
      },
    },
    perform: async (action: Action) => perform(servers, action),
    roundTrip: async (addresses) => {
      const bad = addresses.find(
        (address) => !servers.isSeenServing(address) && !servers.isSeenObserving(address),
      );
      return bad === undefined
        ? { kind: 'passed' }
        : { kind: 'failed', address: bad, reason: 'the write did not come back' };
    },
  };
}

/** The word for each action in the events of a simulation and in its evidence. */
export const actionWords: Readonly<Record<Action['kind'], StepKind>> = {
  stop: 'stop',
  retire: 'stop',
  fence: 'fence',
  start: 'start',
  seed: 'seed',
  'seed-beside': 'seed',
  'discard-seed': 'fence',
  'seed-moving': 'seed',
  move: 'move',
  install: 'install',
  'install-moved': 'install',
  join: 'join',
  'write-list': 'update',
  'switch-list': 'update',
  restart: 'update',
  upgrade: 'update',
  reboot: 'update',
  'add-voter': 'add',
  'remove-voter': 'remove',
  'change-observers': 'update',
};

function perform(servers: SimulatedServers, action: Action): Outcome {
  const { address } = action;
  const kind = actionWords[action.kind];
  servers.tell('act', address, kind);
  for (const command of simulatedScript(servers, action)) {
    servers.advance(servers.delays.actionMs());
    const refusal = command();
    if (refusal === null) continue;
    servers.tell('done', address, `${kind} failed: ${refusal}`);
    return { kind: 'failed', reason: refusal, evidence: [], remedy: 'look' };
  }
  servers.tell('done', address, kind);
  return { kind: 'done', evidence: [`did ${kind} ${address}`] };
}

export function simulatedService(servers: SimulatedServers, address: Address): ServiceObservation {
  const { process, listVersion, diverged } = servers.server(address);
  const { epoch, electedAt } = servers.service;
  const keepsList = servers.service.committed !== null;
  const observes = servers.isSeenObserving(address);
  const serves = observes || servers.isSeenServing(address);
  const leads = serves && servers.leader === address;
  const mode = !serves
    ? null
    : observes
      ? 'observer'
      : !leads
        ? 'follower'
        : process?.list.length === 1
          ? 'standalone'
          : 'leader';
  const version = process?.version ?? servers.version;
  const modern = familyOf(version) === '3.5.4';
  const followers = servers.serving.filter((member) => servers.isSeenServing(member)).length - 1;
  // One write every 20 ms since the election.
  const applied = Math.max(1, Math.floor((servers.now - electedAt) / 20));
  const port = process === null || process.phase === 'java' ? 'refused' : process.hangs ? 'silent' : 'open';
  return {
    address,
    port,
    mode,
    zxid: serves ? `0x${epoch.toString(16)}${applied.toString(16).padStart(8, '0')}` : null,
    epoch: serves ? epoch : null,
    version: serves ? version : null,
    // A standalone server reports id 0 and no list (seen on 3.4.8 and 3.8.0).
    serverId: mode === 'standalone' ? 0 : serves ? (process?.serverId ?? null) : null,
    ensemble: serves && modern && mode !== 'standalone' ? (process?.list ?? null) : null,
    listVersion: !modern ? null : keepsList ? versionText(listVersion ?? 0) : '0x0',
    syncedFollowers: mode === 'leader' ? followers : null,
    leaderUptimeMs: leads ? servers.now - electedAt : null,
    digestMismatches: serves && modern ? (process?.mismatches ?? 0) + (diverged ? applied : 0) : null,
    evidence: port === 'open' ? (mode ?? 'not serving') : port,
  };
}

function hostOf(servers: SimulatedServers, address: Address, questions?: HostQuestions): HostObservation {
  const { list, observers, listVersion, serverId, isBlocked, stamp, hasFiles, enabled, process, second } =
    servers.server(address);
  return {
    kind: 'observed',
    address,
    running: process !== null,
    process: process === null ? null : String(process.startedAt),
    ...(process?.isOutdated === true ? { isBehind: true } : {}),
    enabled: process === null || questions?.boot === true ? enabled : null,
    start: isBlocked || (process === null && serverId === null) ? 'blocked' : 'allowed',
    serverId,
    ensemble: list,
    observers: [...observers, ...ownSeedLine(servers.server(address))],
    listVersion: listVersion === null ? null : versionText(listVersion),
    stamp,
    hasData: hasFiles,
    ...(second && {
      secondServer: { stamp: second.stamp, running: true, isComplete: servers.now >= second.completeAt },
    }),
  };
}

/** The `zoo.cfg` of a seed lists the seed as an observer. */
function ownSeedLine(server: SimulatedServer): readonly Member[] {
  const { address, serverId: id, listVersion, observers } = server;
  const isListed = observers.some((observer) => observer.id === id);
  return id !== null && id > 0 && listVersion === null && isSeed(server) && !isListed
    ? [{ id, address }]
    : [];
}

/** One command of a script. Returns the error, or null. */
type ScriptCommand = () => string | null;

function always(work: () => void): ScriptCommand {
  return () => {
    work();
    return null;
  };
}

/** A real script saves the name of the running process before it changes a file that the process has read. */
function outdating(server: SimulatedServer, command: ScriptCommand): ScriptCommand {
  const files = (): string =>
    JSON.stringify([server.list, server.observers, server.serverId, server.isBlocked]);
  return () => {
    const before = files();
    const error = command();
    // A server that writes its list itself gets each change while it runs.
    if (server.process !== null && server.listVersion === null && files() !== before)
      server.process.isOutdated = true;
    return error;
  };
}

/** The commands of each script of `platforms/zookeeper`, in the same order. A crash can happen between any two. */
export function simulatedScript(servers: SimulatedServers, action: Action): readonly ScriptCommand[] {
  const { address } = action;
  const server = servers.server(address);
  const stop = always(() => servers.halt(address));
  const start = always(() => servers.boot(address));
  const enable = always(() => {
    server.isBlocked = false;
    servers.setAtBoot(address, 'on');
  });
  const block = outdating(
    server,
    always(() => (server.isBlocked = server.serverId !== null)),
  );
  const configure = (ensemble: Ensemble): ScriptCommand =>
    outdating(
      server,
      always(() => servers.configure(address, ensemble)),
    );
  const restart = always(() => {
    if (server.process !== null && describeList(server.process.list) !== describeList(server.list))
      servers.halt(address);
  });
  // A seed that runs restarts, unless it is receiving the data: the operator can have corrected its host.
  const restartSeed = always(() => {
    const { process, isolated, list } = server;
    if (process === null) return;
    const isReceiving = process.phase === 'apart' && !process.observes && !isolated;
    if (!isReceiving || describeList(process.list) !== describeList(list)) servers.halt(address);
  });
  const removeSeed = always(() => {
    servers.wipe(address);
    server.list = null;
  });
  switch (action.kind) {
    case 'stop':
      return [stop];
    case 'retire':
      return [block, stop];
    case 'seed-moving':
    case 'move':
    case 'install-moved':
      return [() => 'a simulated server has only one machine'];
    case 'seed-beside':
      return [always(() => servers.startSecond(address, action.stamp))];
    case 'seed':
      return [
        ...emptyDisk(servers, action),
        always(() => servers.configureSeed(address, action.id, action.ensemble)),
        enable,
        restartSeed,
        start,
      ];
    case 'fence':
    case 'discard-seed':
      return [
        ...(action.kind === 'discard-seed' ? [stop, removeSeed] : []),
        block,
        always(() => servers.setAtBoot(address, 'off')),
        () => (server.process === null ? null : 'it still runs'),
      ];
    case 'start':
      return [enable, start];
    case 'add-voter':
    case 'remove-voter':
    case 'change-observers':
      return [() => servers.service.changeList(action.from, action.ensemble)];
    case 'join': {
      const write = always(() => {
        if (server.process === null) servers.configure(address, action.ensemble);
      });
      return [...(action.leftovers === 'keep' ? [] : emptyDisk(servers, action)), write, enable, start];
    }
    case 'write-list':
      return [always(() => servers.configure(address, action.ensemble)), listObservers(servers, action)];
    case 'switch-list':
      return [
        configure(action.ensemble),
        outdating(server, listObservers(servers, action)),
        enable,
        stop,
        start,
      ];
    // A simulated host has no boot, so a reboot is a restart.
    case 'reboot':
    case 'restart':
    case 'upgrade': {
      const isRepeated = action.kind !== 'reboot' && action.isRepeated === true;
      if (server.stamp === action.stamp && !isRepeated) return [start];
      const removeStamp = always(() => (server.stamp = null));
      const finish = always(() => {
        if (action.kind === 'upgrade') server.version = action.versions.to;
        server.stamp = action.stamp;
      });
      const unfence = server.isBlocked ? [enable] : [];
      return [
        ...(isRepeated ? [removeStamp] : []),
        ...unfence,
        configure(action.ensemble),
        stop,
        finish,
        start,
      ];
    }
    case 'install':
      return [
        ...(action.leftovers === 'keep' ? [] : emptyDisk(servers, action)),
        always(() => {
          if (server.process !== null && isSeed(server.process)) servers.halt(address);
        }),
        configure(action.ensemble),
        ...(action.leftovers === 'keep' ? [always(() => (server.stamp = action.stamp))] : []),
        enable,
        restart,
        start,
      ];
  }
}

/** If the ensemble manages its server list, all serving members get the observers at once. */
function listObservers(
  servers: SimulatedServers,
  { address, observers }: Extract<Action, { kind: 'write-list' | 'switch-list' }>,
): ScriptCommand {
  return always(() => {
    if (observers === 'unchanged') return;
    const others = servers.service.committed === null ? [] : servers.serving;
    for (const member of [address, ...others]) servers.server(member).observers = observers;
  });
}

/** A disk that has the stamp already stays as it is. */
function emptyDisk(
  servers: SimulatedServers,
  { address, stamp, leftovers }: Extract<Action, { kind: 'seed' | 'install' | 'join' }>,
): readonly ScriptCommand[] {
  const server = servers.server(address);
  if (server.stamp === stamp) return [];
  const wipe: ScriptCommand = () => {
    if (server.process !== null) return 'another server runs here';
    if (server.hasFiles && leftovers === 'refuse') return 'it holds data';
    server.stamp = null;
    return null;
  };
  return [wipe, always(() => servers.wipe(address, stamp)), always(() => (server.stamp = stamp))];
}
