// Whether a Mesos master leads, for the report of a run. No gate waits for this.

import type { HttpAnswer } from '../../../clients/http.js';
import type { MesosMasterReading } from '../../../clients/mesos.js';
import type { MesosLeadership } from '../../../engine/contract/expectation.js';
import type { Address } from '../../../model/ensemble.js';

/** `masters`: the answers of all running members. On a host that refuses the connection, no master runs. */
export function mesosLeaderOf(
  masters: ReadonlyMap<Address, HttpAnswer<MesosMasterReading>>,
): MesosLeadership {
  const answers = [...masters.values()];
  if (answers.some((answer) => answer.kind === 'answered' && leads(answer.value))) return 'elected';
  return answers.every(({ kind }) => kind === 'answered' || kind === 'refused') ? 'none' : 'unknown';
}

/** An elected master can't work before its replica of the log has recovered. */
function leads({ elected, registrar }: MesosMasterReading): boolean {
  return elected && registrar.recovered;
}
