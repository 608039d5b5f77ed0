// Parsers that break the rules, for limits.test.ts.

import { serve } from './worker.js';

const kept: unknown[] = [];
const faulty: Readonly<Record<string, (text: string) => unknown>> = {
  throws: (text): unknown => JSON.parse(text),
  backtracks: (text) => /^(a+)+$/.test(`${'a'.repeat(100)}!${text}`),
  'fills the heap': () => kept.push(Array.from({ length: 10_000 }, () => ({}))),
  'fills buffers': () => kept.push(Buffer.allocUnsafe(1 << 18)),
};

serve(Object.entries(faulty).map(([name, parse]) => ({ name, files: [], seeds: ['[1]'], parse })));
