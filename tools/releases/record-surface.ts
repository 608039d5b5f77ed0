// Records what a release offers without a cluster: options, plans, exit statuses, JSON, schemas and declarations.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import * as z from 'zod';
import { freshPlace } from './record-runs.js';
import { type Release, run, store, storeArchive } from './release.js';

/** One line for each command, argument, option, variable and value: see `list-options.ts`. */
export function optionsOf({ folder }: Release): string {
  const lister = join(import.meta.dirname, 'list-options.ts');
  return execFileSync('npx', ['tsx', lister, folder], { cwd: folder, encoding: 'utf8' });
}

const three = '--current 10.0.0.1,10.0.0.2,10.0.0.3';
const plain = `--platform zookeeper ${three}`;
/** The new address sorts before the others, so their ids change. */
const shifted = '--current 10.0.0.2,10.0.0.3,10.0.0.4 --replace 10.0.0.4=10.0.0.1';

/** Arguments of `plan`. A release skips those with an option that it does not have. */
const changes = {
  replace: `${plain} --replace 10.0.0.2=10.0.0.4`,
  'replace-dcos': `${three} --dcos 1.13.9 --replace 10.0.0.2=10.0.0.25 --leader 10.0.0.2`,
  grow: `${three} --add 10.0.0.4 --add 10.0.0.5`,
  shrink: `${plain},10.0.0.4,10.0.0.5 --remove 10.0.0.4 --remove 10.0.0.5`,
  rebuild: `${plain} --rebuild 10.0.0.2`,
  down: `${plain} --down 10.0.0.2 --replace 10.0.0.2=10.0.0.4`,
  gone: `${plain} --gone 10.0.0.2 --replace 10.0.0.2=10.0.0.4`,
  reconfig: `${plain} --zookeeper 3.8.0 --reconfig --replace 10.0.0.2=10.0.0.4`,
  'nothing-to-do': `${three} --target 10.0.0.1,10.0.0.2,10.0.0.3`,
  unreachable: shifted,
  'allow-cascade': `${shifted} --allow-cascade`,
  'allow-rebuild': `${shifted} --allow-rebuild`,
  renumber: `${shifted} --allow-renumber`,
  outage: `${shifted} --allow-outage`,
  restart: `${plain} --restart --set maxClientCnxns=100 --while-stopped true`,
  upgrade: `${plain} --zookeeper 3.8.0 --upgrade-to 3.9.3 --while-stopped install-{version}`,
  observer: `${plain} --zookeeper 3.8.0 --add-observer 10.0.0.4`,
};

/** Further commands whose exit status and JSON a script can rely on. */
const commands = [
  `plan ${three} --replace 10.0.0.9=10.0.0.4`,
  'verify plans/replace.json',
  'verify plans/missing.json',
  'verify plans/hold-back-too-early.json',
  'rehearse plans/replace.json --simulate --seed 1 --pause 1000',
  'explain gate-limit',
  'explain no-such-code',
  'show no-such-run',
];

export async function recordSurface(release: Release): Promise<void> {
  const options = optionsOf(release);
  store(release, 'options.txt', options);
  const place = freshPlace(release, 'surface');
  mkdirSync(join(place.home, 'plans'));
  const storePlan = (name: string, text: string): void => {
    store(release, `plans/${name}`, `${JSON.stringify(JSON.parse(text))}\n`);
    writeFileSync(join(place.home, 'plans', name), text);
  };
  const example = (name: string): string => readFileSync(join(release.folder, 'examples', name), 'utf8');
  storePlan('hold-back-too-early.json', example('hold-back-too-early.json'));
  store(release, 'clusters/example.yaml', example('succession.yaml'));

  const calls: string[] = [];
  const call = async (line: string): Promise<string> => {
    const args = [...line.split(' '), '--output', 'json'];
    const { status, out } = await run(place, args);
    const output: unknown = out === '' ? null : JSON.parse(out);
    calls.push(`${JSON.stringify({ args, status, output })}\n`);
    return out;
  };
  for (const [name, change] of Object.entries(changes)) {
    const needed = change.split(' ').filter((word) => word.startsWith('--'));
    if (needed.every((option) => options.includes(`succession plan ${option}\n`)))
      storePlan(`${name}.json`, await call(`plan ${change}`));
  }
  for (const line of commands) await call(line);
  store(release, 'calls.jsonl', calls.join(''));

  const schemas = readdirSync(join(release.folder, 'schemas')).map((name) => join('schemas', name));
  storeArchive(release, 'schemas', release.folder, schemas);
  storeDeclarations(release);
}

const manifestSchema = z.object({ exports: z.object({ '.': z.object({ types: z.string() }) }) });

/** Stores `index.d.ts` and every declaration that it needs. */
function storeDeclarations(release: Release): void {
  const manifest: unknown = JSON.parse(readFileSync(join(release.folder, 'package.json'), 'utf8'));
  const index = join(release.folder, manifestSchema.parse(manifest).exports['.'].types);
  const files = new Set([index]);
  for (const file of files)
    for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(/['"](\.\.?\/[^'"]+)\.js['"]/g)) {
      const imported = join(dirname(file), `${path}.d.ts`);
      if (existsSync(imported)) files.add(imported);
    }
  const names = [...files].map((file) => relative(dirname(index), file));
  storeArchive(release, 'declarations', dirname(index), names);
}
