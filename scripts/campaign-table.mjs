// The table at the end of `npm run test:withstand`.

/** @typedef {import('./test-results.mjs').Tally} Tally */
/** @typedef {{ status: string, tally?: Tally | undefined }} Result */

/** A test that has failed has at least one failure. @param {Result} result @returns {Tally | []} */
function tallyOf({ status, tally }) {
  if (status !== 'failed') return tally ?? [];
  const { row = 'Other tests that failed', tries = 1, failures = 0, lostWrites = 0 } = tally ?? {};
  return { row, tries, failures: Math.max(1, failures), lostWrites };
}

/** Adds up what the tests have counted (`judge` in test/support/withstand/campaign.ts). @param {readonly import('./test-results.mjs').FileResult[]} files */
export function campaignTable(files) {
  const tallies = files.flatMap(({ tests }) => tests.flatMap(tallyOf));
  const rows = [...new Set(tallies.map(({ row }) => row))].sort().map((row) => {
    /** @param {'tries' | 'failures' | 'lostWrites'} key */
    const sum = (key) => tallies.reduce((total, one) => total + (one.row === row ? one[key] : 0), 0);
    return `| ${row} | ${sum('tries')} | ${sum('failures')} | ${sum('lostWrites')} |\n`;
  });
  if (rows.length === 0) return '';
  return `| part | tries | failures | lost writes |\n| --- | --- | --- | --- |\n${rows.join('')}\n`;
}
