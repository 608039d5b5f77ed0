import { TestRunner } from 'vitest';

/** Whether the long tests run. A test with many similar cases then takes all of them, and otherwise a share. */
export const allCases = TestRunner.matchesTags(['long']);

/** The options of a test or a group that only `npm run test:all` runs. */
export const long = { tags: ['long'] };
