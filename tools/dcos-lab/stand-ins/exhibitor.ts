// Stand-in for Exhibitor 1.5.6-SNAPSHOT of dcos/exhibitor and for start_exhibitor.py of DC/OS.
//
// ZooKeeper is real. As in DC/OS, only a restart of this program reads a new server list.
//
// Differs from DC/OS: only a static list, no backups, index or cleanup; from 1.12
// on, the original refuses to start with an unsynchronised clock; ZooKeeper gets 5 s to stop, not 0.1 s.
//
// The Exhibitor of DC/OS is not on Maven Central. Netflix' 1.5.6 is, but it lacks `--staticensemble`, the login and zk.pid, and it
// makes rolling restarts of its own. A mistake of ours about Exhibitor would be in both the lab and the product. So
// exhibitor/instance.ts stays small enough to compare with MonitorRunningInstance.java.

import { setTimeout as sleep } from 'node:timers/promises';
import { ownAddress, giveUp, readText, say, thisHost, writeText } from './host/host.js';
import { clientTls, readArtifacts } from './exhibitor/artifacts.js';
import { startWith, specOf } from './exhibitor/ensemble-spec.js';
import { check, downLimitMs, latent, lookFrom, stateDescriptions } from './exhibitor/instance.js';
import { fourLetterWord } from './exhibitor/observed-zookeeper.js';
import { answer, type ExhibitorAction, type Exhibitor } from './exhibitor/rest.js';
import { javaDate, exhibitorSettings } from './exhibitor/zoo-cfg.js';
import { zooKeeperPaths, zooKeeperProcess } from './exhibitor/zookeeper-process.js';
import { serve } from './web/serve.js';

const host = thisHost('Exhibitor 1.5.6-SNAPSHOT of dcos/exhibitor, with a real ZooKeeper');
const hostname = ownAddress(host);
const start = startWith({
  spec: process.env['EXHIBITOR_STATICENSEMBLE'] ?? '',
  masterCount: Number(readText(host.path('/opt/mesosphere/etc/master_count'))?.trim()),
  address: hostname,
  unlisted: host.version.unlistedHost,
});
if (start.kind === 'refuse') giveUp(start.message);

const { ensemble, ownId } = start;
/** The certificates, from 2.0 on. Without them there is no TLS. */
const artifacts = readArtifacts(host);
const checkMs = host.timing('exhibitorCheckMs', ensemble.length === 1 ? 2000 : 30_000);
/** The real one answers 1.5 s after its start. A lab with shorter checks shortens this time in proportion. */
const answersAfterMs = checkMs / 20;
const paths = zooKeeperPaths(host);
const settings = exhibitorSettings(Number(host.version.version.split('.')[0]));
/** In tests, several hosts share one machine, so this one listens only on its own addresses. */
const alone = {
  ...settings,
  quorumListenOnAllIPs: 'false',
  clientPortAddress: host.local,
};
const zookeeper = zooKeeperProcess({
  host,
  paths,
  ensemble,
  ownId,
  settings: host.everywhere === '0.0.0.0' ? settings : alone,
});
let instance = latent;
let work: Promise<void> = Promise.resolve();
const log: string[] = [];

const exhibitor: Exhibitor = {
  hostname,
  ensemble,
  ownId,
  local: host.local,
  password: adminPassword(),
  tls: artifacts === null ? null : clientTls(artifacts),
  checkMs,
  settings,
  paths,
  zookeeperHome: host.path(`/usr/lib/zookeeper/${host.version.zookeeper}`),
  switches: { restarts: true, cleanup: true, backups: true },
  log,
  instance: () => instance,
  queue: (action) => queue(() => perform(action)),
};

writeText(
  host.path('/run/dcos_exhibitor/exhibitor_defaults.conf'),
  `zookeeper-data-directory=${paths.data}\nzookeeper-log-directory=${paths.log}\ncheck-ms=${checkMs}\n`,
);
const secured =
  artifacts === null
    ? undefined
    : { key: artifacts.server.key, cert: artifacts.server.certificate, ca: artifacts.root };
// As in `ExhibitorMain`, the time to the first check runs before the web server listens.
const checks = setInterval(() => queue(look), checkMs);
await sleep(Math.max(0, answersAfterMs - performance.now()));
await serve(host.everywhere, 8181, (call) => answer(exhibitor, call), secured);
note(`Exhibitor started as ${hostname}, ensemble ${specOf(ensemble)}, a check each ${checkMs} ms`);
if (ownId === undefined) note('Starting in standalone mode');
for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => void end());

/** One check. `exhibitor/instance.ts` decides what follows. */
async function look(): Promise<void> {
  const [ruok, srvr] = await Promise.all([
    fourLetterWord(host.local, 'RUOK'),
    fourLetterWord(host.local, 'SRVR'),
  ]);
  const { restarts } = exhibitor.switches;
  const rules = { downLimitMs: downLimitMs(settings), restarts, member: ownId !== undefined };
  const next = check(instance, lookFrom(ruok, srvr), performance.now(), rules);
  if (next.instance.code !== instance.code) note(`State: ${stateDescriptions[next.instance.code]}`);
  instance = next.instance;
  if (next.restart) await perform('restart');
}

async function perform(action: ExhibitorAction): Promise<void> {
  switch (action) {
    case 'stop':
      note('Killing any running server');
      return zookeeper.kill();
    case 'restart':
      note('Attempting to start/restart ZooKeeper');
      await zookeeper.kill();
      return zookeeper.start();
    // `StartInstance` kills nothing, and leaves the state as it is until the next check.
    case 'start':
      note('Attempting to start instance');
      return zookeeper.start();
  }
}

/** One action at a time, so that two starts never overlap. */
function queue(action: () => Promise<void>): void {
  work = work.then(action).catch((error: unknown) => note(`ERROR: ${String(error)}`));
}

/** A check that runs at this moment can start ZooKeeper again. */
async function end(): Promise<never> {
  clearInterval(checks);
  queue(() => zookeeper.kill());
  await work;
  process.exit(0);
}

function note(message: string): void {
  log.push(`${javaDate(new Date())}\tINFO\t${message}`);
  if (log.length > 1000) log.shift();
  say(message);
}

/** `exhibitor_admin_password`, from the line `admin: PASSWORD,admin` of the configuration package. */
function adminPassword(): string | null {
  const realm = readText(host.path('/opt/mesosphere/etc/exhibitor_realm')) ?? '';
  return /^admin:([^,\n]*)/m.exec(realm)?.[1]?.trim() ?? null;
}
