import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { settingTasks } from '../../../../src/platforms/zookeeper/tasks/setting-tasks.js';
import { localTransport } from '../../../../src/remote/local.js';
import { testTask } from '../../../support/dcos/task-context.js';
import { socketServer } from '../../../support/network/local-servers.js';
import { planFrom, zookeeperRequest } from '../../../support/run-model/plan-request.js';
import { fakePlatform, put, runningMember } from '../../../support/zookeeper/fake-host.js';

const address = '10.0.0.1';
const refused = (seen: string) => ({
  kind: 'refused',
  failure: { ignoredAs: 'settings', seen: [expect.stringContaining(seen)] },
});

test.each([
  [80, 80, { kind: 'done', evidence: [expect.stringContaining('the server reports maxClientCnxns=80')] }],
  [80, 5, refused('reports maxClientCnxns=5')],
  [5, 80, refused('no longer has maxClientCnxns=80')],
])(
  'after --set maxClientCnxns=80, zoo.cfg has %i and the server has %i',
  async (written, reported, reading) => {
    const server = await socketServer((socket) =>
      socket.once('data', () => socket.end(`maxClientCnxns=${reported}\n`)),
    );
    onTestFinished(server.close);
    const fake = fakePlatform({ clientPort: server.port });
    put(
      join(fake.home(address), 'conf/zoo.cfg'),
      `${runningMember(fake, address)}\nmaxClientCnxns=80\nmaxClientCnxns=${written}\n`,
    );
    const { stages } = planFrom({
      ...zookeeperRequest,
      current: [1, 2, 3].map((id) => ({ id, address: `10.0.0.${id}` })),
      change: { kind: 'restart', members: [], work: { settings: { maxClientCnxns: '80' } } },
    });
    const tasks = settingTasks(fake.cluster, localTransport(), ['10.0.0.2', '10.0.0.3']);
    const [task] = stages.flatMap((stage) => tasks.afterStage(stage, null));
    expect(await task?.check(testTask().context)).toMatchObject(reading);
  },
);
