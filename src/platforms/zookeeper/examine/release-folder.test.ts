import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeHostView, put } from '../../../../test/support/zookeeper/fake-host.js';
import { quote } from '../../../remote/quote.js';
import { releaseFolderHints } from './release-folder.js';

test.each([
  ['/opt/zk/conf', '/opt/zk-3.8.6/conf', 'install', ['hint']],
  ['/opt/zk/conf', '/etc/zk', 'install', []],
  ['/opt/zk-3.8.6/conf', '/opt/zk-3.8.6/conf', 'install', []],
  ['/opt/zk/conf', '/opt/zk-3.8.6/conf', 'cp -a /opt/zk/conf /opt/zk-{version}', []],
])('zoo.cfg in %s, which is %s, and the command `%s`: %j', (linked, real, command, kinds) => {
  const host = { ...fakeHostView(), configurationPath: `${linked}/zoo.cfg` };
  expect(releaseFolderHints(host, `${real}/zoo.cfg`, '3.8.6', command).map(({ kind }) => kind)).toEqual(
    kinds,
  );
});

test('the offered command takes zoo.cfg to the next release, and can be repeated', () => {
  const host = fakeHostView();
  const link = join(host.dataDirectory, '../zk');
  const [configurationPath, real] = [`${link}/conf/zoo.cfg`, `${link}-3.8.6/conf/zoo.cfg`];
  put(real, 'tickTime=7');
  mkdirSync(`${link}-3.9.5/conf`, { recursive: true });
  symlinkSync(`${link}-3.8.6`, link);
  const upgrade = `ln -sfn ${quote(link)}-{version} ${quote(link)}`;
  const [hint] = releaseFolderHints({ ...host, configurationPath }, real, '3.8.6', upgrade);
  const command = `${hint?.remedy.split('command with: ')[1]} ${upgrade}`.replaceAll('{version}', '3.9.5');
  for (let round = 0; round < 2; round += 1) execFileSync('sh', ['-c', command]);
  expect(readFileSync(`${link}-3.9.5/conf/zoo.cfg`, 'utf8')).toBe('tickTime=7');
});
