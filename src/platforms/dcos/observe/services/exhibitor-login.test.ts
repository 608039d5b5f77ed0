import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { testCluster } from '../../../../../test/support/dcos/task-context.js';
import { sortedEnsemble } from '../../../../model/ensemble.js';
import type { Transport } from '../../../../remote/transport.js';
import type { GateMoment } from '../../../../engine/contract/platform.js';
import { clusterVersion } from '../../versions.js';
import { mesosMasters } from './mesos-leader.js';
import { readMasterServices } from './read-services.js';
import { exhibitorLogin } from './exhibitor-access.js';
import { mesosAccess } from './mesos-access.js';

let folder: string;
let passwordFile: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'succession-login-'));
  passwordFile = join(folder, 'password');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const cluster = (): typeof testCluster => ({ ...testCluster, exhibitor: { passwordFile } });

describe("Exhibitor's login", () => {
  test('is undefined without a password file', async () => {
    expect(await exhibitorLogin(testCluster)).toBeUndefined();
  });

  test('is the first line of a file that only its owner can read', async () => {
    writeFileSync(passwordFile, ' open sesame \n', { mode: 0o600 });
    expect(await exhibitorLogin(cluster())).toEqual({ user: 'admin', password: ' open sesame ' });
    chmodSync(passwordFile, 0o644);
    expect(await exhibitorLogin(cluster())).toContain(`chmod 600 ${passwordFile}`);
  });

  test('is an error if the file is missing or empty', async () => {
    expect(await exhibitorLogin(cluster())).toContain('ENOENT');
    writeFileSync(passwordFile, '\n', { mode: 0o600 });
    expect(await exhibitorLogin(cluster())).toBe(`${passwordFile} is empty`);
  });
});

test('a gate with an unreadable password file reports the reason, and does not ask Exhibitor', async () => {
  const address = '127.89.0.1';
  let asked = 0;
  const server = createServer((_, response) => {
    asked += 1;
    response.writeHead(401).end();
  });
  await new Promise<void>((resolve) => server.listen(8181, address, resolve));
  const lists = new Map([[address, sortedEnsemble([address])]]);
  const moment: GateMoment = {
    expectation: { serving: [], running: [address], stopped: [], lists, distrusted: [], host: null },
    services: new Map(),
  };
  const transport: Transport = {
    run: () => Promise.resolve({ kind: 'unknown', reason: 'not used' }),
    close: () => Promise.resolve(),
  };
  const mesos = mesosMasters(clusterVersion(cluster()), mesosAccess({ cluster: cluster(), transport }));
  const { signal } = new AbortController();
  const readings = await readMasterServices({ cluster: cluster(), transport, signal }, mesos, moment);
  await new Promise((resolve) => server.close(resolve));
  const reading = readings.exhibitors.get(address);
  expect(reading?.kind).toBe('unreadable');
  expect(reading?.kind === 'unreadable' && reading.reason).toMatch(/^exhibitor\.passwordFile: .*ENOENT/);
  expect(asked).toBe(0);
});
