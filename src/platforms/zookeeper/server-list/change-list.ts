import {
  type Address,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../../model/ensemble.js';
import {
  type CommittedConfiguration,
  readConfiguration,
  reconfigure,
} from '../../../clients/zookeeper/reconfigure.js';
import { serverReach } from '../../../clients/zookeeper/access.js';
import { canonicalHost } from '../../../clients/zookeeper/server-lines.js';
import { parseServerValue, type ServerValue } from '../../../clients/zookeeper/server-value.js';
import { type Connection, withConnection } from '../../../clients/zookeeper/connection.js';
import { pause } from '../../../remote/pause.js';
import { ZooKeeperError } from '../../../clients/zookeeper/error.js';
import type { FormerAction, FormerList } from '../../../engine/contract/former-action.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { withLimit } from '../../../time/limit.js';
import type { Cluster } from '../cluster-file.js';
import { credentialsFor, credentialsVariable } from '../credentials.js';
import { clientReach, hostListed, hostView, plannedEnsemble, portsAt } from '../host/host-view.js';
import { failed } from '../../outcome.js';
import { invariant } from '../../../model/invariant.js';
import { valueLike } from './rewrite-list.js';

/** More than an election and a change of the leader take on a slow machine. */
const limitMs = 20_000;
const pollMs = 200;
/** The clients of a former leader wait until its successor is seen to serve. That takes about 150 ms, so the first attempts are quick. */
const quick = { attempts: 20, pollMs: 25 };

/** Whether the ensemble performs this action, not a host. */
export function isListAction(action: FormerAction): action is FormerList {
  return action.kind === 'add' || action.kind === 'remove';
}

/**
 * Adds a server to the list of the running ensemble, or removes one. Tries the members in turn, for 20 s, until one shows the new
 * list. Reads the list before each attempt, because an answer can be lost: a leader that removes itself closes its connections
 * first (measured on 3.8.0). Never throws.
 */
export async function changeList(
  cluster: Cluster,
  action: FormerList,
  signal: AbortSignal,
): Promise<Outcome> {
  const credentials = await credentialsFor(cluster);
  if (credentials.kind === 'unreadable')
    return failed(credentials.reason, 'correct `zookeeper.credentialsFile` in the cluster file');
  const secret = credentials.kind === 'given' ? credentials.text : null;
  return withLimit({ limitMs, stop: signal }, async ({ signal: limit }): Promise<Outcome> => {
    const reach = clientReach(cluster);
    let reason = 'there is no member to connect to';
    for (let turn = 0; !limit.aborted; turn += 1) {
      const address = action.through[turn % action.through.length];
      if (address === undefined) break;
      try {
        const server = { ...serverReach(reach, address), signal: limit };
        const outcome = await withConnection(server, (connection) => attempt(cluster, action, connection));
        if (outcome !== null) return outcome;
      } catch (error) {
        if (!(error instanceof Error)) throw error;
        reason = `${address}: ${error.message}`;
        const refusal = error instanceof ZooKeeperError ? accessRefusal(error, secret) : null;
        if (refusal !== null) return refusal;
      }
      await pause(action.handsOver === true && turn < quick.attempts ? quick.pollMs : pollMs, limit);
    }
    return { kind: 'unknown', reason, evidence: [], remedy: 'run `succession status`' };
  });
}

/** One attempt. Null: read the list again. */
async function attempt(
  cluster: Cluster,
  action: FormerList,
  connection: Connection,
): Promise<Outcome | null> {
  const serversIn = ({ ensemble, observers }: CommittedConfiguration): Ensemble =>
    plannedEnsemble(cluster, action.role === 'observer' ? observers : ensemble);
  const before = await readConfiguration(connection);
  const seen = serversIn(before);
  if (sameEnsemble(seen, action.ensemble)) return done(before, seen);
  if (!sameEnsemble(seen, action.from)) {
    const reason = `the ensemble's list is ${describeEnsemble(seen)}, which is not the list before or after this step`;
    return failed(reason, 'find out who changed it, then make a new plan');
  }
  const after = await reconfigure(connection, before.version, changedLines(cluster, action, before));
  // Only the next answer shows that the successor serves.
  if (action.handsOver === true) return null;
  const now = serversIn(after);
  return sameEnsemble(now, action.ensemble) ? done(after, now) : null;
}

function changedLines(
  cluster: Cluster,
  { from, ensemble, role }: FormerList,
  { lines: present, observers }: CommittedConfiguration,
): CommittedConfiguration['lines'] {
  const lines = new Map(present);
  for (const { id, address } of from) if (idOf(ensemble, address) === undefined) lines.delete(id);
  for (const { id, address } of ensemble) {
    if (idOf(from, address) !== undefined) continue;
    // With Kerberos, a new voter is on the list before, as an observer with another id.
    const earlier = idOf(plannedEnsemble(cluster, observers), address);
    if (earlier !== undefined) lines.delete(earlier);
    lines.set(id, newLine(cluster, address, role ?? 'participant', present));
  }
  return lines;
}

/** A line in the form of the others. */
function newLine(
  cluster: Cluster,
  address: Address,
  role: ServerValue['role'],
  lines: CommittedConfiguration['lines'],
): string {
  const models = [...lines.values()].flatMap((value) => {
    const server = parseServerValue(value, '3.6');
    if (server === null) return [];
    const [first] = server.addresses;
    return [{ ...server, value, address: hostListed(cluster, first)?.address ?? canonicalHost(first.host) }];
  });
  const model = models.find((server) => server.role === 'participant');
  invariant(model !== undefined, 'a committed server list has a voter');
  const line = valueLike(cluster, model, { address, role });
  // A server opens the client port of its line without TLS.
  if (model.client !== null || cluster.security?.authorityFile !== undefined) return line;
  const bound = hostView(cluster, address)?.settings['clientPortAddress'];
  const { clientPort } = portsAt(cluster, address);
  return `${line};${bound === undefined ? '' : `${String(bound)}:`}${clientPort}`;
}

function done({ version }: CommittedConfiguration, ensemble: Ensemble): Outcome {
  return {
    kind: 'done',
    evidence: [`the list is ${describeEnsemble(ensemble) || 'empty'}, version 0x${version.toString(16)}`],
  };
}

/** The outcome of a permanent error. Null for others: a lost connection, another change, a quorum that is not in sync. */
function accessRefusal({ code, message }: ZooKeeperError, secret: string | null): Outcome | null {
  if (code === 'NOAUTH' || code === 'AUTHFAILED') {
    const without = secret === null ? ', and no credentials were given' : '';
    return failed(
      `the ensemble does not let us change its list (${code}${without})`,
      `give the super user's credentials in ${credentialsVariable} or in the file \`zookeeper.credentialsFile\` of the cluster file`,
    );
  }
  if (code === 'RECONFIGDISABLED')
    return failed('the servers run with reconfigEnabled=false', 'make a new plan without --reconfig');
  return code === 'BADARGUMENTS' || code === 'UNIMPLEMENTED'
    ? failed(message, 'read the log of the leader, then make a new plan')
    : null;
}
