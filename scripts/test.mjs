// `npm test`, `npm run test:system` and `npm run test:withstand`: set-up, then checks and tests. vitest.config.ts has the tiers.

import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { run } from './jobs.mjs';
import { runVitest, testFiles, withoutLong } from './run-vitest.mjs';
import { setUp } from './setup.mjs';
import { furtherChecks, lint, runChecks, types } from './static-checks.mjs';
import { summaryOf } from './test-summary.mjs';
import { campaignOf, campaignTable } from './withstand.mjs';

const usages = {
  fast: 'npm test\nTypes, lint, the tests in src/, and one replacement on real servers.',
  system:
    'npm run test:system [-- --all]\nThe other checks and tiers, without the long tests. --all is `npm run test:all -- --restart`.',
};
/** The projects of `npm test`. */
const first = ['main-job', 'unit'];
const isCi = !['', 'false', '0'].includes(process.env['CI'] ?? '');

const [suite = '', ...options] = process.argv.slice(2);
if (suite === 'withstand') await testWithstand();
else if (suite === 'fast' && options.length === 0) await testFast();
else if (suite === 'system' && options.length === 0) await testSystem();
else if (suite === 'system' && options.join() === '--all')
  process.exitCode = run(process.execPath, [join(root, 'scripts', 'test-all.mjs'), '--restart'], 1);
else {
  const usage = suite === 'system' ? usages.system : usages.fast;
  process.stderr.write(`Usage: ${usage}\nFor single files: npx vitest run FILE...\n`);
  process.exitCode = options[0] === '--help' ? 0 : 2;
}

async function testFast() {
  await setUp('test');
  await check([types], [lint]);
  say('the tests in src/, and one replacement on real ZooKeeper servers');
  finish([runVitest([...first.map((name) => `--project=${name}`), ...withoutLong])], false);
}

async function testSystem() {
  await setUp('system');
  await check([types], furtherChecks);
  say('the tiers model, shell, servers and hosts');
  finish([runVitest([...first.map((name) => `--project=!${name}`), ...withoutLong])], false);
}

async function testWithstand() {
  const { parts, propertyRounds, environment } = campaignOf(options);
  await setUp('system');
  Object.assign(process.env, environment);
  if (parts.length > 0) say(`campaign: ${parts.join(', ')}`);
  const campaign = parts.length === 0 ? [] : [runVitest(parts)];
  const withProperties = testFiles()
    .filter((file) => !file.includes('/withstand/'))
    .filter((file) => readFileSync(join(root, file), 'utf8').includes('fc.assert('));
  const properties = Array.from({ length: propertyRounds }, () => {
    process.env['SUCCESSION_PROPERTY_SEED'] = String(randomInt(2, 1e9));
    say(
      `${withProperties.length} files with property tests, SUCCESSION_PROPERTY_SEED=${process.env['SUCCESSION_PROPERTY_SEED']}`,
    );
    return runVitest(withProperties);
  });
  const runs = [...campaign, ...properties];
  process.stdout.write(campaignTable(runs.flatMap(({ files }) => files)));
  finish(runs, true);
}

/** Runs one group after the other. Ends the process if a check fails. @param {readonly Parameters<typeof runChecks>[0][]} groups */
async function check(...groups) {
  const failed = [];
  for (const group of groups) {
    say(group.map(([name]) => name).join(', '));
    failed.push(...(await runChecks(group)));
  }
  if (failed.length === 0) return;
  say(`failed: ${failed.join(', ')}. No test has run`);
  process.stdout.write(`0 passed, ${failed.length} failed, 0 skipped\n`);
  process.exit(1);
}

/** @param {Parameters<typeof summaryOf>[0]} runs @param {boolean} hasLong */
function finish(runs, hasLong) {
  const { text, hasFailed } = summaryOf(runs, { hasLong, mayLack: !isCi });
  say('finished');
  process.stdout.write(text);
  process.exitCode = hasFailed ? 1 : 0;
}

/** @param {string} text */
function say(text) {
  process.stderr.write(`test: ${text} (${Math.round(performance.now() / 1000)} s)\n`);
}
