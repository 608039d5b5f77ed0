// CIDR blocks, and the addresses in them that sort between two others.

import { parseAddress } from '../address.js';
import type { Address } from '../ensemble.js';
import { refuse, type Checked } from '../fault.js';

/** A CIDR block, or a single address. `first` and `last` are its usable ends as 32-bit numbers. */
export interface AddressBlock {
  readonly text: string;
  readonly first: number;
  readonly last: number;
}

/** An open interval in code unit order. Null: no limit on that side. */
export interface AddressInterval {
  readonly after: string | null;
  readonly before: string | null;
}

/**
 * Parses `10.0.0.0/24` or a single address. The block excludes its network and broadcast addresses, which
 * exist up to /30. Bits below the prefix must be zero, because `10.0.0.7/24` is usually a typing error.
 */
export function parseBlock(text: string, place: string): Checked<AddressBlock> {
  const [base = '', length, ...rest] = text.split('/');
  const address = parseAddress(base, 'ipv4', place);
  if (!address.ok) {
    const remedy = 'Write an IPv4 address such as 10.0.0.1, or a block such as 10.0.0.0/24.';
    return {
      ok: false,
      faults: address.faults.map((fault) =>
        fault.rule === 'malformed-address' ? { ...fault, remedy } : fault,
      ),
    };
  }
  const start = numberOf(address.value);
  if (length === undefined) return { ok: true, value: { text, first: start, last: start } };
  const prefix = /^\d{1,2}$/.test(length) ? Number(length) : 33;
  if (prefix > 32 || rest.length > 0) {
    return refuse({
      rule: 'malformed-block',
      place,
      message: `'${text}' is not a CIDR block: the number after the slash must be 0 to 32.`,
      remedy: 'Write ADDRESS/LENGTH, such as 10.0.0.0/24.',
    });
  }
  const size = 2 ** (32 - prefix);
  const floor = Math.floor(start / size) * size;
  if (floor !== start) {
    return refuse({
      rule: 'malformed-block',
      place,
      message: `'${text}' does not start at the beginning of its block.`,
      remedy: `Write ${dotted(floor)}/${prefix} for the block, or ${base} for the host.`,
    });
  }
  const edge = prefix <= 30 ? 1 : 0;
  return { ok: true, value: { text, first: start + edge, last: start + size - 1 - edge } };
}

/** Whether an address sorts strictly within the interval. */
export function liesIn(interval: AddressInterval, address: Address): boolean {
  return (
    (interval.after === null || address > interval.after) &&
    (interval.before === null || address < interval.before)
  );
}

/**
 * The addresses of a block that sort strictly within an interval, in numeric order. Skips whole branches
 * outside it, so even a /8 takes no time.
 */
export function* addressesWithin(block: AddressBlock, interval: AddressInterval): Generator<Address> {
  yield* branch(block, interval, '', 0, 4);
}

function* branch(
  block: AddressBlock,
  interval: AddressInterval,
  prefix: string,
  start: number,
  octetsLeft: number,
): Generator<Address> {
  const span = 256 ** (octetsLeft - 1);
  for (let octet = 0; octet <= 255; octet++) {
    const first = start + octet * span;
    if (first > block.last) return;
    if (first + span - 1 < block.first) continue;
    if (octetsLeft === 1) {
      if (liesIn(interval, `${prefix}${octet}`)) yield `${prefix}${octet}`;
    } else if (mayLieIn(interval, `${prefix}${octet}.`)) {
      yield* branch(block, interval, `${prefix}${octet}.`, first, octetsLeft - 1);
    }
  }
}

/** Whether a text that starts with `prefix` can sort within the interval. */
function mayLieIn(interval: AddressInterval, prefix: string): boolean {
  const { after, before } = interval;
  return (
    (after === null || prefix > after || after.startsWith(prefix)) && (before === null || prefix < before)
  );
}

function numberOf(address: Address): number {
  return address.split('.').reduce((sum, octet) => sum * 256 + Number(octet), 0);
}

function dotted(number: number): Address {
  return [256 ** 3, 256 ** 2, 256, 1].map((unit) => Math.floor(number / unit) % 256).join('.');
}
