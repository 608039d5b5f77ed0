import { deflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { adler32 } from './adler32.js';

const mixed = Buffer.from(Array.from({ length: 20_000 }, (_, index) => (index * index * 167) % 256));
const lengths = [0, 1, 255, 256, 263, 3799, 3800, 3801, 7607, 19_000];

test.for([mixed, Buffer.alloc(20_000, 255)])('it agrees with zlib, also in two parts (%#)', (bytes) => {
  for (const length of lengths)
    for (const start of [0, 3]) {
      const part = bytes.subarray(start, start + length);
      const expected = deflateSync(part).subarray(-4).readUInt32BE();
      expect(adler32(part)).toBe(expected);
      for (const cut of lengths)
        expect(adler32(part.subarray(cut), adler32(part.subarray(0, cut)))).toBe(expected);
    }
});
