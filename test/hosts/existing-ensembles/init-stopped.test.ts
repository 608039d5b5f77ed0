// `init` meets an ensemble for the first time while no server runs, with each real service manager and container engine.
// @module-tag long

import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import { bareHosts } from '../../support/dcos-lab/hosts-lab.js';
import { debianPackages } from '../../support/existing-ensembles/debian-packages.js';
import { composePlugin } from '../../support/existing-ensembles/engines.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';
import { type ServiceManager, services } from '../../support/existing-ensembles/service-managers.js';

const hosts = ['10.77.0.11', '10.77.0.12', '10.77.0.13'] as const;
const [first] = hosts;

/** Their usual start creates the container and its volumes anew. */
const startAgain: Partial<Record<ServiceManager, string>> = {
  docker: 'docker start zookeeper',
  'docker with published ports': 'docker start zookeeper',
};

/** Only a process shows its account and its Java options. */
function factsIn(file: string): string {
  return readFileSync(file, 'utf8')
    .replaceAll('in the files of stopped servers ', '')
    .replaceAll(/^# +account: .*\n/gm, '');
}

/** In a crash loop, the file names only the members that have a process at that moment, if there are some. */
function linesOf(facts: string): ReadonlySet<string> {
  return new Set(facts.split('\n').filter((line) => !line.startsWith('# Found')));
}

async function initWithoutServers(manager: ServiceManager): Promise<void> {
  const { packages = [], needsReboot, start, stop } = services[manager];
  const jars = await jarsOf('3.8');
  const plugins = manager === 'docker-compose' ? [await composePlugin()] : [];
  const lab = await bareHosts('down', hosts, [await debianPackages([...packages]), jars, ...plugins]);
  onTestFinished(async () => {
    // The lab shuts hosts down with a signal that only systemd knows.
    if (needsReboot === true) await Promise.allSettled(hosts.map((host) => lab.order('kill', host)));
    await lab.end();
  });
  await startEnsemble(
    lab,
    hosts,
    { manager, version: '3.8', security: 'plain' },
    jars,
    secure('plain', lab.home, hosts),
  );
  const onAll = (command: string) => Promise.all(hosts.map((host) => lab.on(host, command)));
  const init = async (name: string) => {
    const file = join(lab.home, name);
    const access = ['--ssh-config', join(lab.folder, 'ssh_config')];
    const end = await lab.cli('init', first, ...access, '--output-file', file);
    // A new user has nothing in the state folder.
    rmSync(join(lab.home, 'clusters'), { recursive: true, force: true });
    expect(end.err).toContain(`${file}: 3 members`);
    return { ...end, file, facts: factsIn(file) };
  };
  const running = await init('running.yaml');

  await onAll(stop);
  const stopped = await init('stopped.yaml');
  expect.soft(stopped.facts).toBe(running.facts);
  expect(stopped.status).toBe(5);

  // With this epoch, each start ends at once.
  const folders = '/var/lib/zookeeper /var/lib/docker/volumes/*/_data';
  await onAll(`for file in $(find ${folders} -name currentEpoch 2>/dev/null); do echo x >"$file"; done`);
  await onAll(`(${startAgain[manager] ?? start}) >/dev/null 2>&1; sleep 3`);
  const crashing = await init('crashing.yaml');
  expect.soft(linesOf(crashing.facts)).toEqual(linesOf(running.facts));
  expect(crashing.status).toBe(5);
  expect(crashing.out).not.toContain('no data');
}

describe.skipIf(whyNoHosts() !== null)('init writes the same file as with running servers', () => {
  test.each(['docker', 'docker run in a unit', 'supervisord'] as const)('%s', initWithoutServers, 600_000);

  test.each([
    'systemd',
    'Confluent',
    'runit',
    '/etc/init.d',
    'OpenRC',
    'OpenRC with supervise-daemon',
    'podman',
    'docker-compose',
    'docker with published ports',
  ] as const)('%s', { ...sweep, timeout: 600_000 }, initWithoutServers);
});
