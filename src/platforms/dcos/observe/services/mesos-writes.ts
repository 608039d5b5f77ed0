// A Mesos leader also sends each write only once. If a step has left too few replicas, the write hangs although they return,
// and after 60 s the registrar aborts. The leader can outlive that. It then accepts no write, and only its log shows it.

import type { HttpAnswer } from '../../../../clients/http.js';
import { mesosRole, type MesosMasterReading } from '../../../../clients/mesos.js';
import type { Address } from '../../../../model/ensemble.js';
import { shellFile, shellScript } from '../../../../remote/shell-file.js';
import { runHostScript, type HostReach } from '../../../../servers/host/run-script.js';
import { masterLibrary } from '../../shell-libraries.js';

const readRegistrar = shellFile(new URL('../../shell/master/read-registrar.sh', import.meta.url));

/**
 * The answer of a master, with `cannotWrite` if it leads and its log was read.
 *
 * A `gate` also counts an open write and a silent host: it asks again, and a needless restart is harmless. A `check` does not,
 * because the journal can drop lines, and other checks report a host that does not answer.
 */
export async function withLastWrite(
  hosts: HostReach,
  address: Address,
  answer: HttpAnswer<MesosMasterReading>,
  asker: 'check' | 'gate' = 'check',
): Promise<HttpAnswer<MesosMasterReading>> {
  if (answer.kind !== 'answered' || mesosRole(answer.value) !== 'leads') return answer;
  const script = shellScript(masterLibrary, readRegistrar({}));
  const log = await runHostScript(hosts, address, script, { timeoutMs: 9000, onlyReads: true });
  if (log.kind === 'unknown')
    return asker === 'check'
      ? answer
      : { kind: 'unreadable', reason: `the log of the leader was not read: ${log.reason}` };
  const write = log.values.get('write');
  const cannotWrite = write === 'aborted' || (write === 'open' && asker === 'gate');
  return { ...answer, value: { ...answer.value, cannotWrite } };
}
