// Lets StrykerJS mutate the functions of one decision.
//
// Stryker parses TypeScript with Babel. Only its type checker and its rewriting of tsconfig.json need the programming
// interface that TypeScript 7 lacks, and both are off here.

import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'oxc-parser';
import * as z from 'zod';
import type { Decision } from './decisions.js';
import type { Tally } from './tally.js';

const packages = join(import.meta.dirname, 'node_modules/@stryker-mutator');

const place = z.object({ line: z.int(), column: z.int() });
const mutantSchema = z.object({
  status: z.string(),
  replacement: z.string(),
  location: z.object({ start: place, end: place }),
});
const reportSchema = z.object({
  files: z.record(z.string(), z.object({ source: z.string(), mutants: z.array(mutantSchema) })),
});

/** `copy`: a copy of the checkout, which this changes. Throws if a test fails without a mutant. */
export function runStryker(copy: string, { code, tests }: Decision): Tally {
  const options = {
    mutate: Object.entries(code).flatMap(([file, names]) => rangesOf(copy, file, names)),
    // These kinds change texts, or leave code that the compiler refuses.
    mutator: {
      excludedMutations: [
        'StringLiteral',
        'Regex',
        'ObjectLiteral',
        'ArrayDeclaration',
        'ArrowFunction',
        'BlockStatement',
        'OptionalChaining',
      ],
    },
    plugins: [
      join(packages, 'vitest-runner/dist/src/index.js'),
      join(import.meta.dirname, 'ignore-messages.mjs'),
    ],
    ignorers: ['messages'],
    testRunner: 'vitest',
    vitest: { related: false },
    inPlace: true,
    disableTypeChecks: false,
    concurrency: 1,
    // A busy machine must not count as a detection. Stryker ends a loop without end by counting its rounds.
    timeoutMS: 120_000,
    dryRunTimeoutMinutes: 20,
    reporters: ['json'],
    jsonReporter: { fileName: 'report.json' },
    logLevel: 'warn',
  };
  const test = {
    include: tests.map((file) => `src/${file}`),
    setupFiles: ['src/platforms/registry.ts'],
    isolate: false,
    testTimeout: 600_000,
  };
  const plugin = JSON.stringify(join(import.meta.dirname, 'lasting-worker.mjs'));
  writeFileSync(
    join(copy, 'vitest.config.mjs'),
    `import { lastingWorker } from ${plugin};
export default { cacheDir: '.cache', plugins: [lastingWorker], test: ${JSON.stringify(test)} };`,
  );
  writeFileSync(join(copy, 'stryker.config.json'), JSON.stringify(options));
  execFileSync(process.execPath, [join(packages, 'core/bin/stryker.js'), 'run'], {
    cwd: copy,
    stdio: 'inherit',
  });
  const { files } = reportSchema.parse(JSON.parse(readFileSync(join(copy, 'report.json'), 'utf8')));
  const tried = Object.entries(files).flatMap(([file, { source, mutants }]) =>
    mutants
      .filter(({ status }) => status !== 'Ignored')
      .toSorted((a, b) => a.location.start.line - b.location.start.line)
      .map((mutant) => ({ ...mutant, file, source })),
  );
  const survivors = tried.filter(({ status }) => status !== 'Killed' && status !== 'Timeout');
  return {
    detected: tried.length - survivors.length,
    survivors: survivors.map((one) => `${one.file}:${changeWords(one.source, one)}`),
  };
}

function changeWords(
  source: string,
  { location: { start, end }, replacement }: z.infer<typeof mutantSchema>,
): string {
  const lines = source.split('\n').slice(start.line - 1, end.line);
  const original = [...lines.slice(0, -1), lines.at(-1)?.slice(0, end.column - 1)]
    .join(' ')
    .slice(start.column - 1);
  return `${start.line}: ${original}  ->  ${replacement}`.replaceAll(/\s*\n\s*| {3,}/g, ' ');
}

/** `FILE:FIRST-LAST` with the lines of each function. Throws if the file lacks one. */
function rangesOf(copy: string, file: string, names: Decision['code'][string]): readonly string[] {
  const path = `src/${file}`;
  const source = readFileSync(join(copy, path), 'utf8');
  const lineAt = (offset: number): number => source.slice(0, offset).split('\n').length;
  const functions = parseSync(path, source)
    .program.body.map((node) => (node.type === 'ExportNamedDeclaration' ? node.declaration : node))
    .flatMap((node) =>
      node?.type === 'FunctionDeclaration' ? [{ ...node, name: node.id?.name ?? '' }] : [],
    );
  return (names === 'all' ? functions.map(({ name }) => name) : names).map((name) => {
    const found = functions.find((one) => one.name === name);
    if (found === undefined) throw new Error(`${path} has no function ${name}: correct decisions.ts`);
    return `${path}:${lineAt(found.start)}-${lineAt(found.end)}`;
  });
}
