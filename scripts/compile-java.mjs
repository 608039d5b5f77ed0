// Compiles the one Java program of the product into a TypeScript file, so that users need no Java compiler.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = join(import.meta.dirname, '../src/platforms/health/java');
const source = join(folder, 'CheckFiles.java');
const output = mkdtempSync(join(tmpdir(), 'succession-java-'));
try {
  // ZooKeeper 3.4 often runs on Java 7. Compilers from Java 20 on can't write its format.
  execFileSync('javac', ['--release', '7', '-Xlint:-options', '-g:none', '-d', output, source], {
    stdio: 'inherit',
  });
  writeFileSync(
    join(folder, 'check-files-class.ts'),
    `// \`npm run java\` writes this file from CheckFiles.java.

/** SHA-256 of the source that was compiled. */
export const compiledSourceHash: string =
  '${createHash('sha256').update(readFileSync(source)).digest('hex')}';

/** CheckFiles.class in base64. */
export const checkFilesClass: string =
  '${readFileSync(join(output, 'CheckFiles.class')).toString('base64')}';
`,
  );
} finally {
  rmSync(output, { recursive: true });
}
