import { existsSync, readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { storedSet } from '../../../../test/support/kubernetes-objects.js';
import { standInProgram } from '../../../../test/support/stand-in-program.js';
import { withConnections } from '../../../servers/host/connections/connections.js';
import { runKubectl } from './kubectl.js';

const hourMs = 3_600_000;

/** The plugin gives the tokens secret-x, secret-xx and so on. Returns the number of its calls so far. */
function loginWith(kubectl: string, user: object = {}, pluginEnd = ''): () => number {
  const status = { token: 'secret-%s', expirationTimestamp: new Date(Date.now() + hourMs) };
  const command = standInProgram(
    'plugin',
    `printf "$MARK" >>"$0.calls"; printf '${JSON.stringify({ status })}' "$(cat "$0.calls")"; ${pluginEnd}`,
  );
  const exec = { apiVersion: 'v1', command, args: null, env: [{ name: 'MARK', value: 'x' }] };
  const config = {
    clusters: [{ name: 'a', cluster: { server: 'https://api.invalid/k8s/c-1' } }],
    users: [{ name: 'a', user: { exec, ...user } }],
  };
  standInProgram(
    'kubectl',
    `case "$*" in *'config view'*) echo '${JSON.stringify(config)}' ;; *) ${kubectl} ;; esac`,
  );
  return () => (existsSync(`${command}.calls`) ? readFileSync(`${command}.calls`).length : 0);
}

async function ask(): Promise<string> {
  const answer = await runKubectl(
    ['get', '--raw=/version'],
    new AbortController().signal,
    '',
    storedSet().kubernetes,
  );
  return answer.kind === 'answered' ? answer.value : answer.cause;
}

test.each([
  [undefined, '400'],
  ['50', '50'],
])('with GOGC=%s of the operator, kubectl gets %s', (given, expected) =>
  withConnections(async () => {
    vi.stubEnv('GOGC', given);
    onTestFinished(() => void vi.unstubAllEnvs());
    loginWith('printf %s "$GOGC"');
    expect(await ask()).toBe(expected);
  }),
);

const printLogin = 'echo "$SUCCESSION_KUBERNETES_LOGIN"';

test('all requests share a token until shortly before its end', () =>
  withConnections(async () => {
    const calls = loginWith(printLogin);
    await Promise.all([ask(), ask(), ask()]);
    expect(await ask()).toContain('"secret-x"');
    vi.setSystemTime(Date.now() + hourMs - 50_000);
    onTestFinished(() => void vi.useRealTimers());
    await ask();
    expect(await ask()).toContain('"secret-xx"');
    expect(calls()).toBe(2);
  }));

test.each([
  ['secret-xx', 'secret-xx'],
  ['no-token', 'forbidden'],
])('a refused request is repeated once, if the server wants %s', (wanted, answer) =>
  withConnections(async () => {
    const calls = loginWith(
      `${printLogin} | grep ${wanted} || { echo 'error: You must be logged in' >&2; exit 1; }`,
    );
    expect(await ask()).toContain(answer);
    expect(calls()).toBe(2);
  }),
);

test('no argument or file has the token, and the impersonated user stays', () =>
  withConnections(async () => {
    loginWith('file=${1#*=}; echo "$file" "$*"; ls -ld "${file%/*}"; cat "$file"', { as: 'viewer' });
    const seen = await ask();
    expect(seen).toMatch(/drwx------[^]*"as":"viewer"/);
    expect(seen).not.toContain('secret');
    expect(existsSync(seen.split(' ')[0] ?? '')).toBe(false);
  }));

test.each([
  ['beside another credential', { token: 'fixed' }, ''],
  ['after the plugin has failed', {}, 'exit 1'],
])('kubectl logs in by itself %s', (_, user, pluginEnd) =>
  withConnections(async () => {
    loginWith(printLogin, user, pluginEnd);
    expect(await ask()).toBe('\n');
  }),
);

test('a raw request has the path of the server’s URL', () =>
  withConnections(async () => {
    loginWith('echo "$*"');
    expect(await ask()).toContain('--raw=/k8s/c-1/version --server=https://api.invalid ');
  }));
