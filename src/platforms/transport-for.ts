import { closeAtEnd } from '../remote/at-end.js';
import { localTransport } from '../remote/local.js';
import { sshTransport } from '../remote/ssh.js';
import type { Transport } from '../remote/transport.js';
import { readPasswordFile } from './secret-file.js';
import type { HostAccess } from './cluster-keys.js';

/** The scripts for hosts read /proc. Without it, they would take each running server for a stopped one. */
const needsLinux: Transport = {
  run: async () => ({
    kind: 'unknown',
    reason: '`transport: local` needs Linux: use `transport: ssh` on this machine',
  }),
  close: () => Promise.resolve(),
};

/** By their settings. */
const open = new Map<string, Transport>();

/**
 * The transport that the cluster file names. It connects at the first command. All parts of a command share the connections, so each
 * host sees one login. They stay open until `closeAll`.
 */
export function transportFor({ transport, ssh }: HostAccess): Transport {
  if (transport === 'local') return process.platform === 'linux' ? localTransport() : needsLinux;
  const key = JSON.stringify(ssh ?? null);
  const shared = open.get(key) ?? connect(ssh);
  if (!open.has(key))
    closeAtEnd(() => {
      open.delete(key);
      return shared.close();
    });
  open.set(key, shared);
  return {
    run: (host, command, options) => shared.run(host, command, options),
    tunnels: shared.tunnels,
    close: () => Promise.resolve(),
  };
}

function connect(ssh: HostAccess['ssh']): Transport {
  const { sudoPasswordFile, ...settings } = ssh ?? { sudo: 'none' };
  return sshTransport({
    ...settings,
    ...(sudoPasswordFile === undefined ? {} : { sudoPassword: () => readPasswordFile(sudoPasswordFile) }),
  });
}
