// Finds a ZooKeeper of a given version on this machine, or fetches it.

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readlink, rename, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/** An installed ZooKeeper: `java -cp <classPath> org.apache.zookeeper.server.quorum.QuorumPeerMain`. */
export interface Distribution {
  /** Exact version, such as `3.8.0`. */
  readonly version: string;
  readonly origin: 'debian' | 'home' | 'maven';
  /** The `-cp` argument. */
  readonly classPath: string;
  readonly java: string;
}

/** A distribution, or what is missing and the command that installs it. */
export type DistributionResult =
  | { readonly kind: 'found'; readonly distribution: Distribution }
  | { readonly kind: 'missing'; readonly what: string; readonly remedy: string };

/** Where programs and jars are searched. */
export interface Machine {
  /** Uses `PATH`, `ZOOKEEPER_HOME`, `JAVA_HOME` and `XDG_CACHE_HOME`. */
  readonly environment: NodeJS.ProcessEnv;
  /** Folder of Debian's jars: `/usr/share/java`. */
  readonly debianJars: string;
}

const thisMachine: Machine = { environment: process.env, debianJars: '/usr/share/java' };

/** Exact versions to fetch for versions without a patch number. */
const newestOf: Readonly<Record<string, string>> = {
  '3.4': '3.4.14',
  '3.8': '3.8.4',
  '3.9': '3.9.5',
  '3.10': '3.10.0',
};

/**
 * Jars that a server needs but the project's own dependencies omit. `since`: the first minor version that
 * needs the jar.
 */
const unnamed = [
  { since: 6, group: 'io.dropwizard.metrics', artifact: 'metrics-core', version: '4.1.12.1' },
  { since: 6, group: 'org.xerial.snappy', artifact: 'snappy-java', version: '1.1.10.5' },
  { since: 9, group: 'ch.qos.logback', artifact: 'logback-classic', version: '1.3.15' },
  // For TLS.
  { since: 10, group: 'io.netty', artifact: 'netty-handler', version: '4.1.138.Final' },
  { since: 10, group: 'io.netty', artifact: 'netty-transport-classes-epoll', version: '4.1.138.Final' },
] as const;

/**
 * Finds a ZooKeeper, or fetches it with Maven into the cache
 * (`$XDG_CACHE_HOME/succession/zookeeper/<version>`). `version` is `3.8`, `3.4.8` or similar. Null:
 * `ZOOKEEPER_HOME`, otherwise Debian's package.
 */
export async function findDistribution(
  version: string | null,
  machine: Machine = thisMachine,
): Promise<DistributionResult> {
  if (version !== null && !/^3\.\d+(?:\.\d+)?$/.test(version))
    return missing(`'${version}' is not a ZooKeeper version`, 'use 3.4.8, 3.4.14, 3.8, 3.9 or 3.10');
  const java = findJava(machine.environment);
  if (java === undefined) return missing('no Java was found', 'apt-get install default-jre-headless');
  const local = [await inHome(machine, java), await inDebian(machine, java)].filter(
    (candidate) => candidate !== undefined,
  );
  const distribution = local.find(
    (candidate) =>
      version === null || candidate.version === version || candidate.version.startsWith(`${version}.`),
  );
  if (distribution !== undefined) return { kind: 'found', distribution };
  if (version !== null) return fromMaven(newestOf[version] ?? version, machine, java);
  return missing(
    'no ZooKeeper was found',
    'apt-get install libzookeeper-java, or set ZOOKEEPER_HOME, or name a version (--zookeeper 3.8)',
  );
}

function missing(what: string, remedy: string): DistributionResult {
  return { kind: 'missing', what, remedy };
}

function findJava(environment: NodeJS.ProcessEnv): string | undefined {
  const home = environment['JAVA_HOME'];
  const own = home === undefined ? undefined : join(home, 'bin', 'java');
  return own !== undefined && existsSync(own) ? own : findProgram('java', environment);
}

function findProgram(name: string, environment: NodeJS.ProcessEnv): string | undefined {
  const folders = (environment['PATH'] ?? '').split(':').filter((folder) => folder !== '');
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path));
}

/** An unpacked release: `zookeeper-<version>.jar` beside or inside `lib`. */
async function inHome({ environment }: Machine, java: string): Promise<Distribution | undefined> {
  const home = environment['ZOOKEEPER_HOME'];
  if (home === undefined || home === '') return undefined;
  const folders = [home, join(home, 'lib')];
  const jars = (await Promise.all(folders.map(jarsIn))).flat();
  const version = versionAmong(jars);
  return version === undefined ? undefined : { version, origin: 'home', classPath: jars.join(':'), java };
}

