// What is always true of each failure code.

import type { FailureCode, FailureEntry } from '../contract/failure.js';
import { runFailures } from './run-failures.js';
import { taskFailures } from './task-failures.js';

export const failureCatalogue: Readonly<Record<FailureCode, FailureEntry>> = {
  ...runFailures,
  ...taskFailures,
};
