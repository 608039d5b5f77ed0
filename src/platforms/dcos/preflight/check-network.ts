import { addressesIn } from '../../../model/ensemble.js';
import { networkFault, obstacleOn, type Way } from '../../hosts/blocked-ports.js';
import { mapConcurrent } from '../map-concurrent.js';
import { openMasterPorts } from '../actions/explain-failure.js';
import { type Findings, lineAbout, type Preflight } from './check-subject.js';

/** Ports between masters. */
const ports: readonly number[] = [2181, 2888, 3888, 5050];
/** ZooKeeper of every running master listens on these. Only a leader has port 2888. */
const alwaysOpen: readonly number[] = [2181, 3888];

/**
 * Checks that new masters and the running ones that stay beside them reach each other. Otherwise the install would find a
 * firewall, when the old master is down.
 */
export async function checkNetwork(preflight: Preflight): Promise<Findings> {
  const { plan, masters, fresh, context } = preflight;
  const ways = fresh.flatMap((added): readonly Way[] => {
    const stages = plan.stages.filter((stage) => stage.fresh.includes(added));
    const beside = new Set(addressesIn(...stages.map(({ ensemble }) => ensemble)));
    return masters
      .filter((master) => master !== added && beside.has(master))
      .flatMap((master) => [
        { from: added, to: master, listening: alwaysOpen },
        { from: master, to: added, listening: [] },
      ]);
  });
  const found = await mapConcurrent(ways, async (way) =>
    networkFault(way, await obstacleOn(preflight, way, ports, context.sleep), openMasterPorts),
  );
  const faults = found.flat().filter((fault) => fault.isHint !== true);
  const hints = found.flat().filter((fault) => fault.isHint);
  const note = 'no firewall was found between it and the running masters';
  return {
    faults,
    notes:
      found.flat().length > 0 ? hints.map(({ host, seen }) => `${host} ${seen}`) : lineAbout(fresh, note),
  };
}
