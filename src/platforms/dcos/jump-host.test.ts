// Behind a jump host, each client must ask for a tunnel. No socket opens here: direct connections and tunnels are stand-ins.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testCluster, testTask } from '../../../test/support/dcos/task-context.js';
import { directConnector } from '../../clients/connector.js';
import type { GateMoment } from '../../engine/contract/platform.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import type { Transport } from '../../remote/transport.js';
import type { Destination } from '../../remote/tunnels.js';
import type { DcosCluster } from './cluster-file.js';
import { checkTlsPort } from './examine/check-certificates.js';
import { checkEnsemble } from './examine/check-ensemble.js';
import { preflightOf } from './examine/check-subject.js';
import { parseDcosFile } from './live-cluster.js';
import { mesosAccess } from './observe/services/mesos-access.js';
import { mesosMasters } from './observe/services/mesos-leader.js';
import { readMasterServices } from './observe/services/read-services.js';
import { serviceStatus } from './observe/services/service-status.js';
import { clusterVersion } from './versions.js';

const [master, newMember, agent] = ['127.88.0.1', '127.88.0.2', '127.88.0.3'];
const cluster: DcosCluster = { ...testCluster, masters: [master], agents: { private: [agent], public: [] } };
const from = sortedEnsemble([master]);
const plan = {
  from,
  down: [],
  stages: [{ number: 1, from, ensemble: sortedEnsemble([master, newMember]), fresh: [newMember] }],
};
const { signal } = new AbortController();
const onMaster = (...ports: readonly number[]) => ports.map((port) => `${master}:${port} via ${master}`);

/** The tunnels that `work` asks for. Fails if a client tries only the direct way. */
async function tunnelsOf(work: (transport: Transport) => Promise<unknown>): Promise<readonly string[]> {
  const connect = vi
    .spyOn(directConnector, 'connect')
    .mockResolvedValue({ kind: 'silent', reason: 'firewall' });
  const accepts = vi.spyOn(directConnector, 'accepts').mockResolvedValue(false);
  onTestFinished(() => {
    connect.mockRestore();
    accepts.mockRestore();
  });
  const asked = new Set<string>();
  const open = async (via: string, { host, port }: Destination) => {
    asked.add(`${host}:${port} via ${via}`);
    return { kind: 'refused', reason: 'no server' } as const;
  };
  await work({
    run: async () => ({ kind: 'exited', status: 0, stdout: '', stderr: '' }),
    close: () => Promise.resolve(),
    tunnels: { logIn: async () => ({ kind: 'open' }), open, openQuickly: open, lastBreak: () => null },
  });
  // Only the connector with tunnels gives the fourth argument, the address of the direct attempt.
  expect(connect.mock.calls.filter((call) => call[3] === undefined)).toEqual([]);
  expect(accepts).not.toHaveBeenCalled();
  return [...asked].toSorted();
}

test('the clients of ZooKeeper use a tunnel', async () => {
  const file = parseDcosFile(JSON.stringify(cluster), 'cluster.yaml');
  const live = file.ok ? await file.value.open(signal) : file;
  if (!live.ok) throw new Error(JSON.stringify(live));
  const asked = await tunnelsOf(async (transport) =>
    live.value
      .through?.(() => transport)
      .platformFor([])
      .observeService(master, signal),
  );
  expect(asked).toEqual(onMaster(2181));
});

test('status asks Mesos and Exhibitor through their master, and logs in to no agent', async () => {
  const asked = await tunnelsOf((transport) => serviceStatus({ cluster, transport, signal }));
  expect(asked).toEqual([...onMaster(5050, 8181), `${agent}:5051 via ${master}`]);
});

test('the preflight uses tunnels', async () => {
  const dcos = { ...cluster.dcos, variant: 'enterprise', security: 'permissive' } as const;
  const asked = await tunnelsOf((transport) => {
    const preflight = preflightOf({ cluster: { ...cluster, dcos }, transport }, plan, testTask().context);
    return Promise.all([checkEnsemble(preflight), checkTlsPort(preflight)]);
  });
  expect(asked).toEqual(onMaster(2181, 443, 5050, 8181));
});

test('a gate uses tunnels', async () => {
  const services = new Map([[master, { address: master, port: 'open', mode: 'leader' }]]);
  const expectation = { running: [master], serving: [master], lists: new Map() };
  const moment = { expectation, services } as unknown as GateMoment;
  const asked = await tunnelsOf((transport) => {
    const hosts = { cluster, transport, signal };
    return readMasterServices(hosts, mesosMasters(clusterVersion(cluster), mesosAccess(hosts)), moment);
  });
  expect(asked).toEqual(onMaster(2181, 5050, 8181));
});

test('the login under strict security uses a tunnel', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-jump-host-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const superuser = { uid: 'admin', passwordFile: join(folder, 'password') };
  writeFileSync(superuser.passwordFile, 'secret', { mode: 0o600 });
  const dcos = { version: '2.1.2', variant: 'enterprise', security: 'strict' } as const;
  const asked = await tunnelsOf((transport) =>
    mesosAccess({ cluster: { ...cluster, dcos, superuser }, transport }).loginFailure([master], signal),
  );
  expect(asked).toEqual(onMaster(443));
});
