// The shortcut `leader-node`. A stopped Mesos master does not close its session, so its znode stays for 10 s, and no other
// master leads before that. The run deletes the node as soon as the host shows that the process has ended.

import { leaderNode } from '../../../../clients/mesos-election.js';
import { deleteNode } from '../../../../clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../../clients/zookeeper/connection.js';
import { hasCode } from '../../../../clients/zookeeper/error.js';
import type { StepShortcuts } from '../../../../engine/contract/dependent.js';
import type { Address } from '../../../../model/ensemble.js';
import { shellFile, shellScript } from '../../../../remote/shell-file.js';
import { withLimit } from '../../../../time/limit.js';
import { portLibrary } from '../../../../servers/host/blocked-ports.js';
import { runHostScript } from '../../../../servers/host/run-script.js';
import { masterLibrary } from '../../shell-libraries.js';
import { becomesTrue, electionLimitMs, type Evidence, type ShortcutPorts } from './shortcut-ports.js';

const awaitEnd = shellFile(new URL('../../shell/shortcuts/await-mesos-end.sh', import.meta.url), [
  'own_address',
]);

const requestLimitMs = 3000;
const waits = "the next Mesos master leads when the stopped one's session ends, as usual";

/**
 * Call this before the action that stops Mesos on `host`, and call its result when the action is over. The node is read
 * first: each session gets a new name, so that node can't belong to a master that starts later.
 */
export async function watchLeaderNode(
  ports: ShortcutPorts,
  host: Address,
  { before, after }: StepShortcuts['serving'],
): Promise<() => Promise<Evidence>> {
  const node = await through(ports, before[0] ?? host, leaderNode).catch((error: unknown) => reasonOf(error));
  if (typeof node === 'string') return () => Promise.resolve([`${waits}: ${node}`]);
  if (node?.address !== host) return () => Promise.resolve([]);
  let isOver = false;
  const deleting = (async (): Promise<Evidence> => {
    const obstacle = await awaitProcessEnd(ports, host, () => isOver);
    return obstacle === null ? deleteThrough(ports, after, node.path) : [`${waits}: ${obstacle}`];
  })();
  return () => {
    isOver = true;
    return deleting;
  };
}

/** Null as soon as the process has ended. Otherwise the reason why that is not known. */
async function awaitProcessEnd(
  ports: ShortcutPorts,
  host: Address,
  isOver: () => boolean,
): Promise<string | null> {
  const script = shellScript(masterLibrary, portLibrary, awaitEnd({ own_address: host }));
  do {
    const answer = await runHostScript(ports, host, script, { timeoutMs: 20_000, onlyReads: true });
    if (answer.kind === 'unknown') return answer.reason;
    if (answer.values.get('ended') === 'yes') return null;
  } while (!isOver());
  return `the process on ${host} was not seen to end`;
}

/** ZooKeeper itself can be in an election, so the members are tried in turn. */
async function deleteThrough(
  ports: ShortcutPorts,
  members: readonly Address[],
  path: string,
): Promise<Evidence> {
  let result = `${waits}: no member is known that serves`;
  const isSettled = async (): Promise<boolean> => {
    for (const member of members) {
      try {
        await through(ports, member, (connection) => deleteNode(connection, path));
        result = `the leading Mesos master has ended, so its znode ${path} was deleted`;
        return true;
      } catch (error) {
        const isGone = hasCode(error, 'NONODE');
        result = isGone
          ? `the znode ${path} of the stopped Mesos master is gone`
          : `${waits}: ${reasonOf(error)}`;
        if (isGone || hasCode(error, 'NOAUTH')) return true;
      }
    }
    return false;
  };
  await becomesTrue(isSettled, electionLimitMs, ports.signal);
  return [result];
}

function through<Value>(
  { reach, signal: stop }: ShortcutPorts,
  address: Address,
  work: (connection: Connection) => Promise<Value>,
): Promise<Value> {
  return withLimit({ limitMs: requestLimitMs, stop }, ({ signal }) =>
    withConnection({ address, port: reach.clientPort(address), access: reach.access, signal }, work),
  );
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
