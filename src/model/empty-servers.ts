// What every advice to start servers must say about servers without data.
//
// Measured on 3.8.0: two empty members of three elect each other if the member with the data is down, stalls,
// or still runs standalone. When that member joins them, it takes their empty tree.

/** A clause: why servers without data must not be started by hand. */
export const emptyQuorumDanger =
  'servers without data can elect each other, and the other members then lose their data';

/** A sentence for a list of remedies. */
export const emptyQuorumWarning = `Do not start a server without data by hand: ${emptyQuorumDanger}.`;

/** A sentence: where the operator reads on. */
export const emptyServersGuide = '`succession help recover-a-dead-member` says what to do instead.';

/** An instruction for a failure, where it is not known which of the members have data. */
export const startOnlyWithData = `start only members that still have their data: ${emptyQuorumDanger}`;
