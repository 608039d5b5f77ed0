import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { usePackageScript } from '../../../../src/platforms/dcos/tasks/configuration/served-scripts.js';
import { writeServeFolder, writeUpgradeScript } from './serve-folder.js';
import { dcosRetry, settingsOf, type Settings } from './settings.js';

let genconf: string;
beforeEach(() => {
  genconf = mkdtempSync(join(tmpdir(), 'succession-genconf-'));
});
afterEach(() => rmSync(genconf, { recursive: true, force: true }));

function settings(
  version: string,
  masters: readonly string[],
  more: Readonly<Record<string, string>> = {},
): Settings {
  const given = new Map(
    Object.entries({ bootstrap_url: 'http://b:80', master_list: JSON.stringify(masters), ...more }),
  );
  return settingsOf(given, { version, variant: 'open', ipDetect: '#!/bin/sh\n', retry: dcosRetry });
}

/** A file out of a package. */
function read(tarball: string, path: string): string {
  return execFileSync('tar', ['-xJOf', tarball, `./${path}`], { encoding: 'utf8' });
}

const old = ['172.31.31.133', '172.31.27.182', '172.31.27.57'];
const next = ['172.31.31.133', '172.31.27.182', '172.31.30.129'];

test('the id depends only on the configuration, and served files stay', () => {
  const first = writeServeFolder(genconf, settings('1.9.10', old), 'day one');
  const url = writeUpgradeScript(genconf, first.generation, '1.9.10');
  expect(url).toMatch(/^http:\/\/b:80\/upgrade\/[0-9a-f]{32}\/dcos_node_upgrade\.sh$/);
  const again = writeServeFolder(genconf, settings('1.9.10', old), 'day two');
  expect(again.setupPaths).toEqual(first.setupPaths);
  expect(again.generation.packageIds).toEqual(first.generation.packageIds);
  const changed = writeServeFolder(genconf, settings('1.9.10', next), 'day three');
  const other = writeUpgradeScript(genconf, changed.generation, '1.9.10');
  expect(changed.setupPaths).not.toEqual(first.setupPaths);
  expect(other).not.toBe(url);
  for (const path of [
    ...first.setupPaths,
    ...changed.setupPaths,
    ...[url, other].map((each) => each.slice(12)),
  ]) {
    expect(existsSync(join(genconf, 'serve', path)), path).toBe(true);
  }
  expect(readFileSync(join(genconf, 'serve/dcos_install.sh'), 'utf8')).toContain('day three');
});

test.each(['1.9.10', '1.10.11'])('%s: new scripts can be made to install an earlier package', (version) => {
  const text = (path: string): string => readFileSync(join(genconf, 'serve', path), 'utf8');
  const generate = (network: string) => {
    const { generation, setupPaths } = writeServeFolder(
      genconf,
      settings(version, old, { dcos_overlay_network: network }),
      'day one',
    );
    const [, name = ''] = /(dcos-config--setup_[0-9a-f]{40})/.exec(setupPaths.join()) ?? [];
    return {
      name,
      install: text('dcos_install.sh'),
      upgrade: writeUpgradeScript(genconf, generation, version),
    };
  };
  const former = generate('{"a": "1", "b": "2"}');
  const made = generate('{"b": "2", "a": "1"}');
  expect(made.install).not.toBe(former.install);
  writeFileSync(join(genconf, 'config.yaml'), '');
  symlinkSync(genconf, join(genconf, 'genconf'));
  const order = { made: made.name, wanted: former.name, upgradeUrl: made.upgrade };
  const folder = { address: '10.0.0.9', directory: genconf, generator: 'generate.sh' };
  execFileSync('bash', ['-c', usePackageScript(folder, order)]);
  expect(text('dcos_install.sh')).toBe(former.install);
  expect(text(made.upgrade.slice(12))).toBe(text(former.upgrade.slice(12)));
});

test('the packages have the ensemble in the order of the generator, and the list in the order of the file', () => {
  const { setupPaths } = writeServeFolder(
    genconf,
    settings('2.1.0', old, { exhibitor_admin_password: 'geheim' }),
    '',
  );
  const [config = '', metadata = ''] = setupPaths.map((path) => join(genconf, 'serve', path));
  expect(read(config, 'etc/exhibitor')).toContain(
    'EXHIBITOR_STATICENSEMBLE=1:172.31.27.182,2:172.31.27.57,3:172.31.31.133\n',
  );
  expect(JSON.parse(read(config, 'etc/master_list'))).toEqual(old);
  expect(read(config, 'etc_master/mesos-master')).toContain('MESOS_QUORUM=2\n');
  expect(read(config, 'etc/user.config.yaml')).not.toContain('geheim');
  expect(read(metadata, 'etc/dcos-version.json')).toContain('"version": "2.1.0"');
  const lists = readdirSync(join(genconf, 'serve/package_lists'));
  expect(lists).toHaveLength(1);
  expect(statSync(join(genconf, 'serve/bootstrap.latest')).size).toBe(40);
});
