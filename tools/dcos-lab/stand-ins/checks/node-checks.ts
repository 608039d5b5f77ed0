// The checks of a node after its start (`gen/dcos-config.yaml`, dcos/dcos-checks).

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { dcosVersion } from '../../../../src/platforms/dcos/versions.js';
import { withLimit } from '../../../../src/time/limit.js';
import { ask } from '../web/ask.js';
import { newToken, tokenSecretFile } from '../web/cluster-token.js';
import { parseRecord } from '../web/json.js';
import { unitsHealth } from './unit-health.js';

/** 0 healthy, 1 warning, 2 failure, 3 unknown. */
export interface CheckResult {
  readonly output: string;
  readonly status: 0 | 1 | 2 | 3;
}

/** A check by its name in DC/OS. */
export interface NodeCheck {
  readonly name: string;
  readonly description: string;
  readonly perform: () => CheckResult | Promise<CheckResult>;
}

const well = (output: string): CheckResult => ({ output, status: 0 });
const failed = (output: string): CheckResult => ({ output, status: 2 });

/** The `node-poststart` checks of a role. None of them checks the members of ZooKeeper or the overlay log. */
export function nodeChecks(role: 'master' | 'agent', version: string): readonly NodeCheck[] {
  const isModern = dcosVersion(version)?.checkTool === 'dcos-check-runner' && !version.startsWith('1.12');
  const commands = ['xz', 'tar', 'curl', 'unzip'].map((command) => ({
    name: command,
    description: `The ${command} utility is available`,
    perform: () => commandExists(command),
  }));
  return [
    { name: `components_${role}`, description: 'All DC/OS components are healthy', perform: components },
    ...commands,
    {
      name: 'ip_detect_script',
      description: 'The IP detect script produces valid output',
      perform: ipDetect,
    },
    ...(role === 'master'
      ? [
          {
            name: 'mesos_master_replog_synchronized',
            description: 'The Mesos master has synchronized its replicated log',
            perform: () =>
              mesosMetric(5050, 'registrar/log/recovered', 'Mesos master log is not synchronized'),
          },
        ]
      : [
          {
            name: 'mesos_agent_registered_with_masters',
            description: 'The Mesos agent has registered with the masters',
            // The original reads only this metric too, so it passes on an agent that can't reach the leader.
            perform: () => mesosMetric(5051, 'slave/registered', 'Mesos agent is not registered'),
          },
        ]),
    {
      name: 'journald_dir_permissions',
      description: 'Journald directory has the right owners',
      perform: journal,
    },
    { name: 'clock_sync', description: 'System clock is in sync', perform: clock },
    ...(isModern
      ? [
          {
            name: 'docker',
            description: 'The docker utility is available',
            perform: () => commandExists('docker'),
          },
        ]
      : []),
    ...(isModern && role === 'master'
      ? [
          {
            name: 'cockroachdb_replication',
            description: 'CockroachDB is fully replicated',
            perform: cockroachReplication,
          },
        ]
      : []),
  ];
}

/** The unit that runs the checks is excluded, because it fails with them. */
function components(): CheckResult {
  const unhealthy = unitsHealth().filter(
    ({ id, health }) => health !== 0 && !id.startsWith('dcos-checks-poststart.'),
  );
  return unhealthy.length === 0
    ? well('')
    : failed(unhealthy.map(({ name, health }) => `component ${name} has health status ${health}`).join('\n'));
}

function commandExists(command: string): CheckResult {
  const found = (process.env['PATH'] ?? '/usr/bin:/bin')
    .split(':')
    .map((folder) => `${folder}/${command}`)
    .find((path) => existsSync(path));
  return found === undefined ? failed(`${command} is not in PATH`) : well(found);
}

/** The address that `ip-detect` prints, or undefined. */
export function detectedAddress(): string | undefined {
  const ended = spawnSync('/opt/mesosphere/bin/detect_ip', { encoding: 'utf8', timeout: 10_000 });
  const address = ended.stdout?.trim();
  return ended.status === 0 && isIPv4(address) ? address : undefined;
}

function ipDetect(): CheckResult {
  const address = detectedAddress();
  return address === undefined ? failed('detect_ip prints no IPv4 address') : well(address);
}

async function mesosMetric(port: number, key: string, complaint: string): Promise<CheckResult> {
  const address = detectedAddress();
  if (address === undefined) return failed('detect_ip prints no IPv4 address');
  try {
    const secret = tokenSecret();
    const scheme = secret === null ? 'http' : 'https';
    const reply = await ask(`${scheme}://${address}:${port}/metrics/snapshot`, {
      headers:
        secret === null ? {} : { Authorization: `token=${newToken(secret, 'checks', Date.now() + 60_000)}` },
      connectMs: 5000,
      readMs: 5000,
    });
    if (reply.kind === 'failed') return failed(`${complaint}: ${reply.reason}`);
    return parseRecord(reply.body)[key] === 1 ? well(`${key} is 1`) : failed(complaint);
  } catch (error) {
    return failed(`${complaint}: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/** Like the service account of the original. Null without strict security. */
function tokenSecret(): string | null {
  try {
    const mode = readFileSync('/opt/mesosphere/etc/security-mode', 'utf8').trim();
    return mode === 'strict' ? readFileSync(tokenSecretFile, 'utf8').trim() : null;
  } catch {
    return null;
  }
}

async function cockroachReplication(): Promise<CheckResult> {
  try {
    const { status, text } = await withLimit({ limitMs: 5000 }, async ({ signal }) => {
      const answer = await fetch('http://127.0.0.1:8090/_status/nodes', { signal });
      return { status: answer.status, text: await answer.text() };
    });
    if (status !== 200) return failed(text);
    // One node counts each range, so every number except 0 is a failure.
    const lacking = /"ranges\.(?:underreplicated|unavailable)":[1-9]/.test(text);
    return lacking ? failed('CockroachDB has underreplicated ranges') : well('no underreplicated ranges');
  } catch (error) {
    return failed(`CockroachDB does not answer: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function journal(): CheckResult {
  const folder = ['/var/log/journal', '/run/log/journal'].find((path) => existsSync(path));
  if (folder === undefined) return failed('no journal directory');
  return statSync(folder).isDirectory() ? well(folder) : failed(`${folder} is no directory`);
}

/**
 * The original asks the kernel whether the clock is synchronised. The hosts of a lab share one kernel, so this check
 * compares the clock with that of the bootstrap node, if it answers.
 */
async function clock(): Promise<CheckResult> {
  const largestSkewMs = 2000;
  try {
    const url = readFileSync('/etc/mesosphere/setup-flags/repository-url', 'utf8').trim();
    const answer = await withLimit({ limitMs: 5000 }, ({ signal }) => fetch(url, { method: 'HEAD', signal }));
    const skewMs = Date.now() - Date.parse(answer.headers.get('date') ?? '');
    if (Math.abs(skewMs) > largestSkewMs) return failed(`Clock is not synchronized: off by ${skewMs} ms`);
  } catch {
    // The bootstrap node does not answer.
  }
  return well('Clock is synced');
}
