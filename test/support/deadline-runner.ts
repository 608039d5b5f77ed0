// `npm run test:all -- --minutes N` lets the files that have begun end, and begins no other one.

import { TestRunner } from 'vitest';

const deadlineMs = Number(process.env['SUCCESSION_TEST_DEADLINE'] ?? Infinity);

// oxlint-disable-next-line import/no-default-export -- Vitest requires it
export default class DeadlineRunner extends TestRunner {
  override importFile(...[path, source]: Parameters<TestRunner['importFile']>): unknown {
    return source === 'collect' && Date.now() > deadlineMs ? undefined : super.importFile(path, source);
  }
}
