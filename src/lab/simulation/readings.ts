// Stand-in for the examination of hosts. The real rules judge these readings. A simulated server has no transaction logs,
// key stores or firewall, so the checks that would ask a host for them do not apply.

import type { Examination, ExamRequest } from '../../engine/contract/examination.js';
import { weakensMember } from '../../engine/contract/member-checks.js';
import type { HostUnknown } from '../../engine/contract/observation.js';
import { findingsIn, notApplicable } from '../../engine/contract/verdict.js';
import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { withPlatformCheck } from '../../servers/checks/timed-out-checks.js';
import { ruleVerdicts, eachMember } from '../../servers/checks/rules.js';
import { hostRemedy } from '../../servers/checks/host-remedy.js';
import type { KnownHost } from '../../servers/host/run-script.js';
import { serverSchema, type CheckedMember } from '../../servers/member/read-server.js';
import { type SimulatedServer, bareServer } from './server.js';
import { SimulatedServers } from './servers.js';

export function simulatedExamination(
  servers: SimulatedServers,
  request: ExamRequest,
  serviceOf: (address: Address) => ServiceObservation,
): Examination {
  const answers = request.members
    .map((address) => {
      const server = servers.servers.get(address);
      const service = server === undefined ? soundObserver(address) : serviceOf(address);
      return { service, reading: readingOf(server ?? bareServer(address), service) };
    })
    .filter(({ service }) => request.depth !== 'causes' || service.mode === null);
  const ofRules = ruleVerdicts(answers, [], request);
  const none = eachMember(answers, () => notApplicable);
  const verdicts = {
    history: none,
    // This check asks only the client ports.
    'same-data': new Map(answers.map(({ service }) => [service.address, notApplicable])),
    'key-files': none,
    peers: none,
    data: none,
    ...ofRules,
  };
  // It has no log either, which could show a cause.
  const checks = {
    isDeep: false,
    dataCompared: 'nothing',
    findings: findingsIn(ofRules).filter(weakensMember),
  } as const;
  return { ...withPlatformCheck({ checks, verdicts }, request, new Map()), problems: [], used: [] };
}

/** The observers that an ensemble has at the start are not simulated. */
function soundObserver(address: Address): ServiceObservation {
  const none = { zxid: null, epoch: null, version: null, serverId: null, ensemble: null, listVersion: null };
  const uncounted = { syncedFollowers: null, leaderUptimeMs: null, digestMismatches: null };
  return { address, port: 'open', mode: 'observer', evidence: 'observer', ...none, ...uncounted };
}

const soundHost = serverSchema.parse({
  user: ['root'],
  logs: ['0'],
  snapshots: ['1'],
  snapshotBytes: ['0'],
  allSnapshotBytes: ['0'],
});

function readingOf(
  server: SimulatedServer,
  service: ServiceObservation,
): KnownHost<CheckedMember> | HostUnknown {
  const { address, process, hasHiddenDefect } = server;
  if (server.lostReadings > 0) {
    server.lostReadings -= 1;
    return {
      kind: 'unknown',
      address,
      obstacle: 'no-answer',
      cause: 'timeout',
      reason: 'the reading has timed out',
    };
  }
  return {
    kind: 'known',
    address,
    service,
    host: {
      ...soundHost,
      ...((process !== null || service.mode !== null) && {
        account: 'zookeeper',
        access: { kind: 'good', path: '' },
      }),
      ...(hasHiddenDefect && { currentEpoch: '' }),
    },
    settings: new Map(),
    paths: { data: '/data', log: '/data', configuration: '/conf/zoo.cfg' },
    ports: { clientPort: 2181, electionPort: 3888 },
    shell: { script: () => '', dial: address },
    remedy: hostRemedy,
  };
}
