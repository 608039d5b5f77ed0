// The scripts that call the generator, in a real shell and as detached actions. An environment variable stands
// for the control group: children inherit it, also in another session, and only systemd-run changes it.

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { forgetDetached, runDetached } from '../../../../remote/detached.js';
import { localTransport } from '../../../../remote/local.js';
import { quote } from '../../../../remote/quote.js';
import type { Transport } from '../../../../remote/transport.js';
import { generateScript, stateFolder, versionScript } from './bootstrap-scripts.js';
import { otherBuild } from './generator.js';

const systemdRun = `#!/bin/sh
unit=unnamed is_scope=no
while :; do
  case $1 in --unit=*) unit=\${1#--unit=} ;; --scope) is_scope=yes ;; --*) ;; *) break ;; esac
  shift
done
export CONTROL_GROUP="$NODE_FOLDER/\${unit%.scope}"
[ "$is_scope" = no ] || exec "$@"
setsid "$@" </dev/null >/dev/null 2>&1 &
`;

const systemctl = `#!/bin/sh
for unit; do :; done
pids=$(grep -lsxzF "CONTROL_GROUP=$NODE_FOLDER/\${unit%.*}" /proc/[0-9]*/environ | cut -d/ -f3)
case $1 in
  show) echo ActiveState=active; [ -z "$pids" ] || [ -e "$NODE_FOLDER/state/\${unit%.*}/status" ] || echo SubState=running ;;
  stop) [ -z "$pids" ] || kill $pids ;;
esac
`;

/** Like the generator of 2.x. Its CA even keeps the outputs open. */
const generator = `set -e
[ ! -s genconf/ca/pid ] || kill "$(cat genconf/ca/pid)" 2>/dev/null || true
if [ "$1" = --version ]; then printf '{\\n  "variant": "ee",\\n  "version": "2.1.2"\\n}\\n'; else . ./work; fi
echo 'Starting DC/OS Bootstrap CA service in the background'
sleep 60 </dev/null &
echo "$!" >genconf/ca/pid
echo
`;

const [host, unit] = ['10.0.0.100', 'succession-test-generate'];
const { signal } = new AbortController();
let folder: string;
let transport: Transport;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'succession-generator-'));
  for (const name of ['bin', 'genconf/ca']) mkdirSync(join(folder, name), { recursive: true });
  const files = { 'bin/systemd-run': systemdRun, 'bin/systemctl': systemctl, 'bin/sync': '#!/bin/sh\n' };
  for (const [name, text] of Object.entries({ ...files, generator, work: ':', 'genconf/config.yaml': '' }))
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  const local = localTransport();
  const variables = `NODE_FOLDER=${quote(folder)} CONTROL_GROUP=${quote(`${folder}/session`)}`;
  const prefix = `export ${variables} PATH=${quote(`${folder}/bin`)}:"$PATH"\n`;
  transport = { ...local, run: (address, command, options) => local.run(address, prefix + command, options) };
});

afterEach(() => {
  for (const pid of processes()) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // It has ended meanwhile.
    }
  }
  rmSync(folder, { recursive: true, force: true });
});

/** The running processes that this test has started. */
function processes(): readonly number[] {
  return readdirSync('/proc')
    .map(Number)
    .filter((pid) => {
      try {
        return readFileSync(`/proc/${pid}/environ`, 'utf8').includes(`NODE_FOLDER=${folder}\0`);
      } catch {
        return false;
      }
    });
}

const pidIn = (file: string): number => Number(readFileSync(join(folder, file), 'utf8'));
const bootstrap = () => ({ address: host, directory: folder, generator: 'generator' });
const root = (): string => join(folder, 'state');
const generation = (): string => generateScript(bootstrap(), 'test', '2.1.2').replaceAll(stateFolder, root());
const detached = (script: string, stop = signal) =>
  runDetached(transport, host, { unit, script, timeoutMs: 20_000, signal: stop, root: root() });
const systemctlStop = (name: string) =>
  transport.run(host, `systemctl stop ${name}`, { timeoutMs: 10_000, signal });

test.each([
  ['a generation', generation, ':', 0],
  ['--version', () => versionScript(bootstrap()), ':', 0],
  ['a generation that fails', generation, 'exit 1', 1],
])('the bootstrap CA runs after %s, when our unit is gone', async (_, script, work, status) => {
  writeFileSync(join(folder, 'work'), work);
  expect(await detached(script())).toMatchObject({ kind: 'exited', status });
  expect(await forgetDetached(transport, host, unit, signal, root())).toEqual({ kind: 'gone' });
  await expect.poll(processes).toEqual([pidIn('genconf/ca/pid')]);
});

test('--version in an SSH session returns, is understood, and leaves a CA that outlives the session', async () => {
  const end = await transport.run(host, versionScript(bootstrap()), { timeoutMs: 5000, signal });
  expect(end).toMatchObject({ kind: 'exited', status: 0 });
  const stdout = end.kind === 'exited' ? end.stdout : '';
  expect(otherBuild(stdout, { version: '2.1.2', variant: 'enterprise' })).toBeNull();
  expect(otherBuild(stdout, { version: '2.1.1', variant: 'enterprise' })).toContain('2.1.2');
  await systemctlStop('session.scope');
  await expect.poll(processes).toEqual([pidIn('genconf/ca/pid')]);
});

test('a run that dies during the generation finds its result later, and the CA runs', async () => {
  writeFileSync(join(folder, 'work'), 'echo $$ >>calls; until [ -e go ]; do sleep 0.05; done');
  const death = new AbortController();
  const first = detached(generation(), death.signal);
  await expect.poll(() => pidIn('calls'), { timeout: 10_000 }).toBeGreaterThan(0);
  death.abort();
  expect(await first).toMatchObject({ kind: 'unknown' });
  writeFileSync(join(folder, 'go'), '');
  expect(await detached(generation())).toMatchObject({ kind: 'exited', status: 0 });
  await forgetDetached(transport, host, unit, signal, root());
  expect(readFileSync(join(folder, 'calls'), 'utf8')).toMatch(/^\d+\n$/);
  expect(processes()).toContain(pidIn('genconf/ca/pid'));
});

test('stopping our unit stops a generator that hangs', async () => {
  writeFileSync(join(folder, 'work'), 'echo $$ >calls; sleep 60');
  const stop = new AbortController();
  const running = detached(generation(), stop.signal);
  await expect.poll(() => pidIn('calls'), { timeout: 10_000 }).toBeGreaterThan(0);
  await systemctlStop(`${unit}.service`);
  await expect.poll(processes, { timeout: 10_000 }).not.toContain(pidIn('calls'));
  stop.abort();
  await running;
});
