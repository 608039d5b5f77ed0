// The part of a state that all models encode in the same way, so that the explorer can read it. It fills the
// low 16 bits of the first word:
// - bits 0 to 8: the point of the script
// - bits 9 to 11: the number of faults so far
// - bits 12 to 15: a server with a special role, such as the leader. 15 means none, and decodes to -1.

export function encodeProgress(point: number, faults: number, server: number): number {
  return point | (faults << 9) | ((server & 15) << 12);
}

export function decodePoint(word: number): number {
  return word & 0x1ff;
}

export function decodeFaults(word: number): number {
  return (word >>> 9) & 7;
}

export function decodeServer(word: number): number {
  const server = (word >>> 12) & 15;
  return server === 15 ? -1 : server;
}

/** The mask of the bits that count the faults. */
export const faultBits = 7 << 9;
