import type { Address } from '../../../model/ensemble.js';
import { type AskJson, type AskOptions, askOver } from '../../../clients/http.js';
import { quote } from '../../../remote/quote.js';
import { readPasswordFile } from '../../secret-file.js';
import type { DcosCluster, DcosHosts } from '../cluster-file.js';
import { exhibitorArtifacts, mayHaveExhibitorTls } from '../enterprise-places.js';
import { curlOnHost } from './curl-on-host.js';
import { connectorOver } from '../../tunnels/cluster-connector.js';

/** Undefined: the cluster file has no password. A text is the reason why the password can't be read. */
export async function exhibitorLogin({ exhibitor }: DcosCluster): Promise<AskOptions['login'] | string> {
  if (exhibitor === undefined) return undefined;
  try {
    const password = await readPasswordFile(exhibitor.passwordFile);
    return password === '' ? `${exhibitor.passwordFile} is empty` : { user: 'admin', password };
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/**
 * Sends requests to the Exhibitor of a master. From 1.11 on, the enterprise variant can require a client certificate
 * (the manual, security/ent/tls-ssl/exhibitor). Each master has one, and its key must stay there, so
 * curl runs on the master.
 */
export function askExhibitor({ cluster, transport }: DcosHosts, address: Address): AskJson {
  if (!mayHaveExhibitorTls(cluster)) return askOver(connectorOver(transport));
  return async (url, schema, { timeoutMs, signal, login }) => {
    const { pathname, port } = new URL(url);
    // curl reads the password from its standard input: other users of the host can read arguments.
    const stdin = login === undefined ? '' : `user = ${JSON.stringify(`${login.user}:${login.password}`)}\n`;
    const script = curlScript(`localhost:${port}${pathname}`, Math.max(1, Math.floor(timeoutMs / 1000)));
    return curlOnHost(transport, address, script, schema, { stdin, timeoutMs, signal });
  };
}

/** Uses TLS if the host has a client certificate. Prints the answer, and its status in the last line. */
function curlScript(place: string, seconds: number): string {
  return `folder=${quote(exhibitorArtifacts)}
set -- -sS -K - -m ${seconds} -w '\\n%{http_code}'
[ -e "$folder/client-key.pem" ] || exec curl "$@" ${quote(`http://${place}`)}
exec curl "$@" --cacert "$folder/root-cert.pem" --cert "$folder/client-cert.pem" --key "$folder/client-key.pem" \\
  ${quote(`https://${place}`)}
`;
}
