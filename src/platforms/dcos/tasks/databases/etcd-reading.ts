// Reads the members of etcd, and compares them with the masters.
//
// `dcos-etcdctl` has only the commands `backup`, `restore` and `diagnostic`
// (`packages/etcd/extra/etcdctl/dcos_etcdctl.py` in dcos/dcos). `diagnostic` asks the master's own etcd for
// its health and for the list of members.

import * as z from 'zod';
import type { Address } from '../../../../model/ensemble.js';
import { jsonIn } from '../../../../model/json-text.js';

/** One member. `id` has hexadecimal digits. A member that never started has no name. */
interface EtcdMember {
  readonly id: string;
  readonly name: string;
  readonly addresses: readonly Address[];
}

/** The answer of etcd on one master. */
export type EtcdView =
  | {
      readonly kind: 'known';
      readonly address: Address;
      /** The id of the member that answered. */
      readonly self: string;
      readonly members: readonly EtcdMember[];
    }
  | { readonly kind: 'unknown'; readonly address: Address; readonly reason: string }
  /**
   * Its unit requires the file `lacks`, which does not exist. Since 2.1.3 only Calico uses etcd, and Calico
   * can be disabled.
   */
  | { readonly kind: 'off'; readonly address: Address; readonly lacks: string };

const listSchema = z.object({
  header: z.object({ member_id: z.string().regex(/^\d+$/) }),
  members: z
    .array(
      z.object({
        ID: z.string().regex(/^\d+$/),
        name: z.string().default(''),
        peerURLs: z.array(z.string()),
      }),
    )
    .min(1),
});

/** Parses the output and the exit status of `dcos-etcdctl diagnostic`. */
export function etcdView(address: Address, status: number, text: string): EtcdView {
  const output = text.trim().slice(-300) || 'no output';
  if (status !== 0)
    return { kind: 'unknown', address, reason: `etcd is not healthy (status ${status}): ${output}` };
  // Ids have 64 bits. As JSON numbers they would lose some.
  const json = memberList(text).replaceAll(/("(?:ID|member_id)":)(\d+)/g, '$1"$2"');
  const list = listSchema.safeParse(jsonIn(json)).data;
  if (list === undefined) return { kind: 'unknown', address, reason: `unknown list of members: ${output}` };
  const members = list.members.map(({ ID, name, peerURLs }) => ({
    id: hex(ID),
    name,
    addresses: peerURLs.map((url) => url.replace(/^https?:\/\//, '').replace(/:\d+$/, '')),
  }));
  return { kind: 'known', address, self: hex(list.header.member_id), members };
}

/** The JSON after `stdout: ` in the line of the command `member list -w json`. Takes linear time. */
function memberList(text: string): string {
  const line =
    text.split('\n').find((candidate) => candidate.startsWith('cmd `member list -w json`, ')) ?? '';
  const start = line.indexOf('stdout: `{');
  return start === -1 ? '' : line.slice(start + 'stdout: `'.length, line.lastIndexOf('`, stderr: '));
}

function hex(digits: string): string {
  return BigInt(digits).toString(16);
}

/** What the members of etcd must become. */
interface EtcdFindings {
  readonly outgoingMembers: readonly Address[];
  /** Ids of those that never started. */
  readonly unstarted: readonly string[];
  readonly faults: readonly string[];
}

/** Members to remove, and other differences. `views`: from every master that is not down. */
export function etcdFindings(
  views: readonly EtcdView[],
  { left, masters, down, late }: Pick<Departure, 'left' | 'masters' | 'down' | 'late'>,
): EtcdFindings {
  const known = views.filter((view) => view.kind === 'known');
  const silent = views.flatMap((view) =>
    view.kind === 'unknown' && !late.includes(view.address) ? [`on ${view.address}: ${view.reason}`] : [],
  );
  const [first] = known;
  if (first === undefined)
    return { outgoingMembers: [], unstarted: [], faults: ['no master reports the members', ...silent] };
  const membersAt = (address: Address): readonly EtcdMember[] =>
    first.members.filter(({ addresses }) => addresses.includes(address));
  const expected = masters.filter((address) => !down.includes(address) && !late.includes(address));
  const unexpected = new Set([...left, ...down, ...late]);
  const missing = expected.filter((address) => membersAt(address).length === 0);
  const isKnown = (address: Address): boolean => masters.includes(address) || left.includes(address);
  return {
    outgoingMembers: left.filter((address) => membersAt(address).length > 0),
    unstarted: left.flatMap(membersAt).flatMap(({ id, name }) => (name === '' ? [id] : [])),
    faults: [
      ...silent,
      ...views.flatMap((view) =>
        view.kind === 'off' ? [`on ${view.address}: disabled, because there is no ${view.lacks}`] : [],
      ),
      ...(missing.length > 0 ? [`no member at ${missing.join(', ')}`] : []),
      ...first.members
        .filter(({ addresses }) => !addresses.some(isKnown))
        .map(({ addresses }) => `the member at ${addresses.join(', ') || 'no address'} is not a master`),
      ...masters
        .filter((address) => membersAt(address).length > 1)
        .map((address) => `${membersAt(address).length} members at ${address}`),
      ...first.members
        .filter(({ name, addresses }) => name === '' && !addresses.some((address) => unexpected.has(address)))
        .map(
          ({ id, addresses }) => `the member at ${addresses.join(', ')} has never started, its id is ${id}`,
        ),
      ...known.flatMap((view) => disagreement(view, first)),
    ],
  };
}

type KnownView = Extract<EtcdView, { kind: 'known' }>;

function disagreement(view: KnownView, first: KnownView): readonly string[] {
  const [ids, firstIds] = [view, first].map(({ members }) =>
    members
      .map(({ id }) => id)
      .sort()
      .join(),
  );
  if (ids !== firstIds) return [`${view.address} has another list of members than ${first.address}`];
  const own = view.members.find(({ id }) => id === view.self);
  return own?.addresses.includes(view.address) === true
    ? []
    : [`${view.address} answers as the member of ${own?.addresses.join(', ') ?? 'no address'}`];
}

/** The hosts of a stage, as the databases must see them after it. */
export interface Departure {
  /** Hosts that are no masters any more. */
  readonly left: readonly Address[];
  readonly masters: readonly Address[];
  /** Masters that started with an empty disk. */
  readonly fresh: readonly Address[];
  /** Masters that are down until a later stage replaces them. */
  readonly down: readonly Address[];
  /**
   * Masters that can't join yet because of those that are down. etcd 3.4 adds a member only when all others
   * are connected, and until DC/OS 1.13.9 no service starts.
   */
  readonly late: readonly Address[];
}

/** Masters that ran before the stage and still run. */
export function survivorsOf({ masters, fresh, down }: Departure): readonly Address[] {
  return masters.filter((address) => !fresh.includes(address) && !down.includes(address));
}
