// A reporter for Vitest that writes the results for scripts/test.mjs. Vitest's own JSON leaves out the time of hooks,
// in which tests start their servers.

import { writeFileSync } from 'node:fs';
import process from 'node:process';

/** @typedef {{ row: string, tries: number, failures: number, lostWrites: number }} Tally see test/withstand/campaign.ts */
/** @typedef {{ status: string, name: string, tally?: Tally | undefined }} TestResult */
/** @typedef {{ name: string, status: string, seconds: number, tests: readonly TestResult[] }} FileResult */

// oxlint-disable-next-line import/no-default-export -- Vitest requires it
export default class ResultsReporter {
  /** @param {readonly import('vitest/node').TestModule[]} modules */
  onTestRunEnd(modules) {
    /** @type {FileResult[]} */
    const files = modules.map((file) => ({
      name: file.relativeModuleId,
      status: file.state(),
      seconds: Math.round((file.diagnostic().collectDuration + file.diagnostic().duration) / 1000),
      tests: [...file.children.allTests()].map((test) => ({
        // `vitest -t` matches names in this form.
        name: test.fullName.replaceAll(' > ', ' '),
        status: test.result().state,
        tally: test.meta().tally,
      })),
    }));
    writeFileSync(process.env['SUCCESSION_TEST_RESULTS'] ?? '', JSON.stringify(files));
  }
}
