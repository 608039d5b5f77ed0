// What a proof can claim. It is about a ZooKeeper without bugs.

import { firstReleaseWithoutLoss, hazardIn, hazardWords, knownLossIn } from '../../model/releases.js';

export function lossSentence(releases: readonly string[]): string {
  const unavoidable = hazardIn(releases, 'avoid');
  return unavoidable?.losesWrites === true
    ? `${hazardWords(unavoidable)}. No order of steps prevents that.`
    : `No step provokes a known loss. Before ZooKeeper ${firstReleaseWithoutLoss}, a crash still can.`;
}

/** `sentence`, and the limit of its claim if one of the releases has a known loss. */
export function withKnownLoss(sentence: string, releases: readonly string[]): string {
  return knownLossIn(releases) === undefined ? sentence : `${sentence} ${lossSentence(releases)}`;
}
