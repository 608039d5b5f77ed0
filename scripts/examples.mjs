// Writes docs/examples/: a change request, and the reports of a finished and a stopped run, from the recorded runs in
// docs/examples/runs/.
//
//   --check        only lists outdated files
//   --record       records both runs again on real ZooKeeper servers, in some minutes
//   --home FOLDER  state folder of the recording; its path is part of the reports

import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { readRun, reportOfRun } from '../src/operations/history/run-report.js';
import { version } from '../src/operations/version.js';
import { sortedEnsemble } from '../src/model/ensemble.js';
import { makePlan } from '../src/planner/plan-change.js';
import { runFolder } from '../src/engine/journal/run-folder.js';
import '../src/platforms/registry.js';
import { shortcutsOfUnknownCluster } from '../src/platforms/dcos/actions/shortcuts/allowed.js';
import { planHtml } from '../src/output/html/plan-page.js';
import { reportHtml } from '../src/output/html/report-page.js';
import { planMarkdown } from '../src/output/plan/change-request.js';
import { reportMarkdown } from '../src/output/report/report-document.js';
import { recordExamples } from './record-examples.mjs';
import { workedExample } from './worked-example.mjs';

const folder = fileURLToPath(new URL('../docs/examples/', import.meta.url));
const folderOf = (/** @type {string} */ name) => join(folder, 'runs', name);

const { values } = parseArgs({
  options: { check: { type: 'boolean' }, record: { type: 'boolean' }, home: { type: 'string' } },
});

function planExample() {
  const result = makePlan({
    platform: 'dcos',
    idPolicy: 'sorted',
    zookeeper: '3.4.8',
    cluster: null,
    createdBy: `succession ${version}`,
    current: sortedEnsemble(workedExample.current),
    change: { kind: 'target', addresses: workedExample.target },
    leader: '10.10.0.149',
    consents: { allowRebuild: false, allowRenumber: false, allowOutage: false },
    spares: [],
    candidates: [],
    shortcuts: shortcutsOfUnknownCluster,
  });
  if (result.kind !== 'planned') throw new Error(`no plan: ${result.kind}`);
  return result.plan;
}

/** The plan and the report of a recorded run. */
async function readKept(/** @type {string} */ name) {
  const home = await mkdtemp(join(tmpdir(), 'succession-examples-'));
  try {
    const files = runFolder(home, name);
    await mkdir(files.path, { recursive: true });
    await writeFile(files.journal, await readFile(join(folderOf(name), 'journal.jsonl')));
    await writeFile(files.ledger, gunzipSync(await readFile(join(folderOf(name), 'ledger.jsonl.gz'))));
    const state = await readRun(files);
    return { plan: state.plan, report: await reportOfRun(files, state) };
  } finally {
    await rm(home, { recursive: true });
  }
}

if (values.record) {
  const home = values.home ?? (await mkdtemp(join(tmpdir(), 'succession-')));
  await recordExamples(planExample(), home, folderOf);
  if (values.home === undefined) await rm(home, { recursive: true });
}

const finished = await readKept('five-masters');
const stopped = await readKept('stopped-run');

/** @type {Readonly<Record<string, string>>} */
const examples = {
  'change-request.html': planHtml(finished.plan),
  'change-request.md': planMarkdown(finished.plan),
  'five-masters.html': reportHtml(finished.report),
  'stopped-run.html': reportHtml(stopped.report),
  'stopped-run.md': reportMarkdown(stopped.report),
  // Too long for the manual. It tests the Markdown of a whole run with approvals and deviations.
  '../../test/golden/view/five-masters.md': reportMarkdown(finished.report),
};

for (const [name, content] of Object.entries(examples)) {
  if (!values.check) await writeFile(join(folder, name), content);
  else if ((await readFile(join(folder, name), 'utf8').catch(() => null)) !== content) {
    process.stderr.write(`${join('docs/examples', name)} is not today's: npm run examples\n`);
    process.exitCode = 1;
  }
}
