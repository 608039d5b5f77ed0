// The options and the table of `npm run test:withstand`.

import process from 'node:process';
import { parseArgs } from 'node:util';

const usage = `Usage: npm run test:withstand [-- OPTION... PART...]
Crashes, faults, two operators, mutated inputs, and all property tests with new seeds. Tests on real hosts need root.
  PART               a part of the campaign, such as crash or faults/hosts, or properties; default: all
  --short            the short form
  --rounds N         N times as many seeds; default: 1
  --first-round N    begin with the seeds of this round; default: 1
`;

/**
 * The filters for Vitest, the number of seeds for the property tests, and the variables for the tests. Ends the process for a wrong option.
 *
 * @param {readonly string[]} args
 */
export function campaignOf(args) {
  const once = /** @type {const} */ ({ type: 'string', default: '1' });
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      options: { short: { type: 'boolean' }, rounds: once, 'first-round': once },
      allowPositionals: true,
    });
    const { short, rounds, 'first-round': first } = values;
    if (![rounds, first].every((text) => /^[1-9]\d{0,4}$/.test(text))) throw new Error('no number');
    const everything = short === true ? [''] : ['', 'properties'];
    const chosen = positionals.length === 0 ? everything : positionals;
    return {
      parts: chosen.filter((part) => part !== 'properties').map((part) => `/withstand/${part}`),
      propertyRounds: chosen.includes('properties') ? Number(rounds) : 0,
      environment: short === true ? {} : { SUCCESSION_ROUNDS: rounds, SUCCESSION_FIRST_ROUND: first },
    };
  } catch {
    process.stderr.write(usage);
    return process.exit(args[0] === '--help' ? 0 : 2);
  }
}

/** @typedef {import('./test-reporter.mjs').Tally} Tally */
/** @typedef {{ status: string, tally?: Tally | undefined }} Result */

/** A test that has failed has at least one failure. @param {Result} result @returns {Tally | []} */
function tallyOf({ status, tally }) {
  if (status !== 'failed') return tally ?? [];
  const { row = 'Other tests that failed', tries = 1, failures = 0, lostWrites = 0 } = tally ?? {};
  return { row, tries, failures: Math.max(1, failures), lostWrites };
}

/** Adds up what the tests have counted (`judge` in test/support/withstand/campaign.ts). @param {readonly import('./test-reporter.mjs').FileResult[]} files */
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
