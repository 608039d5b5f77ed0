import { expect, test } from 'vitest';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakePlatform, runningMember } from '../../../support/zookeeper/fake-host.js';

/** Java 14 and later print this for an option of Java 8. Only the first line names the cause. */
const refusal = `Unrecognized VM option 'UseConcMarkSweepGC'
Error: Could not create the Java Virtual Machine.
Error: A fatal exception has occurred. Program will exit.`;

test('a seed whose Java refuses an option fails with that option, although the start command succeeds', async () => {
  const start = `mkdir -p {directory}/logs; echo "${refusal}" >{directory}/logs/zookeeper.out`;
  const fake = fakePlatform({ commands: { start } });
  const { ensemble } = fake.cluster;
  for (const member of ensemble) runningMember(fake, member.address);
  const address = '10.0.0.3';
  const target = [...ensemble, { id: 3, address }];
  const outcome = await fake.platform.perform(
    { kind: 'seed', address, id: 200, ensemble, target, stamp: 'run-1/1', leftovers: 'refuse' },
    actionContext(new AbortController().signal),
  );
  expect(outcome).toMatchObject({
    kind: 'failed',
    reason: expect.stringMatching(/10\.0\.0\.3.*Unrecognized VM option 'UseConcMarkSweepGC'/) as string,
  });
});
