// Stand-in for Marathon: a list of apps, and a leader.
//
// Differs from DC/OS (Marathon 1.4.12 to 1.10.34):
// - It runs no apps, has no pods, no `/v2/groups` and no deployments.
// - Its leader reports to the stand-in for the Mesos master at intervals. It does not register with real Mesos.
// - It answers every request itself. The original forwards all requests to its leader, and its leader ends when it loses ZooKeeper.
// - With strict security, only Admin Router reaches it, and checks the token. The original has TLS and a login on port 8443.
// - Its nodes in ZooKeeper have another format.
//
// The apps are below /marathon/apps in ZooKeeper, so a new master finds them. The first Marathon of a cluster creates
// them from /var/lib/dcos/marathon/apps.json, or from web/sample-apps.ts.

import { setTimeout as sleep } from 'node:timers/promises';
import {
  createNode,
  deleteNode,
  listChildren,
  makeNode,
  readNode,
} from '../../../src/clients/zookeeper/client.js';
import type { Connection } from '../../../src/clients/zookeeper/connection.js';
import { hasCode } from '../../../src/clients/zookeeper/error.js';
import { masterList, ownAddress, readText, say, thisHost } from './host/host.js';
import { zooKeeperSession } from './host/zookeeper-session.js';
import { type NodeCache, readLeader } from './mesos/masters.js';
import { ask } from './web/ask.js';
import { isRecord, parseJson, textOf } from './web/json.js';
import { type MarathonApp, sampleApps } from './web/sample-apps.js';
import { type Answer, type Call, json, plain, serve } from './web/serve.js';

const host = thisHost("DC/OS' Marathon, whose apps are data only");
const address = ownAddress(host);
const session = zooKeeperSession(() => [host.local], 10_000);
const appsRoot = '/marathon/apps';
const leaderRoot = '/marathon/leader';
const lookMs = host.timing('marathonLookMs', 5000);
const cache: NodeCache = new Map();
let leader: string | null = null;
let joinedIn = 0;

await serve(host.security === 'strict' ? host.local : host.everywhere, 8080, answer);
say(`Marathon at ${address}:8080`);
for (;;) {
  await session
    .use((connection) => takePart(connection))
    .catch(() => {
      leader = null;
    });
  await sleep(lookMs);
}

/** Joins the election once for each session. The leader creates the apps. */
async function takePart(connection: Connection): Promise<void> {
  await makeNode(connection, leaderRoot);
  if (joinedIn !== session.incarnation()) {
    const data = Buffer.from(`${address}:8080`);
    await createNode(connection, `${leaderRoot}/member_`, data, 'ephemeral-sequential');
    joinedIn = session.incarnation();
  }
  const members = await listChildren(connection, leaderRoot);
  const [first] = members.value.toSorted();
  const { value } = await readNode(connection, `${leaderRoot}/${first}`);
  leader = value.toString('utf8');
  if (leader !== `${address}:8080`) return;
  await seed(connection);
  await reportToMesos(connection);
}

async function reportToMesos(connection: Connection): Promise<void> {
  const master = await readLeader(connection, cache);
  if (master === null) return;
  const scheme = host.security === 'strict' ? 'https' : 'http';
  void ask(`${scheme}://${master.address}:${master.port}/succession-lab/marathon`, {
    method: 'POST',
    body: JSON.stringify({ validMs: lookMs + 10_000 }),
    connectMs: 5000,
    readMs: 5000,
  });
}

async function seed(connection: Connection): Promise<void> {
  await makeNode(connection, appsRoot);
  const { value } = await listChildren(connection, appsRoot);
  if (value.length > 0) return;
  for (const app of firstApps()) await create(connection, app);
}

function firstApps(): readonly MarathonApp[] {
  const given = parseJson(readText(host.path('/var/lib/dcos/marathon/apps.json')) ?? '');
  const list = isRecord(given) ? given['apps'] : given;
  return Array.isArray(list) ? list.filter(isApp) : sampleApps(masterList(host));
}

function isApp(value: unknown): value is MarathonApp {
  return isRecord(value) && textOf(value, 'id').startsWith('/');
}

async function create(connection: Connection, app: MarathonApp): Promise<'made' | 'there'> {
  try {
    const path = `${appsRoot}/${encodeURIComponent(app.id)}`;
    await createNode(connection, path, Buffer.from(JSON.stringify(app)), 'persistent');
    return 'made';
  } catch (error) {
    if (hasCode(error, 'NODEEXISTS')) return 'there';
    throw error;
  }
}

async function answer(call: Call): Promise<Answer> {
  if (leader === null) return plain('Could not determine the current leader', 503);
  switch (call.path) {
    case '/ping':
      return plain('pong');
    case '/v2/info':
      return json({ name: 'marathon', leader, elected: leader === `${address}:8080` });
    case '/v2/leader':
      return json({ leader });
    case '/v2/pods':
      return json([]);
    default:
      return answerApps(call);
  }
}

async function answerApps({ method, path, body }: Call): Promise<Answer> {
  const id = decodeURIComponent(path.replace(/^\/v2\/apps\/?/, ''));
  if (!path.startsWith('/v2/apps')) return plain('', 404);
  try {
    return await session.use(async (connection) => {
      if (method === 'POST') {
        const app = parseJson(body);
        if (!isApp(app)) return json({ message: 'Object is not valid' }, 422);
        const made = await create(connection, app);
        return made === 'made' ? json(app, 201) : json({ message: `${app.id} is there already` }, 409);
      }
      if (method === 'DELETE') {
        await deleteNode(connection, `${appsRoot}/${encodeURIComponent(`/${id}`)}`);
        return json({});
      }
      const apps = await readApps(connection);
      if (id === '') return json({ apps });
      const found = apps.find((app) => app.id === `/${id}`);
      return found === undefined
        ? json({ message: `App '/${id}' does not exist` }, 404)
        : json({ app: found });
    });
  } catch (error) {
    if (hasCode(error, 'NONODE')) return method === 'GET' ? json({ apps: [] }) : plain('', 404);
    return json({ message: 'Marathon cannot reach ZooKeeper' }, 503);
  }
}

async function readApps(connection: Connection): Promise<readonly MarathonApp[]> {
  const { value: names } = await listChildren(connection, appsRoot);
  const nodes = await Promise.all(
    names.toSorted().map((name) => readNode(connection, `${appsRoot}/${name}`)),
  );
  return nodes.map(({ value }) => parseJson(value.toString('utf8'))).filter(isApp);
}
