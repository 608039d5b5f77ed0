// Writes the files of a generation below `genconf/`. Files of earlier generations stay.

import { createHash, randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { dcosVersion } from '../../../../src/platforms/dcos/versions.js';
import { bootstrapId } from './generator-script.js';
import { dcosInstallScript } from './install-script.js';
import { packagePath, writeTarball, type BuiltPackage, type PackageFile } from '../packages/package.js';
import { bootstrapPackages, releasePackages } from '../packages/release-packages.js';
import type { Generation, Settings } from './settings.js';
import { setupPackages } from '../packages/setup-packages.js';
import { nodeUpgradeScript } from './upgrade-script.js';
import { pythonPath } from '../pkgpanda/places.js';

/** `setupPaths` are the two packages of the configuration. */
export interface Served {
  readonly generation: Generation;
  readonly setupPaths: readonly string[];
}

/** Writes `serve/` in the folder `genconf`, with a new `dcos_install.sh`. */
export function writeServeFolder(genconf: string, settings: Settings, generatedAt: string): Served {
  const serve = join(genconf, 'serve');
  const setup = setupPackages(settings);
  const packages = [...releasePackages(settings), ...setup];
  for (const each of packages) writeTarball(join(serve, packagePath(each)), each.files);
  const id = bootstrapId(settings.version, settings.variant);
  const first = bootstrapPackages();
  writeTarball(join(serve, `bootstrap/${id}.bootstrap.tar.xz`), bootstrapTree(first));
  const packageIds = packages.map((each) => each.id).sort();
  const listId = createHash('sha1').update(JSON.stringify(packageIds)).digest('hex');
  const exhibitorRoot = exhibitorRootOf(genconf, settings);
  const generation: Generation = { settings, packageIds, packageListId: listId, generatedAt, exhibitorRoot };
  const information = json(
    Object.fromEntries(setup.map((each) => [each.name, { id: each.id, filename: packagePath(each) }])),
  );
  write(join(serve, 'bootstrap.latest'), id);
  write(join(serve, `bootstrap/${id}.active.json`), json(first.map((each) => each.id)));
  write(join(serve, 'cluster-package-info.json'), information);
  write(join(genconf, 'cluster_packages.json'), information);
  if (dcosVersion(settings.version)?.packageList === 'cluster-package-list') {
    write(join(serve, `package_lists/${listId}.package_list.json`), json(packageIds));
  }
  write(join(serve, 'dcos_install.sh'), dcosInstallScript(generation));
  return { generation, setupPaths: setup.map(packagePath) };
}

function exhibitorRootOf(genconf: string, { given }: Settings): string {
  const isOn = given.get('exhibitor_tls_enabled') === 'true';
  return isOn ? readFileSync(join(genconf, 'ca/root-cert.pem'), 'utf8') : '';
}

/** Writes an upgrade script with a unique name and returns its URL. Earlier scripts stay valid. */
export function writeUpgradeScript(genconf: string, generation: Generation, from: string): string {
  const path = `upgrade/${randomBytes(16).toString('hex')}/dcos_node_upgrade.sh`;
  write(join(genconf, 'serve', path), nodeUpgradeScript(generation, from));
  return `${generation.settings.bootstrapUrl}/${path}`;
}

/** The contents of `/opt/mesosphere` before the first run of pkgpanda. */
function bootstrapTree(packages: readonly BuiltPackage[]): readonly PackageFile[] {
  const environment = [
    'PATH=/opt/mesosphere/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\n',
    `PYTHONPATH=${pythonPath}\n`,
  ];
  return [
    { path: 'bootstrap', mode: 0o644, content: '' },
    { path: 'environment', mode: 0o644, content: environment.join('') },
    {
      path: 'environment.export',
      mode: 0o644,
      content: environment.map((line) => `export ${line}`).join(''),
    },
    ...packages.flatMap(({ name, id, files }) => {
      const folder = `/opt/mesosphere/packages/${id}`;
      return [
        { path: `active/${name}`, linkTo: folder },
        ...files.map((file) => ({ ...file, path: `packages/${id}/${file.path}` })),
        ...files.map((file) => ({ path: file.path, linkTo: `${folder}/${file.path}` })),
      ];
    }),
  ];
}

function write(path: string, content: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

function json(document: unknown): string {
  return `${JSON.stringify(document, null, 2)}\n`;
}
