// Reads the state of Exhibitor, which supervises ZooKeeper on the masters of DC/OS.

import * as z from 'zod';
import type { Ensemble } from '../model/ensemble.js';
import { requestService, type HttpAnswer, type ServiceOptions } from './http.js';

/** Exhibitor's port in DC/OS. */
const exhibitorPort = 8181;
const api = 'exhibitor/v1';

const serverSchema = z.object({
  /** 0 latent, 1 down, 2 not serving, 3 serving (`InstanceStateTypes`). */
  code: z.int(),
  description: z.string(),
  hostname: z.string(),
  isLeader: z.boolean(),
});
const ownStateSchema = z.object({ description: z.string() });
const configurationSchema = z
  .object({
    config: z.object({
      serversSpec: z.string().transform((text, context) => {
        const ensemble = parseServersSpec(text);
        if (ensemble !== null) return ensemble;
        context.addIssue({ code: 'custom', message: `serversSpec is '${text}'` });
        return z.NEVER;
      }),
      serverId: z.int(),
    }),
  })
  .transform(({ config: { serversSpec: ensemble, serverId } }) => ({
    ensemble,
    /** The id of its own host; null: the ensemble does not hold the host. */
    serverId: serverId < 0 ? null : serverId,
  }));

/**
 * The state of a server as an Exhibitor reports it. It can be 30 s old. A server also counts as down when its own Exhibitor
 * does not answer.
 */
export type ExhibitorServer = Readonly<z.infer<typeof serverSchema>>;

/** The configuration that an Exhibitor loaded when it started. */
export type ExhibitorConfiguration = Readonly<z.infer<typeof configurationSchema>>;

/** Reads the states of all servers. Needs no password. Exhibitor asks its peers one after the other: 13 s for a silent one. */
export function queryClusterStatus(
  address: string,
  options: ServiceOptions,
): Promise<HttpAnswer<readonly ExhibitorServer[]>> {
  return requestService(address, exhibitorPort, `${api}/cluster/status`, z.array(serverSchema), options);
}

export function queryOwnState(
  address: string,
  options: ServiceOptions,
): Promise<HttpAnswer<Pick<ExhibitorServer, 'description'>>> {
  return requestService(address, exhibitorPort, `${api}/cluster/state`, ownStateSchema, options);
}

/** Reads the loaded configuration. Later changes of the file do not show here. */
export function queryConfiguration(
  address: string,
  options: ServiceOptions,
): Promise<HttpAnswer<ExhibitorConfiguration>> {
  return requestService(address, exhibitorPort, `${api}/config/get-state`, configurationSchema, options);
}

/**
 * Parses Exhibitor's server list; null when it is malformed.
 *
 * @example parseServersSpec('1:172.31.16.60,2:172.31.18.152')
 */
export function parseServersSpec(text: string): Ensemble | null {
  const members = text.split(',').map((item) => {
    // Lists written by hand can start with a letter for the type, as in `S:1:host`.
    const [, id, address] = /^\s*(?:[A-Z]:)?(\d{1,3}):([^\s:,]+)\s*$/.exec(item) ?? [];
    return { id: Number(id ?? 0), address: address ?? '' };
  });
  const areUnique = [
    new Set(members.map((member) => member.id)),
    new Set(members.map((member) => member.address)),
  ].every((set) => set.size === members.length);
  const areGood = members.every(({ id }) => id >= 1 && id <= 255);
  return areUnique && areGood ? members.sort((a, b) => a.id - b.id) : null;
}
