// The scripts of docs/how-to/check-an-ensemble.md, with the JSON of `status`.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { memberFinding, type MemberFinding } from '../../../src/engine/contract/member-checks.js';
import { clusterStatus } from '../../../src/output/status/status.js';
import type { ClusterStatus } from '../../../src/output/status/status-schema.js';

const page = readFileSync(join(import.meta.dirname, '../../../docs/how-to/check-an-ensemble.md'), 'utf8');
const [prometheus = '', nagios = ''] = [...page.matchAll(/```sh\n([^]*?)```/g)].map(([, script]) => script);
const folder = mkdtempSync(join(tmpdir(), 'succession-monitoring-'));
afterAll(() => rmSync(folder, { recursive: true }));

function statusWith(failureTolerance: number, ...findings: readonly MemberFinding[]): ClusterStatus {
  const empty = clusterStatus('test', [], { services: new Map(), hosts: new Map() }, null, null);
  return {
    ...empty,
    writes: 'yes',
    failureTolerance,
    checks: { isDeep: false, dataCompared: 'digests', findings },
  };
}

function run(script: string, status: ClusterStatus | null) {
  const env = { ...process.env, FOLDER: folder, STATUS: status === null ? '' : JSON.stringify(status) };
  return spawnSync('sh', ['-c', `succession() { printf %s "$STATUS"; }\n${script}`], {
    env,
    encoding: 'utf8',
  });
}

const differs = memberFinding('members-differ', 'zk1', '', '');

test('Prometheus gets each series once', () => {
  run(prometheus, statusWith(1, differs, differs, memberFinding('even-voters', null, '', '')));
  expect(readFileSync(join(folder, 'zookeeper.prom'), 'utf8').split('\n')).toEqual([
    'zookeeper_failure_tolerance 1',
    'zookeeper_accepts_writes 1',
    'zookeeper_findings{code="even-voters",effect="advice",host=""} 1',
    'zookeeper_findings{code="members-differ",effect="advice",host="zk1"} 2',
    '',
  ]);
});

test('Nagios gets its four states', () => {
  const statuses = [
    statusWith(1),
    statusWith(1, differs),
    statusWith(1, memberFinding('data-differ', 'zk1', '', '')),
    statusWith(0),
    null,
  ];
  expect(statuses.map((status) => run(nagios, status).status)).toEqual([0, 1, 2, 2, 3]);
});
