// Java programs from Maven Central, with the jars that they need.

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** The folder `/opt/NAME/lib` for the hosts. `artifacts`: `GROUP:NAME:VERSION`. Downloads them if this machine lacks them. */
export async function mavenJars(
  program: string,
  artifacts: readonly string[],
): Promise<{ readonly here: string; readonly there: string }> {
  const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'succession');
  const folder = { here: join(cache, `jars-of-${program}`), there: `/opt/${program}/lib` };
  if (existsSync(folder.here)) return folder;
  await mkdir(cache, { recursive: true });
  const work = await mkdtemp(join(cache, '.jars-'));
  const dependencies = artifacts.map((artifact) => {
    const [group, name, version] = artifact.split(':');
    return `<dependency><groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version></dependency>`;
  });
  await writeFile(
    join(work, 'pom.xml'),
    `<project><modelVersion>4.0.0</modelVersion><groupId>succession</groupId><artifactId>test</artifactId>
<version>1</version><packaging>pom</packaging><dependencies>${dependencies.join('')}</dependencies></project>`,
  );
  const goal = ['dependency:copy-dependencies', '-DincludeScope=runtime', '-DoutputDirectory=jars'];
  await promisify(execFile)('mvn', ['-B', '-q', ...goal], { cwd: work, timeout: 300_000 });
  await rename(join(work, 'jars'), folder.here);
  await rm(work, { recursive: true });
  return folder;
}
