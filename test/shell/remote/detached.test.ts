import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { comparable, loginProbe } from '../../support/login-probe.js';
import { activeUnits, detachedUnit, forgetDetached, runDetached } from '../../../src/remote/detached.js';
import type { DetachedAction } from '../../../src/remote/detached.js';
import { localTransport } from '../../../src/remote/local.js';
import { quote } from '../../../src/remote/quote.js';
import type { CommandResult, Transport } from '../../../src/remote/transport.js';

const systemdRun = `#!/bin/sh
# A stand-in for systemd-run: starts the command in a session of its own, under a name that can be had once.
set -C
unit=\${1#--unit=}; shift
[ "$1" = --remain-after-exit ] || exit 64
shift
# As systemd does, unless the property says otherwise. With STAND_IN_OLD, it does not know the property.
if [ "$1" != --property=IgnoreSIGPIPE=no ]; then trap '' PIPE
elif [ -n "$STAND_IN_OLD" ]; then echo "Unknown assignment $1." >&2; exit 1
else shift; fi
{ : >"$STAND_IN_UNITS/$unit"; } 2>/dev/null || { echo "Unit $unit.service already exists." >&2; exit 1; }
env --default-signal=INT,QUIT setsid "$@" </dev/null >/dev/null 2>&1 &
echo $! >|"$STAND_IN_UNITS/$unit"
echo "Running as unit: $unit.service" >&2
`;

const systemctl = `#!/bin/sh
# A stand-in for systemctl: knows the units of the other stand-in.
runs() {
  pid=$(cat "$STAND_IN_UNITS/$1" 2>/dev/null) && [ -n "$pid" ] && kill -0 "$pid" 2>/dev/null &&
    ! grep -q '^State:.Z' "/proc/$pid/status"
}
case $1 in
  show)
    unit=\${6%.service}
    if runs "$unit"; then echo ActiveState=active; echo SubState=running
    elif [ -e "$STAND_IN_UNITS/$unit" ]; then echo ActiveState=active; echo SubState=exited
    else echo ActiveState=inactive; echo SubState=dead; fi ;;
  stop) rm -f "$STAND_IN_UNITS/\${2%.service}" ;;
  reset-failed) ;;
  list-units)
    for file in "$STAND_IN_UNITS"/*; do
      name=$(basename "$file")
      if runs "$name"; then sub=running; else sub=exited; fi
      echo "  $name.service loaded active $sub /bin/sh /var/lib/succession/$name/run"
    done ;;
  *) exit 64 ;;
esac
`;

const host = 'any';
const unit = detachedUnit('run-1', '2.3', 'install');
const never = new AbortController().signal;
const path = process.env['PATH'];

let folder: string;
let root: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'succession-detached-'));
  root = join(folder, 'state');
  for (const name of ['bin', 'units']) mkdirSync(join(folder, name));
  writeFileSync(join(folder, 'bin', 'systemd-run'), systemdRun, { mode: 0o755 });
  writeFileSync(join(folder, 'bin', 'systemctl'), systemctl, { mode: 0o755 });
  process.env['PATH'] = `${join(folder, 'bin')}:${path}`;
  process.env['STAND_IN_UNITS'] = join(folder, 'units');
});
afterEach(() => {
  process.env['PATH'] = path;
  delete process.env['STAND_IN_UNITS'];
  rmSync(folder, { recursive: true, force: true });
});

function order(script: string, more: Partial<DetachedAction> = {}): DetachedAction {
  return { unit, script, timeoutMs: 30_000, signal: never, root, ...more };
}

/** This machine behind a connection that breaks as the list says: before the command, after it, or not. */
function brokenTransport(breaks: ('before' | 'after' | null)[]): Transport & { readonly asked: string[] } {
  const local = localTransport();
  const asked: string[] = [];
  const lost: CommandResult = { kind: 'unknown', cause: 'lost', reason: 'the connection broke' };
  return {
    asked,
    run: async (name, command, options) => {
      const broken = breaks.shift() ?? null;
      asked.push(command);
      if (broken === 'before') return lost;
      const result = await local.run(name, command, options);
      return broken === 'after' ? lost : result;
    },
    close: () => local.close(),
  };
}

async function untilThere(file: string): Promise<void> {
  while (!existsSync(file)) await new Promise((wake) => setTimeout(wake, 10));
}

