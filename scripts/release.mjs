// `npm run release`: builds the files of a release from the present commit. It publishes nothing.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { nodeLicense, whyNotPortable } from './shipped-node.mjs';
import { hasPassed, treeState } from './tested-commit.mjs';

const usage = `Usage: npm run release
Writes the npm package, an archive for Linux with this Node, and SHA256SUMS into release/VERSION/.
\`npm run test:all\` must have passed on the present commit, in this checkout.
`;

/**
 * The first lines of bin/succession in the archive. The shell runs the second one, and for Node it is a string and a
 * comment. Behind a separate start script, Succession would not know its own path, which it prints in commands.
 */
const archiveStart = `#!/bin/sh
':' //; exec "$(dirname "$(readlink -f "$0")")/../node/node" "$0" "$@"`;

if (process.argv.length > 2) {
  process.stderr.write(usage);
  process.exit(process.argv[2] === '--help' ? 0 : 2);
}
if (process.platform !== 'linux') refuse('The archive gets the Node of this machine, so this must be Linux.');
if (!fs.existsSync(join(root, '.git'))) refuse('This folder is no git clone, so it has no commit.');
const { commit, uncommitted } = treeState();
if (uncommitted.length > 0) refuse(`${uncommitted[0]} is not committed.`);
if (!hasPassed(commit))
  refuse(
    `\`npm run test:all\` has not passed on commit ${commit.slice(0, 12)} in this checkout. Run it first.`,
  );
const otherNode = 'Run this script with a release of the Node.js project';
const license =
  nodeLicense(process.execPath) ?? refuse(`${process.execPath} came without its LICENSE. ${otherNode}.`);
const obstacle = whyNotPortable(
  output(root, 'ldd', '-v', process.execPath),
  fs.readFileSync(join(root, 'docs/how-to/install.md'), 'utf8'),
);
if (obstacle !== null) refuse(`${process.execPath} ${obstacle}. ${otherNode}.`);

const { version } = JSON.parse(fs.readFileSync(join(root, 'package.json'), 'utf8'));
const work = fs.mkdtempSync(join(tmpdir(), 'succession-release-'));
process.once('exit', () => fs.rmSync(work, { recursive: true, force: true }));
const packed = packCommit();
const files = [packed, buildArchive()];
fs.writeFileSync(join(work, 'SHA256SUMS'), files.map(checksumLine).join(''));

const folder = join(root, 'release', version);
fs.rmSync(folder, { recursive: true, force: true });
for (const file of [...files, 'SHA256SUMS']) {
  fs.cpSync(join(work, file), join(folder, file));
  process.stdout.write(`${join(folder, file)}\n`);
}

/** Packs a new clone, so that no ignored file and no changed npm package of this checkout gets into the release. */
function packCommit() {
  const clone = join(work, 'clone');
  output(work, 'git', 'clone', '--quiet', '--no-checkout', root, clone);
  output(clone, 'git', 'checkout', '--quiet', '--detach', commit);
  output(clone, 'npm', 'pack', '--loglevel=warn', '--ignore-scripts=false', '--pack-destination', work);
  return `succession-${version}.tgz`;
}

/** The files of the npm package, and Node. */
function buildArchive() {
  const name = `succession-${version}-linux-${process.arch}`;
  const top = join(work, name);
  output(work, 'tar', 'xzf', packed);
  fs.renameSync(join(work, 'package'), top);
  fs.cpSync(process.execPath, join(top, 'node/node'));
  fs.cpSync(license, join(top, 'node/LICENSE'), { dereference: true });
  const program = join(top, 'bin/succession');
  const [, ...lines] = fs.readFileSync(program, 'utf8').split('\n');
  fs.writeFileSync(program, [archiveStart, ...lines].join('\n'));
  const details = output(work, program, '--version', '--details');
  if (!details.includes(`\ncommit ${commit.slice(0, 12)}\n`))
    refuse(`The built program is not that of commit ${commit}:\n${details}`);
  // After `sudo tar`, the files belong to root and everyone can read them, whoever has built them.
  const owner = ['--owner=0', '--group=0', '--numeric-owner', '--mode=u+w,go-w,a+rX'];
  const time = output(root, 'git', 'show', '--no-patch', '--format=%ct', commit).trim();
  output(work, 'tar', 'czf', `${name}.tar.gz`, '--sort=name', `--mtime=@${time}`, ...owner, name);
  return `${name}.tar.gz`;
}

/** As `sha256sum --check` reads it. @param {string} file */
function checksumLine(file) {
  return `${createHash('sha256')
    .update(fs.readFileSync(join(work, file)))
    .digest('hex')}  ${file}\n`;
}

/** @param {string} cwd @param {string} program @param {readonly string[]} args */
function output(cwd, program, ...args) {
  try {
    return execFileSync(program, args, {
      cwd,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 2],
      timeout: 900_000,
    });
  } catch (error) {
    return refuse(error instanceof Error ? error.message : String(error));
  }
}

/** @param {string} reason @returns {never} */
function refuse(reason) {
  process.stderr.write(`No release was built. ${reason}\n`);
  process.exit(1);
}
