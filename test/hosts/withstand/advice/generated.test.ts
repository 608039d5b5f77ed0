// A literal operator judges the advice after generated faults. docs/internals/fault-search.md has the variables.
// @module-tag sweep

import { testAdvice } from '../../../support/withstand/advice/advice-test.js';
import { caseNamed, casesOf } from '../../../support/withstand/advice/cases.js';
import { seeds } from '../../../support/withstand/campaign.js';

const named = process.env['SUCCESSION_ADVICE_CASES']?.split('+');

testAdvice(
  named?.map((lane) => lane.split(',').map(caseNamed)) ?? [
    [...casesOf('hosts', seeds(1, 9)), ...casesOf('pods', seeds(1, 4))],
    casesOf('dcos', seeds(1, 3)),
  ],
);
