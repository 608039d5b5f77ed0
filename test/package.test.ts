// The npm package holds what an operator runs, and no more. It needs no other package.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as z from 'zod';

const root = join(import.meta.dirname, '..');
const packedSchema = z.tuple([
  z.object({
    filename: z.string(),
    unpackedSize: z.number(),
    files: z.array(z.object({ path: z.string() })),
  }),
]);
let folder: string;
let packed: z.infer<typeof packedSchema>[0];

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'succession-package-'));
  const pack = ['pack', '--json', '--ignore-scripts', '--pack-destination', folder];
  [packed] = packedSchema.parse(JSON.parse(execFileSync('npm', pack, { cwd: root, encoding: 'utf8' })));
  execFileSync('tar', ['xf', packed.filename], { cwd: folder });
});

afterAll(() => rmSync(folder, { recursive: true }));

/** Runs the unpacked program. */
function succession(...args: readonly string[]): string {
  return execFileSync(join(folder, 'package/bin/succession'), args, {
    encoding: 'utf8',
    env: { ...process.env, SUCCESSION_HOME: join(folder, 'home') },
  });
}

test('has the program, its documents and examples; no tests or tools', () => {
  const paths = packed.files.map(({ path }) => path);
  const expected =
    /^(?:bin\/succession|dist\/[\w-]+\.(?:js|css)|dist\/(?:licenses\.txt|sbom\.cdx\.json)|dist\/types\/.+\.d\.ts|dist\/web\/.+|(?:examples|man|schemas)\/[^/]+|[A-Z]+(?:\.md)?|package\.json)$/;
  expect(paths.filter((path) => !expected.test(path) || path.includes('.test.'))).toEqual([]);
  expect(paths).toEqual(expect.arrayContaining(['dist/web/page.js', 'examples/succession.yaml']));
  expect(packed.unpackedSize).toBeLessThan(3_500_000);
});

test('plans, and proves in threads', () => {
  const plan = succession(
    'plan',
    '--current',
    '10.0.0.1,10.0.0.2,10.0.0.3',
    '--replace',
    '10.0.0.2=10.0.0.25',
  );
  expect(plan).toContain('10.0.0.25');
  const example = join(folder, 'package/examples/worked-example.json');
  expect(succession('verify', example, '-o', 'json')).toContain('"verdict": "safe"');
});

test('can be imported', () => {
  const source = `import { parseAddress } from 'succession'; console.log(parseAddress('10.0.0.1'));`;
  const out = execFileSync(process.execPath, ['--input-type=module', '-e', source], {
    cwd: join(folder, 'package'),
    encoding: 'utf8',
  });
  expect(out).toContain('10.0.0.1');
});

test('has each file of types that another one imports', () => {
  const reached = new Set(['dist/types/index.d.ts']);
  for (const path of reached)
    for (const [, target = ''] of readFileSync(join(root, path), 'utf8').matchAll(
      /['"](\.[./\w-]+)\.js['"]/g,
    ))
      reached.add(join(path, '..', `${target}.d.ts`));
  expect(reached.size).toBeGreaterThan(10);
  expect(packed.files.map(({ path }) => path)).toEqual(expect.arrayContaining([...reached]));
});

test('has an SBOM that names each bundled package with its locked version and hash', () => {
  const dist = join(folder, 'package/dist');
  const bill: unknown = JSON.parse(readFileSync(join(dist, 'sbom.cdx.json'), 'utf8'));
  const code = readdirSync(dist).flatMap((name) =>
    name.endsWith('.js') ? readFileSync(join(dist, name), 'utf8') : [],
  );
  // esbuild writes the path of each module above it.
  const bundled = new Set(code.join('\n').match(/(?<=^\/\/ node_modules\/)(?:@[^/]+\/)?[^/]+/gm));
  const entry = z.object({ version: z.string(), integrity: z.string().default('') });
  const lock = z.object({ packages: z.record(z.string(), entry) });
  const { packages } = lock.parse(JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')));
  expect([...bundled]).toEqual(expect.arrayContaining(['zod', 'yaml', 'preact']));
  expect(bill).toMatchObject({
    bomFormat: 'CycloneDX',
    metadata: { component: { name: 'succession' } },
    components: [...bundled].sort().map((name) => {
      const { version, integrity = '' } = packages[`node_modules/${name}`] ?? {};
      const content = Buffer.from(integrity.slice('sha512-'.length), 'base64').toString('hex');
      return { name, version, hashes: [{ alg: 'SHA-512', content }] };
    }),
  });
});
