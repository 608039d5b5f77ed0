// Reads what the leading Mesos master knows about its agents.

import { isIPv4 } from 'node:net';
import * as z from 'zod';
import { requestService, type HttpAnswer, type ServiceOptions } from './http.js';
import { mesosRole, stuckWords, leadershipIn } from './mesos.js';

const masterPort = 5050;
/** An agent takes 1 to 5 KB. */
const maxBytes = 256 * 1024 * 1024;

/** An agent of `/slaves`. */
export interface ListedAgent {
  /** Null: the master has only a name for it. */
  readonly address: string | null;
  readonly name: string;
  /** False: disconnected, or not registered again since the election. */
  readonly isActive: boolean;
  /** With `zone` and `region` of its fault domain. A public agent of DC/OS has `public_ip:true`. */
  readonly attributes: Readonly<Record<string, string>>;
}

const named = z.object({ name: z.string() });
const agentSchema = z
  .object({
    id: z.string(),
    /** `slave(1)@10.0.1.1:5051`. Agents from the registry have none. */
    pid: z.string().optional(),
    hostname: z.string().optional(),
    active: z.boolean().default(false),
    attributes: z.record(z.string(), z.coerce.string()).default({}),
    domain: z.object({ fault_domain: z.object({ region: named, zone: named }).optional() }).optional(),
  })
  .transform(({ id, pid = '', hostname, active, attributes, domain }): ListedAgent => {
    const place = domain?.fault_domain;
    return {
      address: [/@(.*):\d+$/.exec(pid)?.[1], hostname].find((text) => isIPv4(text ?? '')) ?? null,
      name: hostname ?? id,
      isActive: active,
      attributes: { ...(place && { region: place.region.name, zone: place.zone.name }), ...attributes },
    };
  });
const agentsSchema = z
  .object({ slaves: z.array(agentSchema), recovered_slaves: z.array(agentSchema).default([]) })
  .transform(({ slaves, recovered_slaves: recovered }) => [...recovered, ...slaves]);

/** Reads the agents. Only the leader answers. It omits agents that it has marked as unreachable. */
export function queryAgentList(
  leader: string,
  options: ServiceOptions,
): Promise<HttpAnswer<readonly ListedAgent[]>> {
  return requestService(leader, masterPort, 'slaves', agentsSchema, { ...options, maxBytes });
}

/** The leader, and how many agents it has given up since its start: those removed, and those that wait for their removal. */
export interface ElectedMaster {
  readonly address: string;
  readonly removals: number;
}

/** Asks the masters in turn. Never rejects. */
export async function findMesosLeader(
  masters: readonly string[],
  options: ServiceOptions,
): Promise<ElectedMaster | { readonly reason: string }> {
  const reasons: string[] = [];
  const schema = z.record(z.string(), z.number());
  for (const address of masters) {
    const response = await requestService(address, masterPort, 'metrics/snapshot', schema, options);
    if (response.kind !== 'answered') {
      reasons.push(`${address}: ${response.reason}`);
      continue;
    }
    const role = mesosRole(leadershipIn(response.value));
    if (role === 'leads') {
      // A removal is scheduled after 20 missed pings, and canceled if the agent answers before the rate limit lets it pass.
      const count = (name: string): number => response.value[`master/slave_unreachable_${name}`] ?? 0;
      return { address, removals: count('scheduled') - count('canceled') };
    }
    reasons.push(`${address}: ${role === 'stuck' ? stuckWords : 'does not lead'}`);
  }
  return { reason: `no Mesos master leads (${reasons.join('; ')})` };
}