/**
 * The manifest of Debian's jar names its dependencies, except a log writer, a part of Netty, and what the
 * admin server needs.
 */
async function inDebian({ debianJars }: Machine, java: string): Promise<Distribution | undefined> {
  const jar = join(debianJars, 'zookeeper.jar');
  if (!existsSync(jar)) return undefined;
  const links = (await readdir(debianJars)).filter((name) => /^zookeeper-\d.*\.jar$/.test(name));
  const own: string[] = [];
  for (const name of links) {
    const target = await readlink(join(debianJars, name)).catch(() => '');
    if (target === 'zookeeper.jar') own.push(name);
  }
  const version = versionAmong(own);
  if (version === undefined) return undefined;
  const omitted = ['slf4j-log4j12', 'log4j-1.2', 'netty-codec', 'servlet-api'];
  const further = omitted.map((name) => join(debianJars, `${name}.jar`));
  const classPath = [jar, ...further.filter((path) => existsSync(path))].join(':');
  return { version, origin: 'debian', classPath, java };
}

async function fromMaven(
  version: string,
  { environment }: Machine,
  java: string,
): Promise<DistributionResult> {
  const cacheHome = environment['XDG_CACHE_HOME'] ?? join(homedir(), '.cache');
  const cache = join(cacheHome, 'succession', 'zookeeper');
  const folder = join(cache, version);
  if (!existsSync(folder)) {
    const maven = findProgram('mvn', environment);
    if (maven === undefined)
      return missing(
        `ZooKeeper ${version} is not on this machine, and Maven is missing`,
        'apt-get install maven',
      );
    const trouble = await fetchJars(maven, version, cache, folder);
    if (trouble !== undefined)
      return missing(trouble, 'check that the version exists and that Maven can reach a repository');
  }
  const jars = await jarsIn(folder);
  if (versionAmong(jars) !== version)
    return missing(`${folder} does not contain ZooKeeper ${version}`, `rm -r '${folder}'`);
  return { kind: 'found', distribution: { version, origin: 'maven', classPath: jars.join(':'), java } };
}

/**
 * Fetches into a folder beside the final one, then renames it. A second caller finds the complete folder.
 * Returns the error, if any.
 */
async function fetchJars(
  maven: string,
  version: string,
  cache: string,
  folder: string,
): Promise<string | undefined> {
  await mkdir(cache, { recursive: true });
  const work = await mkdtemp(join(cache, `.${version}-`));
  try {
    await writeFile(join(work, 'pom.xml'), projectFor(version));
    const goal = ['dependency:copy-dependencies', '-DincludeScope=runtime', '-DoutputDirectory=jars'];
    await execute(maven, ['-B', '-q', ...goal], { cwd: work, timeout: 300_000 });
    await rename(join(work, 'jars'), folder);
    return undefined;
  } catch (error) {
    if (existsSync(folder)) return undefined;
    const output = error instanceof Error && 'stdout' in error ? String(error.stdout) : String(error);
    const line = output.split('\n').find((text) => text.includes('ERROR')) ?? output.slice(0, 300);
    return `Maven did not fetch org.apache.zookeeper:zookeeper:${version}: ${line}`;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

function projectFor(version: string): string {
  const minor = Number(version.split('.')[1]);
  const dependencies = [
    dependency('org.apache.zookeeper', 'zookeeper', version),
    ...unnamed
      .filter(({ since }) => minor >= since)
      .map((jar) => dependency(jar.group, jar.artifact, jar.version)),
  ];
  return `<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>
<groupId>succession</groupId><artifactId>lab</artifactId><version>1</version><packaging>pom</packaging>
<dependencies>${dependencies.join('')}</dependencies></project>
`;
}

/** Optional parts of log4j 1.2.15, which 3.4.5 uses. They are not in the public repository. */
const excluded = ['javax.jms', 'com.sun.jdmk', 'com.sun.jmx'].map(
  (group) => `<exclusion><groupId>${group}</groupId><artifactId>*</artifactId></exclusion>`,
);

function dependency(group: string, artifact: string, version: string): string {
  return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version><exclusions>${excluded.join('')}</exclusions></dependency>`;
}

async function jarsIn(folder: string): Promise<readonly string[]> {
  const names = await readdir(folder).catch(() => []);
  return names
    .filter((name) => name.endsWith('.jar'))
    .sort()
    .map((name) => join(folder, name));
}

function versionAmong(jars: readonly string[]): string | undefined {
  return jars.flatMap((path) => /(?:^|\/)zookeeper-(\d+\.\d+\.\d+)\.jar$/.exec(path)?.[1] ?? [])[0];
}
