// The addresses of sockets, as /proc/net/tcp and /proc/net/tcp6 have them.

import { isIPv4 } from 'node:net';

/** Parses `0100007F:08A5`. The kernel prints 32-bit words of the address in the byte order of the host, here little-endian. */
export function parseSocketAddress(text: string): { readonly address: string; readonly port: number } {
  const [words = '', port = ''] = text.split(':');
  const bytes = (words.match(/.{8}/g) ?? []).flatMap((word) => [...Buffer.from(word, 'hex').reverse()]);
  const last = bytes.slice(-4).join('.');
  const isMapped = bytes.length === 4 || bytes.slice(0, 12).join() === '0,0,0,0,0,0,0,0,0,0,255,255';
  const groups = Array.from({ length: 8 }, (_, index) =>
    (((bytes[2 * index] ?? 0) << 8) | (bytes[2 * index + 1] ?? 0)).toString(16),
  );
  const address =
    isMapped && isIPv4(last) ? last : new URL(`http://[${groups.join(':')}]`).hostname.slice(1, -1);
  return { address, port: Number.parseInt(port, 16) };
}
