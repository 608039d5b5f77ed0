// Known differences between real servers and the model.

/** A known difference. The test also fails when it no longer occurs. */
export interface KnownDifference {
  /** Exact version. */
  readonly version: string;
  readonly scenario: string;
  /** The exact sentences of the contradictions. */
  readonly texts: readonly string[];
}

/**
 * F votes for E in an election in which it does not hear enough other servers, and keeps what it heard. When C starts
 * and also votes for E, F has a quorum of its own list, including its own vote. It follows E without an answer from E,
 * which the model's _Join_ requires. This needs an election after the start of F, on 3.4.
 */
const keptVotes = {
  scenario: 'e5a-id1-second-failure',
  texts: ["after 'update C' F served, and can't", "after 'update D' F served, and can't"],
};

/** D has stayed outside after an election (M.10). On 3.4 it can join together with A, although only B and C serve. */
const joiningTogether = {
  scenario: 'staying-unknown-voter',
  texts: ["after 'update A' A served, and can't", "after 'update A' D served, and can't"],
};

export const knownDifferences: readonly KnownDifference[] = ['3.4.8', '3.4.14'].flatMap((version) =>
  [keptVotes, joiningTogether].map((difference) => ({ version, ...difference })),
);

/** Whether this contradiction is known for this scenario and exact version. */
export function isKnown(version: string, scenario: string, text: string): boolean {
  return knownDifferences.some(
    (known) => known.version === version && known.scenario === scenario && known.texts.includes(text),
  );
}
