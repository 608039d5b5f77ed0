// Bundles the programs into dist/, with all packages that they use. `tsc -b` checks the types and writes dist/types/.

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { buildPage } from './build-page.mjs';
import { commitOf } from './commit.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const to = join(root, 'dist');

const programs = {
  main: 'src/cli/main.ts',
  index: 'src/index.ts',
  'proving-thread': 'src/cli/proof-workers/thread-program.ts',
  'kerberos-program': 'src/platforms/zookeeper/security/kerberos-program.ts',
  'lab-daemon': 'src/lab/processes/daemon.ts',
};

/**
 * Code that most commands use. `by`: the modules that load it, although some of them don't need all of it. Otherwise esbuild
 * writes 40 files with parts of it, one for each set of commands, and Node needs a millisecond for each.
 */
const shared = [
  { by: /\/commands\/(?!completion|explain)|-cluster\.ts$/, code: ['cli/commands/status.ts'] },
  {
    by: /\/commands\/(?:apply|approve|audit|init|lab|rehearse|resume|runs|watch)|-cluster\.ts$/,
    code: ['platforms/read-cluster.ts', 'platforms/zookeeper/live-cluster.ts'],
  },
];

/** Builds the programs and the dashboard. Vitest does this before the tests. */
export async function setup() {
  await buildPrograms(await buildPage());
}

/** @param {readonly string[]} pageInputs the files in the bundle of the dashboard */
async function buildPrograms(pageInputs) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: programs,
    outdir: to,
    bundle: true,
    // A command loads only its own part. Names stay, so that stack traces can be read.
    splitting: true,
    plugins: [sharing],
    chunkNames: '[name]-[hash]',
    format: 'esm',
    platform: 'node',
    target: 'node20',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    define: { builtFromCommit: JSON.stringify(commitOf(root)) },
    // Some packages are CommonJS.
    banner: {
      js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);",
    },
    logLevel: 'warning',
    metafile: true,
    write: false,
  });
  const files = new Map(outputFiles.map(({ path, text }) => [basename(path), text]));
  const styles = join(root, 'src', 'output', 'html');
  for (const name of readdirSync(styles).filter((file) => file.endsWith('.css')))
    files.set(name, readFileSync(join(styles, name), 'utf8'));
  const inputs = [...Object.keys(metafile.inputs), ...pageInputs];
  const packages = [
    ...new Set(inputs.flatMap((path) => /^node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? [])),
  ];
  files.set('licenses.txt', licenses(packages));
  files.set('sbom.cdx.json', billOfMaterials(packages.sort()));
  replaceFiles(files);
}

/**
 * Each module that is loaded later also loads its {@link shared} code.
 *
 * @type {import('esbuild').Plugin}
 */
const sharing = {
  name: 'sharing',
  setup(bundle) {
    bundle.onResolve({ filter: /^\./ }, async ({ kind, path, resolveDir }) => {
      if (kind !== 'dynamic-import') return undefined;
      const { path: file, errors } = await bundle.resolve(path, { kind: 'import-statement', resolveDir });
      return { path: file, errors, namespace: 'later' };
    });
    bundle.onLoad({ filter: /./, namespace: 'later' }, ({ path }) => {
      const code = shared.filter(({ by }) => by.test(path)).flatMap((one) => one.code);
      const imports = code.map((file) => `import ${JSON.stringify(join(root, 'src', file))};`);
      return {
        contents: [`export * from ${JSON.stringify(path)};`, ...imports].join('\n'),
        resolveDir: root,
      };
    });
  },
};

/** Running programs read these files: only those that changed are written. @param {ReadonlyMap<string, string>} files */
function replaceFiles(files) {
  mkdirSync(to, { recursive: true });
  const present = readdirSync(to, { withFileTypes: true }).filter((entry) => entry.isFile());
  for (const [name, text] of files) {
    const path = join(to, name);
    if (!present.some((entry) => entry.name === name) || readFileSync(path, 'utf8') !== text)
      writeFileSync(path, text);
  }
  for (const { name } of present) if (!files.has(name)) rmSync(join(to, name));
}

/** The licenses of the bundled packages, which their authors require. @param {readonly string[]} packages */
function licenses(packages) {
  return packages
    .map((folder) => {
      const file = readdirSync(join(root, folder)).find((name) => /^licen[cs]e/i.test(name));
      if (file === undefined) throw new Error(`${folder} has no license file`);
      return `${folder.slice('node_modules/'.length)}\n\n${readFileSync(join(root, folder, file), 'utf8')}`;
    })
    .join('\n\n');
}

/** The bundled packages as CycloneDX. `npm sbom` would list the tools instead. @param {readonly string[]} packages their folders */
function billOfMaterials(packages) {
  const locked = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
  const component = (/** @type {string} */ folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'));
    const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
    const digest =
      locked[folder]?.version === version ? /^sha512-(.+)$/.exec(locked[folder].integrity)?.[1] : undefined;
    const hashes =
      digest === undefined
        ? []
        : [{ alg: 'SHA-512', content: Buffer.from(digest, 'base64').toString('hex') }];
    return { type: 'library', name, version, purl, licenses: [{ expression: license }], hashes };
  };
  const metadata = { component: { ...component(''), type: 'application' } };
  const bill = {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata,
    components: packages.map(component),
  };
  return `${JSON.stringify(bill, null, 2)}\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await setup();
