// Whether a Mesos master leads, for the report of a run. No gate waits for this.

import type { HttpAnswer } from '../../../clients/http.js';
import type { MesosMasterReading } from '../../../clients/mesos.js';
import type { MesosLeader } from '../../../engine/contract/expectation.js';
import type { Address } from '../../../model/ensemble.js';

/** `masters`: the answers of all running members. On a host that refuses the connection, no master runs. */
export function mesosLeaderOf(masters: ReadonlyMap<Address, HttpAnswer<MesosMasterReading>>): MesosLeader {
  const answers = [...masters.values()];
  // An elected master can't work before its replica of the log has recovered.
  const leads = ({ elected, registrar }: MesosMasterReading): boolean => elected && registrar.recovered;
  if (answers.some((answer) => answer.kind === 'answered' && leads(answer.value))) return 'elected';
  return answers.every(({ kind }) => kind === 'answered' || kind === 'refused') ? 'none' : 'unknown';
}
