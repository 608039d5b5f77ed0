import type { PlatformTraits } from '../../planner/platform-traits.js';

export const zookeeperTraits: PlatformTraits = {
  name: 'zookeeper',
  title: 'ZooKeeper ensemble',
  memberNoun: 'server',
  idPolicy: 'explicit',
  addressKind: 'ip-or-host-name',
  sizes: [1, 2, 3, 4, 5, 6, 7, 8, 9],
  replicated: ['zookeeper'],
  zookeeper: '3.8',
  capabilities: {
    seeds: true,
    observers: true,
    upgrade: true,
    restartOptions: true,
    configurationRollOut: false,
    revertServerList: true,
    recovery: true,
    editableServerList: true,
    foreignPlans: true,
    rehearsalTimes: true,
    limits: 'standard',
  },
  // The script, the start of Java and the way back into the ensemble, as in our own runs with few data.
  stepMs: {
    seed: 6000,
    stop: 2000,
    fence: 1000,
    install: 4000,
    update: 4000,
    start: 4000,
    restart: 4000,
    join: 4000,
    add: 1000,
    remove: 1000,
  },
  // Three ticks of the usual length.
  holdMs: 6000,
  supervised: null,
  usualTasks: null,
  newAddresses: null,
  clearHost: 'clear the data directory on',
};
