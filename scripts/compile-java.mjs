// Compiles each Java program of the product into a TypeScript file, so that users need no Java compiler.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = join(import.meta.dirname, '../src/platforms/health/java');
const programs = [
  { name: 'CheckFiles', file: 'check-files-class.ts', prefix: 'checkFiles' },
  { name: 'ScanData', file: 'scan-data-class.ts', prefix: 'scanData' },
];
const output = mkdtempSync(join(tmpdir(), 'succession-java-'));
try {
  for (const { name, file, prefix } of programs) {
    const source = join(folder, `${name}.java`);
    // ZooKeeper 3.4 often runs on Java 7. Compilers from Java 20 on can't write its format.
    execFileSync('javac', ['--release', '7', '-Xlint:-options', '-g:none', '-d', output, source], {
      stdio: 'inherit',
    });
    writeFileSync(
      join(folder, file),
      `// \`npm run java\` writes this file from ${name}.java.

/** SHA-256 of the source that was compiled. */
export const ${prefix}SourceHash: string =
  '${createHash('sha256').update(readFileSync(source)).digest('hex')}';

/** ${name}.class in base64. */
export const ${prefix}Class: string =
  '${readFileSync(join(output, `${name}.class`)).toString('base64')}';
`,
    );
  }
} finally {
  rmSync(output, { recursive: true });
}
