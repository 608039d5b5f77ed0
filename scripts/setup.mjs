// Installs and builds what a fresh clone lacks. `node scripts/setup.mjs [test|system]`

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { doJobs, execute } from './jobs.mjs';

/**
 * `test` adds what `npm test` needs to `run`, and `system` what `npm run test:system` needs.
 *
 * @typedef {'run' | 'test' | 'system'} Purpose
 */
/** @typedef {import('./jobs.mjs').Job} Job */

/** Programs and their Debian packages. Debian starts sshd where systemd runs; the tests start their own. */
const testPrograms = { ssh: 'openssh-client', sshd: 'openssh-server', openssl: 'openssl' };
/** Maven fetches the ZooKeeper of DC/OS 1.9. `javac` runs ZooKeeper's parser. */
const systemPrograms = {
  mvn: 'maven',
  javac: 'default-jdk-headless',
  spin: 'spin',
  'ansible-playbook': 'ansible-core python3-venv',
  clush: 'clustershell',
  gcc: 'gcc libc6-dev',
  'g++': 'g++ make python3',
  krb5kdc: 'krb5-kdc',
  'kadmin.local': 'krb5-admin-server',
  kinit: 'krb5-user',
  'krb5-config': 'libkrb5-dev',
  chromium: 'chromium',
};
const labPrograms = {
  debootstrap: 'debootstrap',
  'systemd-nspawn': 'systemd-container',
  ip: 'iproute2',
  nft: 'nftables',
  faketime: 'faketime',
  'mkfs.ext4': 'e2fsprogs',
};

/** The checkout. */
export const root = fileURLToPath(new URL('..', import.meta.url));

/** The bundler, and the packages in its bundles. `npm start` installs no others: it is the first that a user sees. */
export const buildPackages = [
  '@hono/node-server',
  'commander',
  'esbuild',
  'get-east-asian-width',
  'hono',
  'preact',
  'yaml',
  'zod',
].map((name) => `node_modules/${name}`);

/**
 * Ends the process when a step fails. `needsServers`: whether to install Java and ZooKeeper too.
 *
 * @param {Purpose} purpose
 */
export async function setUp(purpose, needsServers = true) {
  checkNode();
  const { npm, debian: packages } = missingFor(purpose);
  const debian = needsServers ? packages : [];
  const jobs = [
    ...(npm.length === 0 ? [] : [{ name: 'npm packages', work: installPackages(purpose, npm) }]),
    ...(debian.length === 0
      ? []
      : [{ name: 'Debian packages', work: installDebianPackages(purpose, debian) }]),
  ];
  const failures = jobs.length === 0 ? [] : await doJobs(jobs);
  for (const failure of failures) say(failure);
  // `npm start` simulates the servers without Java.
  if (failures.length > 0 && (purpose !== 'run' || missingPackages(purpose).length > 0)) process.exit(1);
  if (purpose === 'system' && !existsSync(join(root, 'node_modules', 'kerberos'))) installKerberos();
  build(purpose);
}

/**
 * The optional package is not in package-lock.json. Its compiler needs the headers of this Node. Without `--save-peer`, npm installs no
 * optional peer.
 */
function installKerberos() {
  const headers = join(process.execPath, '..', '..');
  const settings = [
    'npm_config_build_from_source=true',
    ...(existsSync(join(headers, 'include', 'node', 'node.h')) ? [`npm_config_nodedir=${headers}`] : []),
  ];
  if (run('env', [...settings, 'npm', 'install', '--no-save', '--save-peer', 'kerberos']) !== 0)
    say('Tests of Kerberos will fail: its npm package was not built.');
}

function checkNode() {
  const major = Number(process.versions.node.split('.')[0]);
  if (major < 20) stop(`Node ${process.versions.node} is too old: Node 20 or later is needed.`);
}

/**
 * The npm packages, as folders, and the Debian packages that this machine lacks.
 *
 * @param {Purpose} purpose
 */
export function missingFor(purpose) {
  return { npm: missingPackages(purpose), debian: missingDebianPackages(purpose) };
}

/** Those that are not in node_modules, or of another version than in package-lock.json. @param {Purpose} purpose */
function missingPackages(purpose) {
  const wanted = packagesIn(join(root, 'package-lock.json'));
  const present = packagesIn(join(root, 'node_modules', '.package-lock.json'));
  return Object.entries(wanted)
    .filter(([path]) => (purpose === 'run' ? buildPackages.includes(path) : path !== ''))
    .filter(([path, { version, optional }]) =>
      path in present ? present[path].version !== version : optional !== true,
    )
    .map(([path]) => path);
}

/** @param {string} path */
function packagesIn(path) {
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).packages : {};
}

