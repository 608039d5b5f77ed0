// Runs in the network of a lab with real Mesos. Writes to the registry until SIGUSR2. Then it looks up each acknowledged
// write, and prints the counts and the agents from before and after. Arguments: the masters, the number of agents.

import { once } from 'node:events';
import { activeAgents, waitUntilComplete } from '../../../tools/bench/dcos/ask-masters.js';
import { countLostRoles, startRegistryWriter, writeRole } from '../../../tools/bench/dcos/registry-writer.js';

const [list = '', agentCount = ''] = process.argv.slice(2);
const masters = list.split(',');

const agentsBefore = await allAgents();
const writer = startRegistryWriter(masters);
const told = once(process, 'SIGUSR2');
process.stderr.write('writing\n');
await told;
const writes = await writer.stop();
const lost = await countLostRoles(writes, masters);
const agentsAfter = await allAgents();
// After a write without a quorum, a leader can answer `GET_HEALTH` and yet refuse all further writes.
const lastWriteFailure = await waitUntilComplete(
  async () => ((await writeRole(masters)) === null ? 'the leader accepts no write after the job' : null),
  20_000,
);
const { roles, longestGapMs } = writes;
process.stdout.write(
  JSON.stringify({
    acknowledged: roles.length,
    lost,
    longestGapMs,
    agentsBefore,
    agentsAfter,
    lastWriteFailure,
  }),
);

async function allAgents(): Promise<readonly string[]> {
  await waitUntilComplete(
    async () => ((await activeAgents(masters)).length < Number(agentCount) ? 'an agent' : null),
    120_000,
  );
  return activeAgents(masters);
}
