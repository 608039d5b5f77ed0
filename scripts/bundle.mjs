// Bundles the programs and the dashboard, with all packages that they use. `tsc -b` checks the types.

import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'esbuild';
import { root } from './checkout.mjs';
import { inlineShell } from './inline-shell.mjs';

/** esbuild needs the name of a folder, although it writes nothing here. */
const outdir = join(root, 'dist');

/** The script of the dashboard has about 190 kB; zod would add 80 kB. */
const maxPageBytes = 230_000;

const programs = {
  main: 'src/cli/main.ts',
  index: 'src/index.ts',
  'proving-thread': 'src/operations/proof/thread-program.ts',
  'kerberos-program': 'src/servers/host/access/kerberos-program.ts',
  'lab-daemon': 'src/lab/processes/daemon.ts',
};

/**
 * Code that most commands use. `by`: the modules that load it, although some of them don't need all of it. Otherwise esbuild
 * writes 40 files with parts of it, one for each set of commands, and Node needs a millisecond for each.
 */
const shared = [
  { by: /./, code: ['cli/main.ts'] },
  { by: /\/commands\/(?!completion|explain|help)|-cluster\.ts$/, code: ['cli/commands/status.ts'] },
  {
    by: /\/commands\/(?:apply|approve|audit|backup|init|lab|rehearse|resume|runs|watch)|-cluster\.ts$/,
    code: ['platforms/read-cluster.ts', 'platforms/zookeeper/live-cluster.ts'],
  },
];

/**
 * The files of a build: their paths in its folder, and their texts.
 *
 * @param {string} commit see src/operations/version.ts
 * @returns {Promise<ReadonlyMap<string, string>>}
 */
export async function bundle(commit) {
  const bundles = await Promise.all([bundlePrograms(commit), bundlePage()]);
  const files = new Map(
    bundles.flatMap(({ outputFiles }) => outputFiles.map(({ path, text }) => [relative(outdir, path), text])),
  );
  // The files of the programs have no comments, so their first lines say whose code they contain.
  for (const [path, { inputs }] of Object.entries(bundles[0].metafile.outputs)) {
    const name = relative(outdir, join(root, path));
    const used = Object.entries(inputs).flatMap(([input, { bytesInOutput }]) =>
      bytesInOutput > 0 ? [input] : [],
    );
    const code = withRequire(files.get(name) ?? '');
    files.set(name, [...packagesOf(used).map((folder) => `// ${folder}/`), code].join('\n'));
  }
  const pageBytes = Buffer.byteLength(files.get('web/page.js') ?? '');
  if (pageBytes > maxPageBytes)
    throw new Error(`page.js has ${pageBytes} bytes. Does a module of the dashboard import zod?`);
  for (const name of ['index.html', 'icon.svg'])
    files.set(`web/${name}`, readFileSync(join(root, 'dashboard', name), 'utf8'));
  const styles = join(root, 'src', 'output', 'html');
  for (const name of readdirSync(styles).filter((file) => file.endsWith('.css')))
    files.set(name, readFileSync(join(styles, name), 'utf8'));
  const packages = packagesOf(bundles.flatMap(({ metafile }) => Object.keys(metafile.inputs)));
  files.set('licenses.txt', licenses(packages));
  files.set('sbom.cdx.json', billOfMaterials(packages.sort()));
  return files;
}

/** Some packages are CommonJS, and an ES module has no `require`. @param {string} code */
function withRequire(code) {
  if (!/\brequire\b/.test(code)) return code;
  return `import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);\n${code}`;
}

/** The folders of the packages to which these files belong. @param {readonly string[]} paths */
function packagesOf(paths) {
  return [...new Set(paths.flatMap((path) => /^node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []))];
}

function bundlePage() {
  return build({
    absWorkingDir: root,
    entryPoints: [
      { in: 'dashboard/main.tsx', out: 'web/page' },
      { in: 'dashboard/page.css', out: 'web/page' },
    ],
    outdir,
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2023',
    // The page shares files with the terminal. Constants that only the terminal uses must stay out: a browser has no Buffer.
    pure: ['Buffer.from', 'Buffer.alloc'],
    jsx: 'automatic',
    jsxImportSource: 'preact',
    logLevel: 'warning',
    metafile: true,
    write: false,
  });
}

/** @param {string} commit */
function bundlePrograms(commit) {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return build({
    absWorkingDir: root,
    entryPoints: programs,
    outdir,
    bundle: true,
    // Native code, which the proxy agents load for a login that we do not use.
    external: ['kerberos'],
    // A command loads only its own part. Names stay, so that stack traces can be read.
    splitting: true,
    // Comments and indentation would be a quarter of the files.
    minifyWhitespace: true,
    minifySyntax: true,
    lineLimit: 500,
    plugins: [sharing, inlineShell],
    chunkNames: '[name]-[hash]',
    format: 'esm',
    platform: 'node',
    target: 'node26',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    define: { builtVersion: JSON.stringify(version), builtCommit: JSON.stringify(commit) },
    logLevel: 'warning',
    metafile: true,
    write: false,
  });
}

/**
 * Each module that is loaded later also loads its {@link shared} code.
 *
 * @type {import('esbuild').Plugin}
 */
const sharing = {
  name: 'sharing',
  setup(bundler) {
    bundler.onResolve({ filter: /^\./ }, async ({ kind, path, resolveDir }) => {
      if (kind !== 'dynamic-import') return undefined;
      const { path: file, errors } = await bundler.resolve(path, { kind: 'import-statement', resolveDir });
      return { path: file, errors, namespace: 'later' };
    });
    bundler.onLoad({ filter: /./, namespace: 'later' }, ({ path }) => {
      const code = shared.filter(({ by }) => by.test(path)).flatMap((one) => one.code);
      const imports = code.map((file) => `import ${JSON.stringify(join(root, 'src', file))};`);
      return {
        contents: [`export * from ${JSON.stringify(path)};`, ...imports].join('\n'),
        resolveDir: root,
      };
    });
  },
};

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
