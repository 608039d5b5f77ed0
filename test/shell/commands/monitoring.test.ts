// `status` for monitors. Debian's promtool judges the metrics, and the alert rules of docs/how-to/check-an-ensemble.md.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CheckCode } from '../../../src/engine/contract/check-codes.js';
import { memberFinding } from '../../../src/engine/contract/member-checks.js';
import { prometheusText } from '../../../src/output/status/monitors.js';
import { long } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { debianPackages } from '../../support/existing-ensembles/debian-packages.js';
import { sampleStatus } from '../../support/sample-status.js';

const page = readFileSync(join(import.meta.dirname, '../../../docs/how-to/check-an-ensemble.md'), 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'succession-monitoring-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each([['--cluster=/nowhere.yaml'], ['--no-such-option']])(
  'Nagios gets UNKNOWN for %s',
  async (option) => {
    expect(await run(folder, 'status', option, '-o', 'nagios')).toMatchObject({
      status: 3,
      out: expect.stringMatching(/^ZOOKEEPER UNKNOWN - .*(?:nowhere|no-such)/) as unknown,
    });
    expect(await run(folder, 'status', option, '-o', 'prometheus')).toMatchObject({ status: 2, out: '' });
  },
);

test('other commands refuse the formats of monitors', async () => {
  expect(await run(folder, 'runs', '-o', 'nagios')).toMatchObject({ status: 2, out: '' });
});

const on = (code: CheckCode, host: string | null = 'zk1') => memberFinding(code, host, '', '');

describe('promtool', long, () => {
  let program = '';
  beforeAll(async () => {
    program = join((await debianPackages(['prometheus'])).here, 'prometheus/usr/bin/promtool');
    writeFileSync(join(folder, 'rules.yaml'), /```yaml\n([^]*?)```/.exec(page)?.[1] ?? '');
  }, 300_000);

  function expectAccepted(args: readonly string[], input = ''): void {
    const { status, stdout, stderr } = spawnSync(program, args, { input, cwd: folder, encoding: 'utf8' });
    expect(status, stdout + stderr).toBe(0);
  }

  test('accepts the metrics, which have each series once', () => {
    const findings = [
      on('members-differ'),
      on('members-differ'),
      on('even-voters', null),
      on('disk-low', 'a"b\\c\nd'),
    ];
    const text = prometheusText(sampleStatus(findings), 0);
    expectAccepted(['check', 'metrics'], text);
    expect(text.split('\n').filter((line) => line.includes('members-differ'))).toEqual([
      'zookeeper_findings{cluster="west",code="members-differ",effect="advice",host="zk1"} 2',
    ]);
  });

  const hourMs = 3_600_000;
  test.each([
    [[], prometheusText(sampleStatus(), hourMs)],
    [['ZooKeeperAtRisk'], prometheusText(sampleStatus([on('disk-full')]), hourMs)],
    [['ZooKeeperFailing'], prometheusText(sampleStatus([on('data-differ')]), hourMs)],
    [['ZooKeeperUnknown'], prometheusText(sampleStatus([on('not-read')]), hourMs)],
    [['ZooKeeperNotChecked'], prometheusText(sampleStatus(), 0)],
    [['ZooKeeperNotChecked'], ''],
  ])('the rules of the manual fire %j', (alerts, metrics) => {
    const series = [...metrics.matchAll(/^(\w.*) (\S+)$/gm)].map(([, name, value]) => ({
      series: name,
      values: `${value}+0x60`,
    }));
    const firing = {
      expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
      eval_time: '1h',
      exp_samples: alerts.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
    };
    const tests = [{ interval: '1m', input_series: series, promql_expr_test: [firing] }];
    writeFileSync(join(folder, 'test.yaml'), JSON.stringify({ rule_files: ['rules.yaml'], tests }));
    expectAccepted(['test', 'rules', 'test.yaml']);
  });
});
