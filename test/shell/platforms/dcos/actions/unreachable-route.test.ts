// The scripts run in a real shell. Its PATH has only stand-ins, and the routing table is a file.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  removeRoutes,
  setRoutes,
} from '../../../../../src/platforms/dcos/actions/shortcuts/unreachable-route.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { quote } from '../../../../../src/remote/quote.js';
import type { Transport } from '../../../../../src/remote/transport.js';

const routes = [{ member: '192.0.2.1', lost: '192.0.2.9' }];
const ofOperator = 'unreachable 192.0.2.9/32';
const ours = `${ofOperator} metric 4242`;

const standIns = {
  // Like the kernel, `del` without a metric deletes a route with any metric.
  ip: `case $2 in
  add) shift 2; echo "$*" >>table ;;
  del) shift 2; grep -qF "$*" table && : >table ;;
  *) cat table ;;
esac`,
  'systemd-run': 'shift; touch unit time-left; { PATH=$PWD "$@"; rm unit; } >/dev/null 2>&1 &',
  systemctl: '[ "$1" = stop ] || exit 0; rm -f time-left; while [ -e unit ]; do sleep 0.02; done',
  sleep: '[ "$1" = 180 ] || exec sleep "$1"; while [ -e time-left ]; do sleep 0.02; done',
};

/** By default, `curl` gets no answer from the lost machine. */
function master(table = '', curl = 'exit 28') {
  const folder = mkdtempSync(join(tmpdir(), 'succession-routes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries({ ...standIns, curl, tr: 'tr "$@"' }))
    writeFileSync(
      join(folder, name),
      `#!/bin/sh\nPATH=/usr/bin:/bin\ncd ${quote(folder)} || exit\n${text}\n`,
      { mode: 0o755 },
    );
  writeFileSync(join(folder, 'table'), table);
  const transport: Transport = {
    ...localTransport(),
    run: (host, script, options) => localTransport().run(host, `PATH=${quote(folder)}\n${script}`, options),
  };
  return {
    hosts: { transport, signal: new AbortController().signal },
    table: () => readFileSync(join(folder, 'table'), 'utf8').trim(),
    endTime: () => rmSync(join(folder, 'time-left')),
  };
}

test('a route is set once, and is removed even after the operator has stopped the run', async () => {
  const { hosts, table } = master();
  for (let round = 0; round < 2; round += 1)
    expect(await setRoutes(hosts, routes)).toEqual([expect.stringContaining(': set the route')]);
  expect(table()).toBe(ours);
  await removeRoutes({ ...hosts, signal: AbortSignal.abort() }, routes);
  expect(table()).toBe('');
});

test('the route of a killed run goes by itself', async () => {
  const { hosts, table, endTime } = master();
  await setRoutes(hosts, routes);
  expect(table()).toBe(ours);
  endTime();
  await expect.poll(table, { timeout: 10_000 }).toBe('');
});

test('a route of the operator stays', async () => {
  const { hosts, table } = master(ofOperator);
  expect(await setRoutes(hosts, routes)).toEqual([expect.stringContaining('has a route for that address')]);
  await removeRoutes(hosts, routes);
  expect(table()).toBe(ofOperator);
});

test('a machine that answers gets no route', async () => {
  const { hosts, table } = master('', 'echo own port 40000');
  expect(await setRoutes(hosts, routes)).toEqual([expect.stringContaining('is open')]);
  expect(table()).toBe('');
});