describe('a detached action', () => {
  test('returns status and outputs; the host does not keep its input', async () => {
    const said: string[] = [];
    const result = await runDetached(
      localTransport(),
      host,
      order('cat; umask; pwd; echo oops >&2; exit 9', { stdin: 'grüße\n', say: (line) => said.push(line) }),
    );
    expect(result).toEqual({ kind: 'exited', status: 9, stdout: 'grüße\n0022\n/\n', stderr: 'oops\n' });
    expect(statSync(join(root, unit)).mode & 0o777).toBe(0o700);
    expect(existsSync(join(root, unit, 'input'))).toBe(false);
  });

  test("gives the operator's command the state of the login, and the host does not keep that", async () => {
    const script = `${readFileSync('src/servers/host/shell/login.sh', 'utf8')}\nexport OF_UNIT=1; (become_command ${quote(loginProbe)})`;
    const plain = execFileSync('sh', ['-c', loginProbe], { encoding: 'utf8' });
    const result = await runDetached(localTransport(), host, order(script));
    expect(comparable(result.kind === 'exited' ? result.stdout : '')).toEqual(comparable(plain));
    expect(existsSync(join(root, unit, 'login'))).toBe(false);
  });

  test('starts with a systemd-run that knows no IgnoreSIGPIPE', async () => {
    vi.stubEnv('STAND_IN_OLD', 'yes');
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(await runDetached(localTransport(), host, order('echo ran'))).toMatchObject({ stdout: 'ran\n' });
  });

  test('runs once, although the connection breaks and it is requested again', async () => {
    const count = join(folder, 'count');
    const script = `echo x >>${quote(count)}; sleep 0.5; echo done`;
    const transport = brokenTransport(['before', 'after', null, 'after']);
    const said: string[] = [];
    const first = await runDetached(
      transport,
      host,
      order(script, { pollMs: 200, say: (line) => said.push(line) }),
    );
    expect(first).toMatchObject({ kind: 'exited', status: 0, stdout: 'done\n' });
    expect(said).toContain('the connection broke');
    expect(await runDetached(transport, host, order(script))).toEqual(first);
    // After a reboot systemd no longer knows the unit.
    rmSync(join(folder, 'units', unit));
    expect(await runDetached(transport, host, order(script))).toEqual(first);
    expect(readFileSync(count, 'utf8')).toBe('x\n');
  });

  test('two requests at the same moment start it once', async () => {
    const count = join(folder, 'count');
    const script = `echo x >>${quote(count)}; sleep 0.3`;
    const results = await Promise.all([1, 2].map(() => runDetached(localTransport(), host, order(script))));
    expect(results.map((result) => result.kind)).toEqual(['exited', 'exited']);
    expect(readFileSync(count, 'utf8')).toBe('x\n');
  });

  test('an action without a status is reported as cut off, and does not start again', async () => {
    const pid = join(folder, 'pid');
    const running = runDetached(
      localTransport(),
      host,
      order(`echo half; echo $$ >${quote(`${pid}.new`)}; mv ${quote(`${pid}.new`, pid)}; sleep 1000 & wait`, {
        stdin: 'secret',
        pollMs: 300,
      }),
    );
    await untilThere(pid);
    const transport = localTransport();
    expect(await activeUnits(transport, host, never)).toEqual({ kind: 'known', units: [unit] });
    expect(await forgetDetached(transport, host, unit, never, root)).toEqual({ kind: 'running' });
    // A reboot ends the unit's whole session.
    const session = Number(readFileSync(join(folder, 'units', unit), 'utf8'));
    process.kill(-session, 'SIGKILL');
    expect(await running).toMatchObject({ kind: 'cut-off', stdout: 'half\n' });
    expect(existsSync(join(root, unit, 'input'))).toBe(false);
    expect(await runDetached(transport, host, order('true'))).toMatchObject({ kind: 'cut-off' });
    expect(await activeUnits(transport, host, never)).toEqual({ kind: 'known', units: [] });
    expect(await forgetDetached(transport, host, unit, never, root)).toEqual({ kind: 'gone' });
    expect(await runDetached(transport, host, order('echo anew'))).toMatchObject({ stdout: 'anew\n' });
  });

  test('continues after a stop or a timeout, and its outcome is unknown', async () => {
    const sign = join(folder, 'sign');
    const script = `echo waiting; while ! [ -e ${quote(sign)} ]; do sleep 0.05; done; echo through`;
    const late = await runDetached(localTransport(), host, order(script, { timeoutMs: 600, pollMs: 300 }));
    expect(late).toMatchObject({ kind: 'unknown' });
    expect(late.kind === 'unknown' && late.reason).toContain('waiting');
    const controller = new AbortController();
    const stopped = runDetached(localTransport(), host, order(script, { signal: controller.signal }));
    controller.abort();
    expect(await stopped).toMatchObject({ kind: 'unknown' });
    writeFileSync(sign, '');
    expect(await runDetached(localTransport(), host, order(script))).toMatchObject({
      kind: 'exited',
      stdout: 'waiting\nthrough\n',
    });
  });

  test('a refused login is not tried again', async () => {
    let asked = 0;
    const transport: Transport = {
      run: () => {
        asked += 1;
        return Promise.resolve({ kind: 'unknown', cause: 'host-key', reason: 'not known' });
      },
      close: () => Promise.resolve(),
    };
    expect(await runDetached(transport, host, order('true'))).toEqual({
      kind: 'unknown',
      reason: 'not known',
    });
    expect(asked).toBe(1);
  });
});
