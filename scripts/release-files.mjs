// Builds the npm package, the archive for Linux and their checksums from the present commit. It publishes nothing.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { endOfLifeWarning, nodeLicense, whyNotPortable } from './shipped-node.mjs';
import { whyNoCommit } from './tested-commit.mjs';

/** @typedef {{ commit: string, version: string, work: string }} Build `work` is a temporary folder. */

/**
 * The first lines of bin/succession in the archive. The shell runs the second one, and for Node it is a string and a
 * comment. Behind a separate start script, Succession would not know its own path, which it prints in commands.
 */
const archiveStart = `#!/bin/sh
':' //; exec "$(dirname "$(readlink -f "$0")")/../node/node" "$0" "$@"`;

/** Ends the process if the checkout is not that of one commit. */
export function requireCommit() {
  const reason = whyNoCommit();
  if (reason !== null) refuse(reason);
}

/** Writes release/VERSION/, and prints the paths of its files. Ends the process if that fails. */
export function buildReleaseFiles() {
  const license = licenseOfPortableNode();
  const commit = output(root, 'git', 'rev-parse', 'HEAD').trim();
  const { version } = JSON.parse(fs.readFileSync(join(root, 'package.json'), 'utf8'));
  const work = fs.mkdtempSync(join(tmpdir(), 'succession-release-'));
  process.once('exit', () => fs.rmSync(work, { recursive: true, force: true }));
  const build = { commit, version, work };
  const packed = packCommit(build);
  const files = [packed, buildArchive(build, packed, license)];
  fs.writeFileSync(join(work, 'SHA256SUMS'), files.map((file) => checksumLine(work, file)).join(''));

  const folder = join(root, 'release', version);
  fs.rmSync(folder, { recursive: true, force: true });
  for (const file of [...files, 'SHA256SUMS']) {
    fs.cpSync(join(work, file), join(folder, file));
    process.stdout.write(`${join(folder, file)}\n`);
  }
  // At the end, because npm prints much before.
  const warning = endOfLifeWarning(process.versions.node, new Date());
  if (warning !== null) process.stderr.write(`Warning: ${warning}\n`);
}

/** Ends the process if this Node can't go into the archive. */
function licenseOfPortableNode() {
  if (process.platform !== 'linux')
    refuse('The archive gets the Node of this machine, so this must be Linux.');
  const otherNode = 'Use a Node from nodejs.org, or install with npm: see docs/how-to/install.md';
  const license =
    nodeLicense(process.execPath) ?? refuse(`${process.execPath} came without its LICENSE. ${otherNode}.`);
  const obstacle = whyNotPortable(
    output(root, 'ldd', '-v', process.execPath),
    fs.readFileSync(join(root, 'docs/how-to/install.md'), 'utf8'),
  );
  return obstacle === null ? license : refuse(`${process.execPath} ${obstacle}. ${otherNode}.`);
}

/** Packs a new clone, so that no ignored file and no changed npm package of this checkout gets into the release. @param {Build} build */
function packCommit({ commit, version, work }) {
  const clone = join(work, 'clone');
  output(work, 'git', 'clone', '--quiet', '--no-checkout', root, clone);
  output(clone, 'git', 'checkout', '--quiet', '--detach', commit);
  output(clone, 'npm', 'pack', '--loglevel=warn', '--ignore-scripts=false', '--pack-destination', work);
  return `succession-${version}.tgz`;
}

/** The files of the npm package, and Node. @param {Build} build @param {string} packed @param {string} license */
function buildArchive({ commit, version, work }, packed, license) {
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

/** As `sha256sum --check` reads it. @param {string} work @param {string} file */
function checksumLine(work, file) {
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
export function refuse(reason) {
  process.stderr.write(`Nothing was built. ${reason}\n`);
  process.exit(1);
}