/** @param {Purpose} purpose @param {readonly string[]} missing @returns {Job['work']} */
function installPackages(purpose, missing) {
  const wanted = packagesIn(join(root, 'package-lock.json'));
  const versions = buildPackages.map(
    (path) => `${path.slice('node_modules/'.length)}@${wanted[path].version}`,
  );
  const isFirst = Object.keys(packagesIn(join(root, 'node_modules', '.package-lock.json'))).length === 0;
  const command =
    purpose === 'run' && isFirst
      ? // Where more packages are installed, this command would delete them.
        ['npm', 'install', '--no-save', '--save-prod', '--omit=dev', ...versions]
      : ['npm', 'ci'];
  // Not in .npmrc: there it would also turn off our own `prepack`. esbuild works without its script.
  const noScripts = '--ignore-scripts';
  return async (tell) => {
    const count = () => missing.filter((path) => existsSync(join(root, path, 'package.json'))).length;
    const timer = setInterval(() => tell(`${count()} of ${missing.length}`), 200);
    // A registry that lacks the packages of other platforms leaves them out of the lock file, and `npm ci` then refuses it.
    const failure =
      (await execute([...command, noScripts], root)) &&
      (await execute(['npm', 'install', '--no-save', noScripts], root));
    clearInterval(timer);
    return failure;
  };
}

/** @param {Purpose} purpose */
function build(purpose) {
  if (run(process.execPath, [join(root, 'scripts', 'build.mjs')]) !== 0) stop('The build failed: see above.');
  if (purpose !== 'run' && run(process.execPath, [join(root, 'tools', 'dcos-lab', 'build.mjs')]) !== 0)
    stop('The DC/OS lab was not built: see above.');
}

/** @param {Purpose} purpose */
function missingDebianPackages(purpose) {
  const { ZOOKEEPER_HOME, JAVA_HOME } = process.env;
  return [
    ...(JAVA_HOME || hasProgram('java') ? [] : ['default-jre-headless']),
    ...(ZOOKEEPER_HOME || existsSync('/usr/share/java/zookeeper.jar') ? [] : ['libzookeeper-java']),
    ...(purpose === 'run' ? [] : packagesOf(testPrograms)),
    ...(purpose === 'system' ? packagesOf(systemPrograms) : []),
    // Only root on Linux can run the DC/OS lab. Elsewhere its tests are skipped.
    ...(purpose === 'system' && process.platform === 'linux' && process.getuid?.() === 0
      ? packagesOf(labPrograms)
      : []),
  ];
}

/** @param {Purpose} purpose @param {readonly string[]} missing @returns {Job['work']} */
function installDebianPackages(purpose, missing) {
  const sudo = process.getuid?.() === 0 ? [] : ['sudo', '-n'];
  const aptGet = [
    ...sudo,
    'env',
    'DEBIAN_FRONTEND=noninteractive',
    'apt-get',
    '-y',
    '-o',
    'APT::Status-Fd=1',
  ];
  const hint = `Install them as root on Debian or Ubuntu: apt-get install ${missing.join(' ')}`;
  return async (tell) => {
    /** `dlstatus:1:45.2:…` while it downloads, `pmstatus:java:45.2:…` while it installs. @param {string} line */
    const onLine = (line) => {
      const [, kind, percent] = /^(dl|pm)status:[^:]*:(\d+)/.exec(line) ?? [];
      if (percent !== undefined) tell(`${kind === 'dl' ? 'download' : 'installation'} ${percent} %`);
    };
    // Java and ZooKeeper work without the packages that Debian recommends. They take a sixth of the time.
    const options = purpose === 'run' ? ['--no-install-recommends'] : [];
    const install = () => execute([...aptGet, 'install', ...options, ...missing], root, onLine);
    const isAllowed = sudo.length === 0 || (await execute(['sudo', '-n', 'true'], root)) === null;
    if (!isAllowed) return `You are not root, and sudo needs a password.\n${hint}`;
    // The first attempt fails on a machine without lists of packages.
    const renew = () => {
      tell('lists');
      return execute([...aptGet, 'update'], root);
    };
    const failure = (await install()) && ((await renew()) ?? (await install()));
    return failure && `${failure}\n${hint}`;
  };
}

/** @param {Readonly<Record<string, string>>} programs */
function packagesOf(programs) {
  return Object.entries(programs).flatMap(([program, packages]) =>
    hasProgram(program) ? [] : packages.split(' '),
  );
}

/** @param {string} name */
function hasProgram(name) {
  // Programs of root, which the PATH of other users lacks.
  const folders = [...(process.env['PATH'] ?? '').split(':'), '/usr/sbin'].filter((folder) => folder !== '');
  return folders.some((folder) => existsSync(join(folder, name)));
}

/**
 * Runs a program in the checkout.
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @param {1 | 2} output where its standard output goes; by default to standard error, so that ours stays clean
 * @returns {number} its exit status, 1 when it did not start or a signal ended it
 */
export function run(program, args, output = 2) {
  return spawnSync(program, args, { cwd: root, stdio: ['ignore', output, 2] }).status ?? 1;
}

/** @param {string} text */
function say(text) {
  process.stderr.write(`setup: ${text}\n`);
}

/** @param {string} text @returns {never} */
function stop(text) {
  say(text);
  process.exit(1);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const purpose = process.argv[2];
  await setUp(purpose === 'test' || purpose === 'system' ? purpose : 'run');
}
