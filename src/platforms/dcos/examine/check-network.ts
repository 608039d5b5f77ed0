import { checked, type CheckResult } from '../../../engine/contract/host-check.js';
import { readinessOf } from '../../../engine/contract/host-problem.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import { checkConnections } from '../../../servers/host/check-connections.js';
import { openMasterPorts } from '../actions/explain-failure.js';
import { type Preflight } from './check-subject.js';
import { clientPort, masterPorts } from '../master-ports.js';

/** ZooKeeper of every running master listens on these. Only a leader has port 2888. */
const alwaysOpen: readonly number[] = [2181, 3888];
const concurrentAttempts = 32;

/**
 * Checks that each new master and the running masters that stay beside it reach each other. Without this
 * check, only the install would find a firewall, and the outgoing master is down by then.
 */
export async function checkNetwork(preflight: Preflight): Promise<CheckResult> {
  const { plan, masters, fresh, restartedFirst, context } = preflight;
  // A master can restart first because its election port is closed. A firewall that drops packets still shows.
  const openAt = (master: Address): readonly number[] =>
    restartedFirst.includes(master) ? [clientPort] : alwaysOpen;
  const newMembers = fresh.map((added) => {
    const stages = plan.stages.filter((stage) => stage.fresh.includes(added));
    const beside = new Set(addressesIn(...stages.map(({ ensemble }) => ensemble)));
    return { added, peers: masters.filter((master) => master !== added && beside.has(master)) };
  });
  const problems = await checkConnections(
    preflight,
    newMembers,
    (direction, isToNewMember) => ({
      path: { ...direction, listening: isToNewMember ? [] : openAt(direction.to) },
      ports: masterPorts,
      firewallRemedy: openMasterPorts,
    }),
    context.sleep,
    concurrentAttempts,
  );
  if (problems.length === 0)
    return checked(
      [],
      newMembers.map(({ added, peers }) =>
        peers.length === 0
          ? `${added}: its connections were not checked, because no running master stays beside it`
          : `${added}: no firewall was found between it and ${peers.join(', ')} at the ports ${masterPorts.join(', ')}`,
      ),
    );
  const { faults, hints } = readinessOf(problems);
  return checked(
    faults,
    hints.map(({ host, seen }) => `${host} ${seen}`),
  );
}
