// Masters that stay download the packages of their next configuration, before the first server stops.

import * as z from 'zod';
import type { Outcome } from '../../../../engine/contract/platform.js';
import type { Task, TaskContext } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import { shellFile, shellScript } from '../../../../remote/shell-file.js';
import type { Transport } from '../../../../remote/transport.js';
import { runHostScript, printed, readHost } from '../../../../servers/host/run-script.js';
import { outputLibrary } from '../../../../servers/host/shell-libraries.js';
import { failed } from '../../../../engine/contract/outcome.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';

const findPackages = shellFile(new URL('../../shell/master/find-packages.sh', import.meta.url), [
  'config_package',
  'metadata_package',
]);
const downloadPackages = shellFile(new URL('../../shell/master/download-packages.sh', import.meta.url), [
  'repository_url',
  'config_package',
  'metadata_package',
]);

/** The packages contain only settings, no programs. */
const downloadMs = 180_000;

type Packages = Readonly<Record<'config_package' | 'metadata_package', string>>;

const answerSchema = z.object({ missing: printed.texts });

/**
 * The task after `configure`. `dcos_node_upgrade.sh` begins with the same `pkgpanda fetch`, and skips
 * packages that a master has. A package changes nothing until it is activated.
 */
export function downloadTask(transport: Transport, stage: number, masters: readonly Address[]): Task {
  return {
    id: `${stage}.download`,
    kind: 'download',
    sentence: 'download the new configuration on the masters that stay',
    check: async (context) => {
      const packages = packagesIn(context);
      if (packages === null) return { kind: 'done', evidence: [] };
      const script = shellScript(outputLibrary, findPackages(packages));
      const lacks = await mapConcurrent(masters, async (address) => {
        const reach = { transport, signal: context.signal };
        const answer = await readHost(reach, address, script, answerSchema, { timeoutMs: 30_000 });
        if (answer.kind === 'unknown') return [`${address}: ${answer.reason}`];
        return answer.missing.map((name) => `${address} lacks ${name}`);
      });
      if (lacks.flat().length > 0) return { kind: 'to-do', evidence: lacks.flat() };
      return {
        kind: 'done',
        evidence: Object.values(packages).map((name) => `${masters.length} masters have ${name}`),
      };
    },
    perform: (context) => download(transport, masters, context),
  };
}

/**
 * Configurations of one DC/OS build differ only in these packages (`gen/cloud-config.yaml` in dcos/dcos).
 * Null without an upgrade script: then the masters run the configuration already.
 */
function packagesIn({ outputs: { configuration } }: TaskContext): Packages | null {
  if (configuration === undefined || configuration.upgradeUrl === '') return null;
  return {
    config_package: configuration.package,
    metadata_package: configuration.package.replace(/^dcos-config--/, 'dcos-metadata--'),
  };
}

async function download(
  transport: Transport,
  masters: readonly Address[],
  context: TaskContext,
): Promise<Outcome> {
  const packages = packagesIn(context);
  if (packages === null) return { kind: 'done', evidence: [] };
  const url = context.outputs.configuration?.upgradeUrl.replace(/\/upgrade\/[^/]+\/[^/]+$/, '') ?? '';
  const script = shellScript(outputLibrary, downloadPackages({ repository_url: url, ...packages }));
  const faults = await mapConcurrent(masters, async (address) => {
    const answer = await runHostScript({ transport, signal: context.signal }, address, script, {
      timeoutMs: downloadMs,
    });
    return answer.kind === 'unknown' ? [`${address}: ${answer.reason}`] : [];
  });
  return faults.flat().length === 0
    ? { kind: 'done', evidence: [`downloaded from ${url}`] }
    : failed(
        'not every master has the packages',
        `check that these masters reach ${url}, and have free space in /opt/mesosphere`,
        faults.flat(),
      );
}
