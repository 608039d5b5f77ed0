import type { PlatformTraits } from '../../planner/platform-traits.js';

const checks = { kind: 'checks', sentence: 'run the health checks of DC/OS on the masters' };

/** DC/OS 1.9 to 2.2. */
export const dcosTraits: PlatformTraits = {
  name: 'dcos',
  title: 'DC/OS',
  memberNoun: 'master',
  idPolicy: 'sorted',
  addressKind: 'ipv4',
  // The generator refuses other numbers of masters.
  sizes: [1, 3, 5, 7, 9],
  replicated: ['zookeeper', 'mesos-log'],
  // DC/OS 1.9.
  zookeeper: '3.4.8',
  // Exhibitor configures ZooKeeper and restarts it.
  capabilities: {
    seeds: false,
    observers: false,
    upgrade: false,
    restartOptions: false,
    configurationRollOut: true,
    revertServerList: false,
    editableServerList: false,
    foreignPlans: false,
    rehearsalTimes: false,
    limits: 'extended',
  },
  // Scripts restart all services of a host, Exhibitor checks every 30 s, and an install unpacks all packages.
  stepMs: {
    // DC/OS has no seeds.
    seed: 0,
    stop: 60_000,
    fence: 30_000,
    install: 600_000,
    update: 180_000,
    start: 120_000,
    restart: 120_000,
    join: 600_000,
    add: 15_000,
    remove: 15_000,
  },
  usualTasks: {
    beforeRun: [
      { kind: 'preflight', sentence: 'check every master, agent and new member' },
      checks,
      { kind: 'audit', sentence: 'search for hard-coded addresses of outgoing masters' },
      { kind: 'backup', sentence: 'back up the configuration' },
    ],
    beforeListChange: [
      { kind: 'configure', sentence: 'generate the new configuration' },
      { kind: 'download', sentence: 'download the new configuration on the masters that stay' },
    ],
    afterStage: [{ kind: 'certificates', sentence: 'check the certificates of the new members' }, checks],
    afterLastListChange: [
      {
        kind: 'agents',
        sentence:
          'give the new list of masters to the agents; also earlier, if they would have no living master otherwise',
      },
    ],
    afterRun: [
      { kind: 'dns', sentence: 'wait until the DNS names resolve to the new masters' },
      { kind: 'soak', sentence: 'watch the ensemble' },
    ],
  },
  newAddresses: {
    rule: 'vendor-unsupported',
    message:
      'The vendor of DC/OS does not support masters with new addresses. It supports a new machine with the old address.',
    remedy:
      'If the new machine can use the old address, rebuild the master instead. Server ids and server lists stay the same.',
  },
  clearHost: 'remove DC/OS and its data from',
};
