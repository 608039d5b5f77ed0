import type { FoundEnsemble } from '../../../src/platforms/zookeeper/discover/complete-cluster.js';
import { serversOf } from '../../../src/platforms/zookeeper/discover/listed-servers.js';
import type { FoundMember } from '../../../src/servers/member/discover/found-member.js';
import type { ServerProcess } from '../../../src/servers/member/discover/server-process.js';

/** A member of zk1, zk2 and zk3 that an operator started with `zkServer.sh`. */
export function serverProcess(changes: Partial<ServerProcess> = {}): ServerProcess {
  return {
    pid: 141,
    user: 'zookeeper',
    folder: '/home/zookeeper',
    umask: '0022',
    output: '',
    arguments: ['java', '-Dzookeeper.log.dir=/var/log/zookeeper', '-Xmx1g'],
    environment: [],
    javaEnv: '',
    kafkaScript: '',
    newJavaHome: '',
    isContainer: false,
    ownNetwork: '',
    container: '',
    containerStarter: '',
    configuration: '/opt/zookeeper/conf/zoo.cfg',
    text: 'dataDir=/data\nclientPort=2181\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n',
    dynamicName: '',
    dynamic: '',
    data: '/data',
    myid: '1',
    version: '3.8.4',
    groups: '0::/user.slice/user-0.slice/session-5.scope',
    mainPid: '',
    ancestors: [],
    zkServer: '/opt/zookeeper/bin/zkServer.sh',
    initScripts: [],
    probes: [],
    ownerSign: [],
    pidFile: '',
    startsAtBoot: [],
    beganAt: 0,
    renderer: '',
    listPath: '/opt/zookeeper/conf/zoo.cfg',
    listChangedAt: 0,
    dataSince: 0,
    serviceFile: '',
    installer: '',
    ...changes,
  };
}

/** These members and the servers that they list, as `findEnsemble` finds them from the host `zk1`. */
export function foundEnsemble(members: readonly FoundMember[]): FoundEnsemble {
  return {
    isRunning: true,
    members: new Map(members.map((member) => [member.asked, member])),
    servers: serversOf(members, ['zk1']),
    aliases: new Map(),
    stopped: new Map(),
    unlisted: [],
    silent: [],
  };
}
