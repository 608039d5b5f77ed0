// Builds the client program with Apache Curator.

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { ClientProgram } from './sessions.js';

const execute = promisify(execFile);
const beside = (name: string): string => fileURLToPath(new URL(name, import.meta.url));

/** Fetches Curator from Maven Central, and compiles the program into `folder`. Needs `mvn` and `javac`. */
export async function buildCurator(folder: string): Promise<ClientProgram> {
  const listFile = join(folder, 'curator-libraries');
  const goal = 'org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath';
  await execute('mvn', ['-B', '-q', '-f', beside('pom.xml'), goal, `-Dmdep.outputFile=${listFile}`]);
  const libraries = await readFile(listFile, 'utf8');
  await execute('javac', ['-cp', libraries, '-d', folder, beside('CuratorSessions.java')]);
  // The clients share the processor with the servers, so Java compiles little.
  return ['java', '-XX:TieredStopAtLevel=1', '-cp', `${folder}:${libraries}`, 'CuratorSessions'];
}
