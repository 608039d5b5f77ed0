// The connections from a leading master to port 5051 of its agents.
//
// Mesos calls an agent active as soon as its registration arrives, and only then connects to it (`_reregisterSlave` in
// src/master/master.cpp). The agent is inactive once that connection fails or breaks (`Master::exited`). So an agent behind
// a firewall that drops the master's packets is active, although it gets no answer and registers again and again.

import { ask } from '../web/ask.js';

/** An agent never answers this request. */
export const linkPath = '/succession-lab/link';
/** Linux gives up a connection attempt after this time. */
const connectMs = 127_000;
const longestTimerMs = 2 ** 31 - 1;

/** Returns a function that connects to an agent, in place of an earlier connection. */
export function agentLinks(
  scheme: string,
  masterId: string,
  onBroken: (agentId: string) => void,
): (agentId: string, address: string) => Promise<void> {
  const links = new Map<string, AbortController>();
  return async (agentId, address) => {
    links.get(agentId)?.abort();
    const link = new AbortController();
    links.set(agentId, link);
    const url = `${scheme}://${address}:5051${linkPath}?master=${masterId}`;
    await ask(url, { connectMs, readMs: longestTimerMs, signal: link.signal });
    if (!link.signal.aborted) onBroken(agentId);
  };
}
