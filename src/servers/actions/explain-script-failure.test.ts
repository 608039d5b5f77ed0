import { expect, test } from 'vitest';
import { fakeHostView } from '../../../test/support/zookeeper/fake-host.js';
import { explainScriptFailure } from './explain-script-failure.js';

function remedyOf(code: string): string {
  return explainScriptFailure(fakeHostView(), code, 'status 1').remedy;
}

test("a failed command is looked up in the run's copy, because the operator's file can lack `commands`", () => {
  for (const code of ['stop', 'enable', 'disable'])
    expect(remedyOf(code)).toContain(`\`commands.${code}\` of cluster.yaml`);
  expect(remedyOf('sockets')).not.toContain('commands');
});
