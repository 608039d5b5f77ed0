// A release of Succession, built from git in a scratch folder, and the means to run it and to store what it writes.

import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';

export const checkout: string = join(import.meta.dirname, '../..');

/** Every sample is recorded below this folder, so that it has no path of the recording machine. */
export const stage = '/srv/sample';

export interface Release {
  /** Its sources and its build. */
  readonly folder: string;
  /** Where its samples go. */
  readonly samples: string;
}

/** Builds a commit, unless an earlier recording has built it. */
export function buildRelease(commit: string): Release {
  const folder = join(tmpdir(), 'succession-releases', commit);
  if (!existsSync(join(folder, 'built'))) {
    mkdirSync(folder, { recursive: true });
    const archive = execFileSync('git', ['archive', commit], { cwd: checkout, maxBuffer: 1 << 30 });
    execFileSync('tar', ['-x', '-C', folder], { input: archive });
    execFileSync('npm', ['ci', '--ignore-scripts'], { cwd: folder, stdio: 'inherit' });
    makePackageContent(folder);
    writeFileSync(join(folder, 'built'), '');
  }
  return { folder, samples: join(checkout, 'test/releases/samples', commit) };
}

/** The build and the declarations. `prepare.mjs` makes them only if it is told, as by `npm pack`, what is packed. */
function makePackageContent(folder: string): void {
  const options = { cwd: folder, stdio: 'inherit' } as const;
  const env = { ...process.env, npm_package_resolved: folder };
  if (existsSync(join(folder, 'scripts/prepare.mjs')))
    execFileSync(process.execPath, ['scripts/prepare.mjs'], { ...options, env });
  else execFileSync('npm', ['run', 'prepack'], options);
}

export interface Ended {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/** Where a command of a release runs. */
export interface Place {
  readonly release: Release;
  /** The state folder, which is also the current folder. */
  readonly home: string;
  /** A command that runs the rest of its line in the network of a lab. */
  readonly enter?: readonly string[];
}

/** Starts the command line on a machine named `bastion`: journals and locks contain the host name. */
function begin({ release, home, enter = [] }: Place, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const named = ['unshare', '--uts', 'sh', '-c', 'hostname bastion && exec "$@"', 'sh'];
  const [program = '', ...words] = [...enter, ...named, join(release.folder, 'bin/succession'), ...args];
  const child = spawn(program, words, {
    cwd: home,
    env: { ...process.env, SUCCESSION_HOME: home, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
    timeout: 20 * 60_000,
  });
  let [out, err] = ['', ''];
  child.stdout.on('data', (piece: Buffer) => (out += piece.toString()));
  child.stderr.on('data', (piece: Buffer) => (err += piece.toString()));
  const end = new Promise<Ended>((resolve) => child.on('close', (status) => resolve({ status, out, err })));
  console.error(`succession ${args.join(' ')}`);
  return { child, end };
}

/** Runs a command to its end. */
export function run(place: Place, args: readonly string[], env?: NodeJS.ProcessEnv): Promise<Ended> {
  return begin(place, args, env).end;
}

/** The standard output of a command. Throws unless it ends with `status`. */
export async function expectStatus(
  place: Place,
  status: number,
  ...args: readonly string[]
): Promise<string> {
  const ended = await run(place, args);
  if (ended.status === status) return ended.out;
  throw new Error(`${args.join(' ')}: status ${ended.status}, not ${status}\n${ended.out}\n${ended.err}`);
}

/** The folder of the newest run, relative to the state folder. */
export function newestRun({ home }: Place): string {
  const names = existsSync(join(home, 'runs')) ? readdirSync(join(home, 'runs')) : [];
  return join('runs', names.sort().at(-1) ?? 'none');
}

/** Runs a command, and ends it with `kill -9` as soon as the journal of the newest run matches `point`. */
export async function killAt(place: Place, point: RegExp, ...args: readonly string[]): Promise<void> {
  const { child, end } = begin(place, args);
  while (child.exitCode === null && child.pid !== undefined) {
    const journal = join(place.home, newestRun(place), 'journal.jsonl');
    if (existsSync(journal) && point.test(readFileSync(journal, 'utf8'))) {
      process.kill(-child.pid, 'SIGKILL');
      await end;
      return;
    }
    await sleep(20);
  }
  throw new Error(`${args.join(' ')} ended before ${String(point)}\n${(await end).err}`);
}

/** Stores a file among the samples. */
export function store({ samples }: Release, name: string, content: string): void {
  refuseLocalData(name, content);
  mkdirSync(dirname(join(samples, name)), { recursive: true });
  writeFileSync(join(samples, name), content);
}

/** Stores files and folders of `folder`, byte for byte, as `NAME.tar.gz`. */
export function storeArchive(
  { samples }: Release,
  name: string,
  folder: string,
  paths: readonly string[],
): void {
  const options = ['--sparse', '--sort=name', '--owner=0', '--group=0', '--numeric-owner'];
  const archive = execFileSync('tar', ['-c', ...options, '-C', folder, ...paths], { maxBuffer: 1 << 30 });
  refuseLocalData(name, archive.toString('latin1'));
  mkdirSync(dirname(join(samples, name)), { recursive: true });
  writeFileSync(join(samples, `${name}.tar.gz`), execFileSync('gzip', ['-9n'], { input: archive }));
}

/** Stores an archive of the release's `backup`, byte for byte. */
export function storeBackup({ samples }: Release, name: string, archive: Buffer): void {
  refuseLocalData(name, gunzipSync(archive).toString('latin1'));
  mkdirSync(samples, { recursive: true });
  writeFileSync(join(samples, name), archive);
}

function refuseLocalData(name: string, content: string): void {
  const local = [checkout, 'succession-releases', join(homedir(), '.cache'), 'PRIVATE KEY-----'];
  const found = local.find((text) => content.includes(text));
  if (found !== undefined) throw new Error(`The sample ${name} contains '${found}'.`);
}
