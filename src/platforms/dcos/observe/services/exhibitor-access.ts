import type { Address } from '../../../../model/ensemble.js';
import { type RequestJson, type HttpOptions, requestsOver } from '../../../../clients/http.js';
import { shellFile, shellScript } from '../../../../remote/shell-file.js';
import { readPasswordFile } from '../../../../cluster-file/secret-file.js';
import type { DcosCluster, DcosHosts } from '../../cluster-file.js';
import { mayHaveExhibitorTls } from '../../enterprise-places.js';
import { exhibitorRequestLibrary } from '../../shell-libraries.js';
import { curlOnHost } from './curl-on-host.js';
import { connectorOver } from '../../../../servers/host/connections/cluster-connector.js';

const requestExhibitor = shellFile(new URL('../../shell/master/request-exhibitor.sh', import.meta.url), [
  'location',
  'limit_seconds',
]);

/** Undefined: the cluster file has no password. A text is the reason why the password can't be read. */
export async function exhibitorLogin({ exhibitor }: DcosCluster): Promise<HttpOptions['login'] | string> {
  if (exhibitor === undefined) return undefined;
  try {
    const password = await readPasswordFile(exhibitor.passwordFile);
    return password === '' ? `${exhibitor.passwordFile} is empty` : { user: 'admin', password };
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/**
 * Sends requests to the Exhibitor of a master. From 1.11 on, the enterprise variant can require a client
 * certificate (the manual, security/ent/tls-ssl/exhibitor). Each master has one, and its key must stay there,
 * so curl runs on the master.
 */
export function exhibitorClient({ cluster, transport }: DcosHosts, address: Address): RequestJson {
  if (!mayHaveExhibitorTls(cluster)) return requestsOver(connectorOver(transport));
  return async (url, schema, { timeoutMs, signal, login }) => {
    const { pathname, port } = new URL(url);
    // curl reads the password from its standard input: other users of the host can read arguments.
    const stdin = login === undefined ? '' : `user = ${JSON.stringify(`${login.user}:${login.password}`)}\n`;
    const script = shellScript(
      exhibitorRequestLibrary,
      requestExhibitor({
        location: `localhost:${port}${pathname}`,
        limit_seconds: Math.max(1, Math.floor(timeoutMs / 1000)),
      }),
    );
    return curlOnHost(transport, address, script, schema, { stdin, timeoutMs, signal });
  };
}
