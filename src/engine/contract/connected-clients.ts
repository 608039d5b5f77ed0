// The clients that are connected to a member. The operator must know them before that member leaves.

import type * as z from 'zod';
import { clientAddresses } from '../../planner/observer-changes.js';
import type { Plan } from '../../planner/plan.js';
import type { Address } from '../../model/ensemble.js';
import { countWords, formatList } from '../../model/wording.js';
import type { connectedClientsSchema, formerClientsSchema } from './connected-client-schemas.js';

export type ConnectedClients = Readonly<z.infer<typeof connectedClientsSchema>>;
export type FormerClients = Readonly<z.infer<typeof formerClientsSchema>>;

/** The clients of a member, or why they are not known. */
export type ClientsReading =
  | { readonly kind: 'known'; readonly connected: ConnectedClients }
  | { readonly kind: 'unknown'; readonly address: Address; readonly reason: string };

/** The members and observers that the plan removes, without those that were down when it was made. */
export function outgoingMembers(plan: Pick<Plan, 'from' | 'to' | 'down' | 'observers'>): readonly Address[] {
  return clientAddresses(plan).removed.filter((member) => !plan.down.includes(member));
}

/** A member can have thousands of clients. The journal and the report list the first ones. */
const maxListed = 200;
const maxNamed = 5;

/** Counts the connections of each address. */
export function clientsByAddress(member: string, addresses: readonly string[]): ConnectedClients {
  const counts = new Map<string, number>();
  for (const client of addresses) counts.set(client, (counts.get(client) ?? 0) + 1);
  const all = [...counts].sort(([a, many], [b, few]) => few - many || (a < b ? -1 : 1));
  return {
    member,
    clients: all.slice(0, maxListed).map(([client, connections]) => ({ address: client, connections })),
    connections: addresses.length,
    ...(all.length > maxListed ? { unlisted: all.length - maxListed } : {}),
  };
}

/** What is known about the clients of a member, as a sentence without its full stop. */
export function readingWords(reading: ClientsReading): string {
  if (reading.kind === 'known') return connectedWords(reading.connected);
  return `the clients of ${reading.address} are not known: ${reading.reason}`;
}

/** `2 clients are connected to zk2: 10.0.1.7 (12 connections) and 10.0.1.8`. */
function connectedWords(connected: ConnectedClients): string {
  const { member, clients } = connected;
  if (clients.length === 0) return `no client is connected to ${member}`;
  return `${numberOf(connected)} ${clients.length === 1 ? 'is' : 'are'} connected to ${member}: ${namesOf(connected)}`;
}

/** `2 clients were connected to zk2: 10.0.1.7 and 10.0.1.8; 10.0.1.8 is connected to no member now`. */
export function formerWords(former: FormerClients): string {
  const { member, clients, lost } = former;
  if (clients.length === 0) return `no client was connected to ${member}`;
  const now = lost === undefined ? '' : `; ${whereNowWords(former, lost)}`;
  return `${numberOf(former)} ${clients.length === 1 ? 'was' : 'were'} connected to ${member}: ${namesOf(former)}${now}`;
}

function whereNowWords({ clients, unlisted }: ConnectedClients, lost: readonly string[]): string {
  if (lost.length > 0)
    return `${withOthers(lost, 0)} ${lost.length === 1 ? 'is' : 'are'} connected to no member now`;
  if (clients.length === 1) return 'this address is connected to a member now';
  return `${unlisted === undefined ? 'all these' : `the first ${clients.length}`} addresses are connected to members now`;
}

function numberOf({ clients, unlisted = 0 }: ConnectedClients): string {
  return countWords(clients.length + unlisted, 'client');
}

/** The clients with the most connections, and the number of the others. */
function namesOf({ clients, unlisted = 0 }: ConnectedClients): string {
  const names = clients.map(({ address: client, connections }) =>
    connections === 1 ? client : `${client} (${countWords(connections, 'connection')})`,
  );
  return withOthers(names, unlisted);
}

/** The first names, and the number of the others. `unlisted` counts further clients that `names` lacks. */
function withOthers(names: readonly string[], unlisted: number): string {
  const others = Math.max(names.length - maxNamed, 0) + unlisted;
  return formatList([...names.slice(0, maxNamed), ...(others === 0 ? [] : [countWords(others, 'other')])]);
}
