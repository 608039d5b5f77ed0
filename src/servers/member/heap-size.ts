// The size of the heap in a list of Java options. Pure.

const bytesOfUnit: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

/** The size in the last such option. */
export function heapBytesOf(options: readonly string[], name: '-Xms' | '-Xmx'): number | undefined {
  const option = options.findLast((text) => text.startsWith(name)) ?? '';
  const [, size, unit = ''] = /^-Xm[sx](\d+)([kmg]?)$/i.exec(option) ?? [];
  return size === undefined ? undefined : Number(size) * (bytesOfUnit[unit.toLowerCase()] ?? 1);
}
