// How long a running server keeps the address of a name.

import * as z from 'zod';
import { shellFile, type ShellPart } from '../../remote/shell-file.js';
import { printed, readServer } from '../host/run-script.js';
import type { Address } from '../../model/ensemble.js';
import { type ClusterClient, serverView } from '../host/cluster-spec.js';
import { hostScript } from './host-script.js';
import { javaOptions } from './java-options.js';

export const nameCacheScript: ShellPart = shellFile(new URL('./shell/read-name-cache.sh', import.meta.url))(
  {},
);

const seconds = printed.text
  .pipe(z.string().regex(/^-?\d+$/))
  .transform(Number)
  .optional()
  .catch(undefined);

/** What read-name-cache.sh prints. */
export const nameCacheSchema = z.object({
  /** Since `myid` was written, and since the server started. */
  idAge: seconds,
  processAge: seconds,
  /** `networkaddress.cache.ttl` in the security settings of its Java. */
  cacheSetting: seconds,
});

/** A run waits this long for a cache. A server with a longer time must restart instead. */
export const shortCacheSeconds = 120;

/** How long Java keeps the address of a name (`InetAddressCachePolicy`). `Infinity`: for ever. */
export function cacheSecondsOf(options: readonly string[], cacheSetting: number | undefined): number {
  const ofOption = options.flatMap((option) => /^-Dsun\.net\.inetaddr\.ttl=(-?\d+)$/.exec(option)?.[1] ?? []);
  const hasManager = options.some((option) =>
    /^-Djava\.security\.manager(?!=(?:dis)?allow$)(?:=|$)/.test(option),
  );
  const time = cacheSetting ?? Number(ofOption.at(-1) ?? (hasManager ? -1 : 30));
  return time < 0 ? Infinity : time;
}

/** {@link cacheSecondsOf} the server on this host. If the host does not tell, Java's default. Read-only. */
export async function cacheSecondsOn(hosts: ClusterClient, address: Address): Promise<number> {
  const host = serverView(hosts.cluster, address);
  if (host === undefined) return 0;
  const [options, cache] = await Promise.all([
    javaOptions(hosts, host),
    readServer(hosts, host, hostScript(host, 'alive', nameCacheScript), nameCacheSchema),
  ]);
  const written = [...(options ?? [])].map(([name, value]) => `-D${name}=${value}`);
  return cacheSecondsOf(written, cache.kind === 'known' ? cache.cacheSetting : undefined);
}
