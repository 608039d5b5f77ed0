/** Matches an address with this port in `/proc/net/tcp`. */
export function portPattern(port: number): string {
  return `:${port.toString(16).toUpperCase().padStart(4, '0')}$`;
}
