import { localTransport } from '../../../remote/local.js';
import { movableTransport } from '../../../remote/moving-hosts.js';
import type { Transport } from '../../../remote/transport.js';
import { sharedTransport } from './connections.js';
import { readPasswordFile } from '../../../cluster-file/secret-file.js';
import type { HostAccess } from '../../../cluster-file/cluster-keys.js';

/** The scripts for hosts read /proc. Without it, they would take each running server for a stopped one. */
const needsLinux: Transport = {
  run: async () => ({
    kind: 'unknown',
    reason: '`transport: local` needs Linux: use `transport: ssh` on this machine',
  }),
  close: () => Promise.resolve(),
};

/**
 * The transport that the cluster file names. It connects at the first command. SSH connections belong
 * to the operation (see connections.ts), so `close` leaves them open.
 */
export function transportFor({ transport, ssh }: HostAccess): Transport {
  if (transport === 'local') return process.platform === 'linux' ? localTransport() : needsLinux;
  const shared = sharedTransport(JSON.stringify(ssh ?? null), () => connect(ssh));
  return {
    run: (host, command, options) => shared.run(host, command, options),
    tunnels: shared.tunnels,
    machines: shared.machines,
    close: () => Promise.resolve(),
  };
}

function connect(ssh: HostAccess['ssh']): Transport {
  const { sudoPasswordFile, ...settings } = ssh ?? { sudo: 'none' };
  return movableTransport({
    ...settings,
    ...(sudoPasswordFile === undefined ? {} : { sudoPassword: () => readPasswordFile(sudoPasswordFile) }),
  });
}
