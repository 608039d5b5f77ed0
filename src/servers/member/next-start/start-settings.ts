// What decides how a server loads its data, and whom it lets in.

import type { Address } from '../../../model/ensemble.js';

/** The next start of one server. Secret: its settings can contain passwords. */
export interface LoadSettings {
  readonly address: Address;
  readonly version: string;
  /** As in `CheckedMember`. Without `options`, only those of its `zoo.cfg`. */
  readonly settings: ReadonlyMap<string, string>;
  /** `stopped`: only a process shows the Java options. */
  readonly options:
    | { readonly kind: 'known'; readonly all: readonly string[] }
    | { readonly kind: 'stopped' }
    | { readonly kind: 'unread'; readonly reason: string };
}
