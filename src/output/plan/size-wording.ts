// Words for the size of the data that the times of a plan depend on.

import { bytesWords } from '../../model/wording.js';
import { smallSize } from '../../planner/data-size.js';
import type { DataSize, Plan } from '../../planner/plan.js';

/** For the summary: `. Times assume at most 10,000 znodes.` Empty if the members have reported a small size. */
export function sizeNote({ size }: Plan): string {
  if (size === undefined) return `. Times assume at most ${numberWords(smallSize.nodes)} znodes.`;
  const large = partsOf(size).filter(({ isSmall }) => !isSmall);
  return large.length === 0 ? '' : `. Times are for ${large.map(({ text }) => text).join(', ')}.`;
}

/** Which size the times are for, and whether the members have reported it. */
export function sizeSentence({ size }: Plan): string {
  const words = partsOf(size ?? smallSize)
    .map(({ text, isSmall }) => `${isSmall ? 'at most' : 'about'} ${text}`)
    .join(', ');
  return size === undefined
    ? `No member has reported its size, so the times assume ${words}. More data make elections and starts longer.`
    : `The times are for the size that the members have reported: ${words}.`;
}

function partsOf({ nodes, bytes, sessions }: DataSize): readonly { text: string; isSmall: boolean }[] {
  return [
    { text: `${numberWords(nodes)} znodes`, isSmall: nodes <= smallSize.nodes },
    ...(bytes === null ? [] : [{ text: bytesWords(bytes), isSmall: bytes <= smallSize.bytes }]),
    { text: `${numberWords(sessions)} sessions`, isSmall: sessions <= smallSize.sessions },
  ];
}

function numberWords(count: number): string {
  return count.toLocaleString('en-US');
}
