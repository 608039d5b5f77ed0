// Brings the hosts of a cluster file, as people type or paste them, into the form of the schema.

import { listItems } from '../model/address-sets/list-items.js';
import { parseHost, type TypedHost } from '../model/address-sets/typed-host.js';
import type { AddressKind } from '../model/address.js';
import type { SchemaFault } from '../model/schema-faults.js';
import { withoutFullStop } from '../model/wording.js';

type Path = readonly (string | number)[];

/** Where the cluster file of a platform names hosts. */
export interface HostPlaces {
  readonly kind: AddressKind;
  /** Lists of hosts. `members`: an item is a text, or has the keys `id` and `address`. */
  readonly lists: readonly { readonly path: Path; readonly items: 'addresses' | 'members' }[];
  /** Keys with one host, or with a list of groups that have the key `address`. */
  readonly groups: readonly string[];
  /** The client port that the file gives to a host. Undefined: the host tells it. */
  readonly clientPort: (content: unknown, address: string) => unknown;
}

/** The value at a path of parsed YAML; undefined if there is none. */
export function valueAt(content: unknown, path: Path): unknown {
  return path.reduce<unknown>(
    (value, key) =>
      typeof value === 'object' && value !== null && Object.hasOwn(value, key)
        ? Reflect.get(value, key)
        : undefined,
    content,
  );
}

function setAt(content: unknown, path: Path, value: unknown): void {
  const parent = valueAt(content, path.slice(0, -1));
  if (typeof parent === 'object' && parent !== null) Reflect.set(parent, path.at(-1) ?? '', value);
}

/**
 * A copy of the content in which each host is a plain address. The user of `USER@HOST` becomes `ssh.user`. A user or a
 * port that contradicts the file is a fault. Values of other types stay, and the schema reports them.
 */
export function withPlainHosts(
  given: unknown,
  places: HostPlaces,
): { readonly content: unknown; readonly faults: readonly SchemaFault[] } {
  const content: unknown = structuredClone(given);
  const faults: SchemaFault[] = [];
  const typed: { readonly path: Path; readonly host: TypedHost }[] = [];
  const hostsIn = (text: string, path: Path): readonly TypedHost[] =>
    listItems(text).flatMap((item) => {
      const host = parseHost(item, places.kind, '');
      if (host.ok) typed.push({ path, host: host.value });
      else for (const fault of host.faults) faults.push({ path, message: hostFaultWords(fault) });
      return host.ok ? [host.value] : [];
    });
  const cleanAddress = (group: Path): void => {
    const path = [...group, 'address'];
    const text = valueAt(content, path);
    const [only, other] = typeof text === 'string' ? hostsIn(text, path) : [];
    if (other !== undefined) faults.push({ path, message: 'must be one host, but is a list' });
    if (only !== undefined) setAt(content, path, only.address);
  };
  for (const { path, items } of places.lists) {
    const value = valueAt(content, path);
    const list: readonly unknown[] | null =
      typeof value === 'string' ? [value] : Array.isArray(value) ? value : null;
    const plain = list?.flatMap((item, index): readonly unknown[] => {
      cleanAddress([...path, index]);
      // An item of Exhibitor's status, which is valid YAML.
      const text = valueAt(item, ['hostname']) ?? item;
      if (typeof text !== 'string') return [item];
      // Observers are no members, and the hosts tell them.
      return hostsIn(text, [...path, index])
        .filter(({ role }) => role === 'participant')
        .map(({ id, address }) =>
          items === 'addresses' ? address : id === null ? { address } : { id, address },
        );
    });
    if (plain !== undefined) setAt(content, path, plain);
  }
  for (const key of places.groups) {
    const value = valueAt(content, [key]);
    if (Array.isArray(value)) for (const index of value.keys()) cleanAddress([key, index]);
    else cleanAddress([key]);
  }
  const user = valueAt(content, ['ssh', 'user']) ?? typed.find(({ host }) => host.user !== null)?.host.user;
  if (user !== undefined) {
    setAt(content, ['ssh'], valueAt(content, ['ssh']) ?? {});
    setAt(content, ['ssh', 'user'], user);
  }
  for (const { path, host } of typed) {
    if (host.user !== null && typeof user === 'string' && host.user !== user)
      faults.push({
        path,
        message: `has the user ${host.user}, but the file also names the user ${user}. One user logs in to all hosts. For several users, name none here, and write them into your SSH configuration`,
      });
    const port = host.port === null ? undefined : places.clientPort(content, host.address);
    if (typeof port === 'number' && port !== host.port)
      faults.push({
        path,
        message: `has the port ${host.port}, but the client port of ${host.address} is ${port} in this file. Leave out the port, or correct the key clientPort`,
      });
  }
  return { content, faults };
}

/** The fault of an address, as the end of a sentence about its key. */
export function hostFaultWords({ message, remedy }: Readonly<Record<'message' | 'remedy', string>>): string {
  return `is not valid: ${message} ${withoutFullStop(remedy)}`;
}
