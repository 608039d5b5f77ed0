// The process of the server in a pod.

import { sendFourLetterWord } from '../../../clients/zookeeper/four-letter.js';
import { knownServer } from '../../../servers/host/cluster-spec.js';
import type { PodContext } from './pod-context.js';

/** Sends SIGTERM, without the `preStop` hook. The end of the container can break the connection, so the answer says nothing. */
export async function endServer({ hosts, address, context }: PodContext): Promise<void> {
  const script = `pid=$(${knownServer(hosts.cluster, address).commands.running}\n) && kill "$pid"`;
  await hosts.transport.run(address, script, { timeoutMs: 10_000, signal: context.signal });
}

/** Null: it answers at its client port. */
export async function whyNotListening({
  hosts,
  address,
  context: { signal },
}: PodContext): Promise<string | null> {
  const { dial, clientPort, access } = hosts.reach;
  const srvr = await sendFourLetterWord(dial(address), clientPort(address), 'srvr', {
    timeoutMs: 2000,
    signal,
    access,
  });
  if (srvr.kind === 'answered') return srvr.text === '' ? 'its server does not answer yet' : null;
  return srvr.kind === 'refused'
    ? 'its server does not listen yet'
    : `its server does not answer: ${srvr.reason}`;
}
