import type { Connector } from '../../clients/connector.js';

/** Far above a round trip. A slower host does not serve either. */
const timeoutMs = 1000;

/** Returns the ports that accept a connection over this connector. */
export async function openPorts(
  connector: Connector,
  address: string,
  ports: readonly number[],
  signal: AbortSignal,
): Promise<readonly number[]> {
  const open = await Promise.all(
    ports.map((port) => connector.accepts(address, port, { timeoutMs, signal })),
  );
  return ports.filter((_, index) => open[index]);
}
