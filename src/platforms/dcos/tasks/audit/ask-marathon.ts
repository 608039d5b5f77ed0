// Reads the apps and pods of Marathon.

import * as z from 'zod';
import type { RequestJson, HttpAnswer } from '../../../../clients/http.js';
import type { Address } from '../../../../model/ensemble.js';
import { quote } from '../../../../remote/quote.js';
import type { HostClient } from '../../../../servers/host/run-script.js';
import type { DcosHosts } from '../../cluster-file.js';
import { curlOnHost } from '../../observe/services/curl-on-host.js';
import type { MesosAccess } from '../../observe/services/mesos-access.js';

const definitionSchema = z.looseObject({ id: z.string() });

/** The definition of an app or a pod, as its author wrote it. */
export interface MarathonDefinition {
  readonly kind: 'app' | 'pod';
  readonly definition: z.infer<typeof definitionSchema>;
}

/** `/v2/apps` has no pods (`AppsResource` and `PodsResource`, Marathon 1.4 to 1.10). */
const appsSchema = z.object({ apps: z.array(definitionSchema) });
const podsSchema = z.array(definitionSchema);

const timeoutMs = 45_000;

/** Asks one master. It forwards the request to the leader of Marathon. Never rejects. */
export async function askMarathon(
  hosts: DcosHosts & HostClient,
  access: MesosAccess,
  master: Address,
): Promise<HttpAnswer<readonly MarathonDefinition[]>> {
  const { ask, place } = wayTo(hosts, access, master);
  const options = { timeoutMs, signal: hosts.signal };
  const apps = await ask(`${place}/v2/apps`, appsSchema, options);
  if (apps.kind !== 'answered') return apps;
  const pods = await ask(`${place}/v2/pods`, podsSchema, options);
  if (pods.kind !== 'answered') return pods;
  const value = [
    ...apps.value.apps.map((definition) => ({ kind: 'app' as const, definition })),
    ...pods.value.map((definition) => ({ kind: 'pod' as const, definition })),
  ];
  return { kind: 'answered', value };
}

/**
 * Strict security requires a token, which Admin Router accepts. Otherwise the master asks its own Marathon.
 */
function wayTo(
  { cluster, transport }: DcosHosts,
  access: MesosAccess,
  master: Address,
): { readonly ask: RequestJson; readonly place: string } {
  if (cluster.dcos.security === 'strict')
    return { ask: access.clientThrough([master]), place: `https://${master}/service/marathon` };
  return {
    place: `http://${master}:8080`,
    ask: (url, schema, options) => {
      const script = `curl -sS -m ${timeoutMs / 1000} -w '\\n%{http_code}' ${quote(url)}`;
      return curlOnHost(transport, master, script, schema, { ...options, stdin: '' });
    },
  };
}
