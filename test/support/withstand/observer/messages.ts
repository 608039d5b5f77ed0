// What the campaign sends to the observer's process. Each message has one answer: the findings so far.

/** See the methods of `Rules`. `verify` answers when these members, and no other servers, run and were asked for every write. */
export type Message =
  | { readonly kind: 'wait' | 'action' }
  | { readonly kind: 'disturb'; readonly address: string | null }
  | { readonly kind: 'verify'; readonly members: readonly string[] };
