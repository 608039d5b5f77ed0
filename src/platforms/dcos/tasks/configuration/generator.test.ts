import { describe, expect, test } from 'vitest';
import { readGeneratorEnd } from './generator.js';

const id = 'dcos-config--setup_624b614c529880fa633e2d48906e12fdddc7601f';
const url = 'http://172.31.16.198:80/upgrade/300b3a91f27c4ceb9e9aef43e04d0fc5/dcos_node_upgrade.sh';
const stdout = `Generating Bash configuration files for DC/OS\nNode upgrade script URL: ${url}\n`;
const stderr = `\u001B[32mGenerating configuration files...\u001B[0m
\u001B[32mPackage filename: packages/dcos-config/${id}.tar.xz\u001B[0m
\u001B[32mPackage filename: packages/dcos-metadata/dcos-metadata--setup_624b614c529880fa633e2d48906e12fdddc7601f.tar.xz\u001B[0m
`;

describe('readGeneratorEnd', () => {
  test('finds the URL and the package', () => {
    expect(readGeneratorEnd({ status: 0, stdout, stderr })).toEqual({
      kind: 'generated',
      upgradeUrl: url,
      installUrl: 'http://172.31.16.198:80/dcos_install.sh',
      configurationPackage: id,
    });
  });

  test.each([
    ['no URL', { stdout: '', stderr }],
    ['two URLs', { stdout: stdout + stdout.replace('300b', '400b'), stderr }],
    ['no package', { stdout, stderr: '' }],
  ])('fails with status 0 and %s', (_, outputs) => {
    expect(readGeneratorEnd({ status: 0, ...outputs })).toMatchObject({ kind: 'failed' });
  });

  test.each([
    [
      'a missing key',
      1,
      '\u001B[31mmaster_list: Must set master_list, no way to calculate value.\u001B[0m\n',
      [/master_list: Must set/, /^master_list: add the key/],
    ],
    [
      'two invalid keys',
      1,
      'num_masters: Must have 1, 3, 5, 7, or 9 masters. Found 4\nmaster_list: List cannot contain duplicates: 10.0.0.1 appears 2 times\n',
      [/num_masters: .* master_list: /, /^num_masters: .*odd.*; master_list: name each host once$/],
    ],
    [
      'Docker that is stopped',
      1,
      'docker should be installed and running. Aborting.\n',
      [/Docker does not respond/, /systemctl start docker/],
    ],
    [
      'a container of another run',
      125,
      'docker: Error response from daemon: Conflict. The container name "/dcos-genconf" is already in use by container 1a.\n',
      [/container of another run/, /docker ps -a/],
    ],
    ['an unknown error', 127, 'x\n', [/status 127/, /read its output/]],
  ] as const)('explains %s', (_, status, errors, [reason, remedy]) => {
    expect(readGeneratorEnd({ status, stdout: '', stderr: errors })).toMatchObject({
      kind: 'failed',
      reason: expect.stringMatching(reason) as unknown,
      remedy: expect.stringMatching(remedy) as unknown,
    });
  });
});
