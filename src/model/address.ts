// Parses addresses, and suggests known ones for typing errors.

import { editDistance } from './edit-distance.js';
import type { Address } from './ensemble.js';
import { refuse, type Checked, type Fault } from './fault.js';

/**
 * Accepted kinds of addresses. DC/OS' static master list allows only IPv4, plain ZooKeeper also IPv6 and host
 * names.
 */
export type AddressKind = 'ipv4' | 'ip-or-host-name';

/**
 * Parses one address strictly: no white space, no leading zeros (some programs read `010` as 8), no octet
 * above 255. Host names are returned in lower case and IPv6 addresses in their shortest form, so that a host
 * cannot be listed twice. `place`: position of the text, for the fault.
 */
export function parseAddress(text: string, kind: AddressKind, place: string): Checked<Address> {
  const ipv6 = kind === 'ipv4' ? undefined : canonicalIpv6(text);
  if (ipv6 !== undefined) return { ok: true, value: ipv6 };
  const dotted = /^\d+\.\d+\.\d+\.\d+$/.test(text);
  const fault = dotted ? octetFault(text, place) : nameFault(text, kind, place);
  if (fault) return refuse(fault);
  return { ok: true, value: dotted ? text : text.toLowerCase() };
}

function octetFault(text: string, place: string): Fault | undefined {
  const octets = text.split('.');
  const padded = octets.find((octet) => /^0\d/.test(octet));
  if (padded !== undefined) {
    const plain = octets.map((octet) => octet.replace(/^0+(?=\d)/, '')).join('.');
    return {
      rule: 'leading-zero',
      place,
      message: `'${text}' has a leading zero in '${padded}', which some programs read as an octal number.`,
      remedy: `Write ${plain}, if that is the host you mean.`,
    };
  }
  const large = octets.find((octet) => Number(octet) > 255);
  if (large === undefined) return undefined;
  return malformed(place, `'${text}' is not an IPv4 address: ${large} is above 255.`);
}

function nameFault(text: string, kind: AddressKind, place: string): Fault | undefined {
  if (text === '') return malformed(place, 'The address is empty.');
  // A name of digits and dots is a mistyped address: no top-level domain consists of digits.
  if (kind === 'ip-or-host-name' && !/^[\d.]*$/.test(text)) {
    return isHostName(text)
      ? undefined
      : {
          ...malformed(place, `'${text}' is neither an IP address nor a host name.`),
          remedy:
            'Write a name of letters, digits, dashes and dots, such as zk1.example.org, or an IP address.',
        };
  }
  const fault = malformed(place, `'${text}' is not an IPv4 address.`);
  if (kind === 'ip-or-host-name' || !isHostName(text)) return fault;
  return {
    ...fault,
    remedy: `${fault.remedy} Host names need --platform zookeeper.`,
  };
}

/** DNS allows no underscore in the name of a host, but Java and Docker do. */
function isHostName(text: string): boolean {
  const labels = text.split('.');
  return (
    text.length <= 253 &&
    labels.every((label) => /^[a-z0-9_](?:[a-z0-9_-]{0,61}[a-z0-9_])?$/i.test(label)) &&
    !/^\d+$/.test(labels.at(-1) ?? '')
  );
}

function malformed(place: string, message: string): Fault {
  return {
    rule: 'malformed-address',
    place,
    message,
    remedy: 'Write four numbers from 0 to 255 joined by dots, such as 10.0.0.1.',
  };
}

/**
 * The known address with at most two typing errors in `text`. Undefined when there is none, when several are
 * equally near, and when it is `text` itself.
 */
export function nearMiss(text: string, known: readonly Address[]): Address | undefined {
  const near = known
    .map((address) => ({ address, typos: editDistance(text, address) }))
    .filter(({ typos }) => typos === 1 || typos === 2)
    .sort((a, b) => a.typos - b.typos);
  const [nearest, next] = near;
  return nearest?.typos === next?.typos ? undefined : nearest?.address;
}

/** Whether an address leads to the machine that uses it. `address`: in its usual form. */
export function isLoopback(address: string): boolean {
  return /^(?:localhost|127(?:\.\d+){1,3}|::1|::ffff:7f[\da-f]{2}:.*)$/.test(address);
}

/** With brackets and the name of a network interface. */
const longestIpv6 = 64;

/**
 * The usual form of an IPv6 address (RFC 5952): lower case, no leading zeros, the longest run of zeros as
 * `::`. Accepts brackets and a zone. Undefined when the text is no IPv6 address.
 */
export function canonicalIpv6(text: string): string | undefined {
  if (text.length > longestIpv6) return undefined;
  const [, plain = '', zone = ''] = /^\[?([\da-f:.]+)(%[\w.-]+)?\]?$/i.exec(text) ?? [];
  if (text.startsWith('[') !== text.endsWith(']')) return undefined;
  const halves = withHexadecimalEnd(plain).split('::');
  const [before = [], after] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const given = before.length + (after?.length ?? 0);
  if (halves.length > 2 || (after === undefined ? given !== 8 : given > 7)) return undefined;
  const zeros = Array.from({ length: 8 - given }, () => '0');
  const groups = [...before, ...zeros, ...(after ?? [])];
  if (!groups.every((group) => /^[\da-f]{1,4}$/i.test(group))) return undefined;
  return shortest(groups.map((group) => Number.parseInt(group, 16).toString(16))) + zone;
}

/** `::ffff:10.0.0.1` is `::ffff:a00:1`. */
function withHexadecimalEnd(text: string): string {
  return text.replace(/(\d+)\.(\d+)\.(\d+)\.(\d+)$/, (dotted, ...parts: string[]) => {
    const [a = 256, b = 256, c = 256, d = 256] = parts.slice(0, 4).map(Number);
    if (Math.max(a, b, c, d) > 255) return dotted;
    return `${(a * 256 + b).toString(16)}:${(c * 256 + d).toString(16)}`;
  });
}

function shortest(groups: readonly string[]): string {
  const runs = [...groups.join(':').matchAll(/(?<![^:])0(?::0)+(?![^:])/g)];
  const longest = runs.reduce((best, run) => (run[0].length > best.length ? run[0] : best), '');
  const text = groups.join(':');
  if (longest === '') return text;
  const start = runs.find((run) => run[0] === longest)?.index ?? 0;
  return `${text.slice(0, start).replace(/:$/, '')}::${text.slice(start + longest.length).replace(/^:/, '')}`;
}

/** Whether the address is no host name. */
export function isIpAddress(address: string): boolean {
  return /^[\d.]+$/.test(address) || canonicalIpv6(address) !== undefined;
}
