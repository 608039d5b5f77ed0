// A real key server (KDC) of MIT Kerberos with a realm of its own.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { freeze } from '../freeze.js';

const execute = promisify(execFile);
const name = 'EXAMPLE.TEST';

export interface KerberosRealm {
  /** `krb5.conf` for clients and servers. */
  readonly configurationFile: string;
  /** Creates principals, and writes their keys into this new file. */
  readonly keytab: (file: string, ...principals: readonly string[]) => Promise<void>;
  /** No client gets an answer from now on. */
  readonly pause: () => Promise<void>;
  readonly end: () => Promise<void>;
}

/** Starts a key server at `address`. All files are in `folder`. */
export async function startRealm(folder: string, address: string): Promise<KerberosRealm> {
  const configurationFile = join(folder, 'krb5.conf');
  const server = join(folder, 'kdc.conf');
  const env = { ...process.env, KRB5_CONFIG: configurationFile, KRB5_KDC_PROFILE: server };
  const listen = `${address}:8800`;
  await writeFile(
    configurationFile,
    `[libdefaults]
default_realm = ${name}
dns_canonicalize_hostname = false
udp_preference_limit = 1
[realms]
${name} = {
  kdc = ${listen}
}
`,
  );
  await writeFile(
    server,
    `[kdcdefaults]
kdc_listen = ${listen}
kdc_tcp_listen = ${listen}
[realms]
${name} = {
  database_name = ${join(folder, 'principals')}
  key_stash_file = ${join(folder, 'stash')}
}
`,
  );
  const administer = (program: string, ...args: readonly string[]): Promise<unknown> =>
    execute(`/usr/sbin/${program}`, ['-r', name, ...args], { env });
  await administer('kdb5_util', '-P', 'master', 'create', '-s');
  const child = spawn('/usr/sbin/krb5kdc', ['-n', '-r', name], { env, stdio: ['ignore', 'ignore', 'pipe'] });
  const stop = (): void => void child.kill('SIGKILL');
  process.once('exit', stop);
  // It prints a line when it listens.
  await once(child.stderr, 'data');
  return {
    configurationFile,
    keytab: async (file, ...principals) => {
      for (const principal of principals) {
        await administer('kadmin.local', 'addprinc', '-randkey', principal);
        await administer('kadmin.local', 'ktadd', '-k', file, principal);
      }
      await chmod(file, 0o600);
    },
    pause: () => freeze(child),
    end: async () => {
      process.removeListener('exit', stop);
      if (child.exitCode !== null || child.signalCode !== null) return;
      const ended = once(child, 'exit');
      stop();
      await ended;
    },
  };
}
