import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { moveRequest, planFrom } from '../../test/support/run-model/plan-request.js';
import { standInProgram } from '../../test/support/stand-in-program.js';
import { machinesNow } from '../engine/journal/moves.js';
import { movableTransport } from './moving-hosts.js';

test('a name can move too early: before the step `move`, a run reaches the old machine by its address', async () => {
  const ssh = standInProgram('ssh', 'echo "$*" >>"$0.call"; exit 255');
  const from = {
    host: 'zk1',
    address: '192.0.2.1',
    fixedAddress: '192.0.2.1',
    keyName: 'zk1',
    identity: '1'.repeat(16),
  };
  const plan = planFrom(moveRequest([1], {}, { from }));
  const transport = movableTransport({ sudo: 'none' });
  const callFor = async (host: string): Promise<string> => {
    writeFileSync(`${ssh}.call`, '');
    await transport.run(host, 'true', { timeoutMs: 10_000, signal: new AbortController().signal });
    return readFileSync(`${ssh}.call`, 'utf8');
  };
  try {
    transport.machines?.follow(machinesNow({ plan, stages: [], undoes: null }));
    const call = await callFor('zk1');
    expect(call).toContain('HostName=192.0.2.1');
    expect(call).toContain('HostKeyAlias=zk1');
    expect(await callFor('zk2')).not.toContain('HostName');
    expect(['zk1', 'zk2'].map((host) => transport.tunnels?.directAddress?.(host))).toEqual([
      '192.0.2.1',
      'zk2',
    ]);
  } finally {
    await transport.close();
  }
});
