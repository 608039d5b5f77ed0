// The shortcut `early-start`: the services of an updated master start as soon as its own ZooKeeper serves.

import { type Address, describeEnsemble, type Ensemble } from '../../../../model/ensemble.js';
import { shellFile, shellScript } from '../../../../remote/shell-file.js';
import { runHostScript } from '../../../../servers/host/run-script.js';
import { attributesLibrary } from '../../../../servers/host/shell-report.js';
import { masterLibrary } from '../../shell-libraries.js';
import { becomesTrue, type Evidence, servesSoon, type ShortcutPorts } from './shortcut-ports.js';

const openGate = shellFile(new URL('../../shell/shortcuts/open-gate.sh', import.meta.url), ['list']);

/** From the start of the process until Mesos listens. */
const listenLimitMs = 10_000;

/** Starts the services on those of `masters` where Mesos does not run. `ensemble`: their server list. */
export async function startEarly(
  ports: ShortcutPorts,
  masters: readonly Address[],
  ensemble: Ensemble,
): Promise<Evidence> {
  const script = shellScript(
    masterLibrary,
    attributesLibrary,
    openGate({ list: describeEnsemble(ensemble) }),
  );
  return (await Promise.all(masters.map((address) => startOn(ports, address, script)))).flat();
}

async function startOn(ports: ShortcutPorts, address: Address, script: string): Promise<Evidence> {
  const { mesos, signal } = ports;
  const answers = async (): Promise<boolean> =>
    ['leads', 'runs'].includes(await mesos.state(address, [address], signal));
  if (await answers()) return [];
  const waits = `the services of ${address} wait for the other masters, as usual`;
  if (!(await servesSoon(ports, address))) return [`${waits}: its ZooKeeper does not serve yet`];
  const answer = await runHostScript(ports, address, script, { timeoutMs: 45_000 });
  if (answer.kind === 'unknown') return [`${waits}: ${answer.reason}`];
  // The gate after the step waits for the logs of a Mesos master only if that master answers.
  await becomesTrue(answers, listenLimitMs, signal);
  return answer.lines.flatMap(([key, text]) => (key === 'did' ? [`${address}: ${text}`] : []));
}
