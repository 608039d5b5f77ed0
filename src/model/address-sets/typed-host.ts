// Reads one host as people type it: `[ID:][USER@]HOST[:PORT]`, or a server line of `zoo.cfg`.

import { type AddressKind, canonicalIpv6, parseAddress } from '../address.js';
import type { Address } from '../ensemble.js';
import { type Checked, refuse } from '../fault.js';
import { unreadableStatus } from './list-items.js';

/** The parts of an item. Null: the item does not have that part. */
export interface TypedHost {
  readonly address: Address;
  readonly id: number | null;
  readonly user: string | null;
  /** The port for clients. */
  readonly port: number | null;
  readonly role: 'participant' | 'observer';
}

/**
 * Whether items usually start with a server id. It decides only about a text such as `1:fd00::1`, which is also an IPv6
 * address as a whole. `possible`: it has an id if the number has at most three digits, unlike `2001:db8::1`.
 */
export type Ids = 'expected' | 'possible' | 'unusual';

/** Cuts an item of `listItems` into its parts. The address is not checked. */
export function hostParts(item: string, ids: Ids = 'unusual'): TypedHost {
  const [, serverId, value] = /^server\.(\d+)=(.*)$/s.exec(item) ?? [];
  if (serverId !== undefined && value !== undefined) return serverLineParts(Number(serverId), value);
  const [, digits, afterId = ''] = /^(\d+):(.*)$/s.exec(item) ?? [];
  const hasId =
    digits !== undefined &&
    (ids === 'expected' || (ids === 'possible' && digits.length <= 3) || canonicalIpv6(item) === undefined);
  const login = hasId ? afterId : item;
  const [, user = null, place = login] = /^(\w[\w.@-]*)@([^@]*)$/.exec(login) ?? [];
  const [, host = place, port] = /^(\[[^\]]*\]|[^:]+):(\d{1,5})$/.exec(place) ?? [];
  return {
    address: withoutRootDot(host),
    id: hasId ? Number(digits) : null,
    user,
    port: port === undefined ? null : Number(port),
    role: 'participant',
  };
}

/** `HOST:2888:3888:observer;0.0.0.0:2181`. Of several addresses, the first one counts. */
function serverLineParts(id: number, value: string): TypedHost {
  const [, host = value] = /^(\[[^\]]*\]|[^:]+):\d+:\d+/.exec(value) ?? [];
  const port = /;(?:[^;]*:)?(\d{1,5})$/.exec(value)?.[1];
  return {
    address: withoutRootDot(host),
    id,
    user: null,
    port: port === undefined ? null : Number(port),
    role: /:observer(?:$|[;|])/i.test(value) ? 'observer' : 'participant',
  };
}

/** `dig` and `host` print names with a dot at the end. */
function withoutRootDot(host: string): string {
  return host.replace(/(?<=[a-z]\d{0,9})\.$/i, '');
}

/** Parses an item of `listItems`. `place`: position of the item, for the fault. */
export function parseHost(
  item: string,
  kind: AddressKind,
  place: string,
  ids: Ids = 'unusual',
): Checked<TypedHost> {
  const parts = hostParts(item, ids);
  const misuse = misuseOf(item, parts);
  if (misuse !== null) return refuse({ rule: 'malformed-address', place, ...misuse });
  const address = parseAddress(parts.address, kind, place);
  return address.ok ? { ok: true, value: { ...parts, address: address.value } } : address;
}

function misuseOf(
  item: string,
  { address, id, port }: TypedHost,
): { readonly message: string; readonly remedy: string } | null {
  if (item === unreadableStatus)
    return {
      message: 'This JSON is incomplete or damaged, or is not one list in which each item has a "hostname".',
      remedy: 'Give the whole answer of /exhibitor/v1/cluster/status, or write the hosts as A,B,C.',
    };
  // None of these is a top-level domain.
  if (/\.(?:ya?ml|json|txt|csv)$|^zoo\.cfg$|^\.{0,2}\//i.test(address))
    return {
      message: `'${item}' is the name of a file, not of a host.`,
      remedy: `To use the hosts in the file, write "$(cat ${item})".`,
    };
  if (item.startsWith('server.') && id !== null && ['0.0.0.0', '[::]'].includes(address))
    return {
      message: `server.${id} has the address ${address}, which only says that the server listens on all addresses of its host.`,
      remedy: `Write the address by which the other members know server ${id}. Their zoo.cfg has it.`,
    };
  if (port !== null && (port < 1 || port > 65_535))
    return {
      message: `'${item}' has the port ${port}, which does not exist.`,
      remedy: 'Leave out the port.',
    };
  const [, noPort] = /^[^:]+:(\d+[a-z]\w*)$/i.exec(address) ?? [];
  if (noPort !== undefined)
    return { message: `'${item}' has the port ${noPort}, which is no number.`, remedy: 'Correct the port.' };
  if (/^[^:]+:\d+:\d+$/.test(address))
    return {
      message: `'${item}' has two ports, like a server line without its key.`,
      remedy: 'Leave out the ports, or write the whole line, such as server.1=zk1:2888:3888.',
    };
  return null;
}
