import type { Route } from '../../clients/route.js';

/** Far above a round trip. A slower host does not serve either. */
const timeoutMs = 1000;

/** Returns the ports that accept a connection over this route. */
export async function openPorts(
  route: Route,
  address: string,
  ports: readonly number[],
  signal: AbortSignal,
): Promise<readonly number[]> {
  const open = await Promise.all(ports.map((port) => route.accepts(address, port, { timeoutMs, signal })));
  return ports.filter((_, index) => open[index]);
}
