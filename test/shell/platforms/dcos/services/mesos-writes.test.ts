// The lines are those of Mesos 1.4.3, the newest first. `systemctl` and `journalctl` are stand-ins.

import { expect, test } from 'vitest';
import { mesosRole } from '../../../../../src/clients/mesos.js';
import { withLastWrite } from '../../../../../src/platforms/dcos/observe/services/mesos-writes.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { quote } from '../../../../../src/remote/quote.js';
import type { Transport } from '../../../../../src/remote/transport.js';

const line = (text: string): string => `I0101 20:43:20.059859  2534 registrar.cpp:495] ${text}`;
const begun = line('Applied 1 operations in 52us; attempting to update the registry');
const ended = line('Successfully updated the registry in 9ms');
const aborted = line('Registrar aborting: Failed to update registry: Failed to perform store within 1mins');
const value = {
  elected: true,
  hasRegistry: true,
  registrar: { recovered: true, ensembleSize: 3 },
  overlay: null,
};

test.each([
  ['no write', ['other'], ['leads', 'leads']],
  ['a complete write', ['other', ended, begun], ['leads', 'leads']],
  ['a write that hangs', ['other', begun, ended], ['leads', 'stuck']],
  ['an aborted registrar', [aborted, begun], ['stuck', 'stuck']],
])('%s', async (_, lines, roles) => {
  const standIns = `systemctl() { echo MainPID=7; }; sleep() { :; }; journalctl() { printf '%s\\n' ${quote(...lines)}; }`;
  const transport: Transport = {
    ...localTransport(),
    run: (host, script, options) => localTransport().run(host, `${standIns}\n${script}`, options),
  };
  const hosts = { transport, signal: new AbortController().signal };
  const answers = await Promise.all(
    (['check', 'gate'] as const).map((asker) =>
      withLastWrite(hosts, 'm1', { kind: 'answered', value }, asker),
    ),
  );
  expect(answers.map((answer) => answer.kind === 'answered' && mesosRole(answer.value))).toEqual(roles);
});
