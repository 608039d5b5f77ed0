// A plugin for Vitest that makes proofs and simulated runs faster.
//
// Vitest turns each export into a getter, and each use of an import into a call of that getter. The proof makes millions of them. No
// module of src/ assigns to an export, so each one can replace its getters by their values as soon as it has run.

import { join } from 'node:path';
import { root } from './checkout.mjs';

/** A re-export in a cycle of imports has no value yet. V8 gives the object a fast layout when it serves as a prototype. */
const ending = `
for (const [name, value] of Object.entries(__vite_ssr_exports__))
  if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
for (let heir = Object.create(__vite_ssr_exports__), count = 0; count < 20; count += 1) heir.absent;`;

/** @type {import('vitest/config').Plugin} */
export const plainExports = {
  name: 'plain-exports',
  enforce: 'post',
  transform: (code, id) =>
    id.startsWith(join(root, 'src/')) && id.endsWith('.ts') ? { code: code + ending, map: null } : undefined,
};
