// Four-letter words, like Exhibitor sends them.

import { sendFourLetterWord, type FourLetterWord } from '../../../../src/clients/zookeeper/four-letter.js';

/** `FourLetterWord.Word` in dcos/exhibitor f665447, and its timeout. */
const words = {
  RUOK: 'ruok',
  STAT: 'stat',
  SRVR: 'srvr',
  MNTR: 'mntr',
  CONF: 'conf',
  CONS: 'cons',
  DUMP: 'dump',
  REQS: 'reqs',
  WCHS: 'wchs',
  WCHC: 'wchc',
  WCHP: 'wchp',
} as const satisfies Readonly<Record<string, FourLetterWord>>;

const limitMs = 5000;

/** Empty without an answer. Null for a word that Exhibitor does not know. */
export async function fourLetterWord(address: string, word: string): Promise<string | null> {
  const known = Object.entries(words).find(([name]) => name === word.toUpperCase());
  if (known === undefined) return null;
  const answer = await sendFourLetterWord(address, 2181, known[1], { timeoutMs: limitMs });
  return answer.kind === 'answered' ? answer.text : '';
}
