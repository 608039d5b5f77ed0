import { expect, test } from 'vitest';
import type { ServerAnswer } from '../../../clients/zookeeper/four-letter-answers.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { compareData } from './same-data.js';

test.each([
  [1005, ['zk1'], []],
  [1005, [], ['zk1']],
  [1006, ['zk1'], ['zk1']],
])(
  'on 3.4, with %i nodes beside 1004 and /zookeeper/config on %j, %j differs',
  async (count, withConfig: string[], differing) => {
    const services = new Map(
      ['zk1', 'zk2', 'zk3'].map((address) => {
        const mode = address === 'zk3' ? 'leader' : 'follower';
        return [address, { address, mode, version: '3.4.14', digestMismatches: null } as ServiceObservation];
      }),
    );
    const ports = {
      observe: async () => services,
      touch: async () => undefined,
      askSrvr: async (address: string) =>
        ({ zxid: '0x2', nodeCount: address === 'zk1' ? count : 1004 }) as ServerAnswer,
      hasConfigNode: async (address: string) => withConfig.includes(address),
    };
    expect((await compareData(ports, services, [])).findings.map(({ host }) => host)).toEqual(differing);
  },
);
