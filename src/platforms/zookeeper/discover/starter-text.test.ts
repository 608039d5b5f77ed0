import { expect, test } from 'vitest';
import { foundEnsemble, serverProcess } from '../../../../test/support/zookeeper/server-process.js';
import { parseGivenFile } from '../cluster-file/given-file.js';
import { memberOn } from '../../../servers/member/discover/found-member.js';
import { starterText } from './starter-text.js';

/** The cluster file for an ensemble of zk1 to zk3 whose files end with these lines. */
function fileFor(lines: string): string {
  const given = parseGivenFile(
    'schema: succession.cluster/1\nname: zk\nplatform: zookeeper\nensemble: [zk1]\n',
    'succession.yaml',
  );
  const members = [1, 2, 3].flatMap((id) => {
    const address = `zk${id}`;
    const list = 'server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888:observer\n';
    const server = serverProcess({ myid: `${id}`, text: `dataDir=/data\ntickTime=2000\n${list}${lines}` });
    const found = memberOn({ kind: 'read', address, account: 'root', sudo: 'no', servers: [server] });
    return found.kind === 'member' ? [found.member] : [];
  });
  if (!given.ok) throw new Error('no cluster file');
  const found = foundEnsemble(members);
  return starterText(given.value, found, 'succession init zk1');
}

test('comments say what was found', () => {
  const text = fileFor('clientPort=2181\n');
  expect(text.slice(text.indexOf('ensemble:'))).toMatchInlineSnapshot(`
    "ensemble:
      - "zk1"
      - "zk2"

    # Found on zk1 (id 1), zk2 (id 2) and zk3 (id 3, observer):
    #   version: 3.8.4
    #   settings: /opt/zookeeper/conf/zoo.cfg
    #   data: /data
    #   ports: 2181 for clients, 2888 and 3888 for servers
    #   timing: tickTime 2000
    #   account: zookeeper, Java options: -Xmx1g
    #   started by: /opt/zookeeper/bin/zkServer.sh, by hand. After a reboot, nothing starts it
    "
  `);
});

test('an ensemble that needs TLS and SASL gets the keys to fill in', () => {
  const secured =
    'secureClientPort=2281\nauthProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\n';
  const text = fileFor(secured);
  expect(text).toContain('ports: 2281 for clients with TLS');
  const filled = text.replaceAll(/^# (?=security:|  (?:authority|certificate|password|sasl)File)/gm, '');
  const parsed = parseGivenFile(filled, 'succession.yaml');
  expect(parsed.ok && Object.keys(parsed.value.security ?? {})).toEqual([
    'authorityFile',
    'certificateFile',
    'passwordFile',
    'saslFile',
  ]);
});
