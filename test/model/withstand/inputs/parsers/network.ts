// Answers of servers and services.

import {
  queryClusterStatus,
  queryConfiguration,
  queryOwnState,
} from '../../../../../src/clients/exhibitor.js';
import {
  queryAgentList,
  queryFrameworks,
  findMesosLeader,
} from '../../../../../src/clients/mesos-inventory.js';
import { observeAgent } from '../../../../../src/clients/mesos-agent.js';
import { masterAddress } from '../../../../../src/clients/mesos-election.js';
import { queryMesosMaster } from '../../../../../src/clients/mesos.js';
import { certifiedNames } from '../../../../../src/clients/tls.js';
import { parseLoad, parseLoadFigures } from '../../../../../src/clients/zookeeper/load-figures.js';
import { queryAdminServer } from '../../../../../src/clients/zookeeper/admin-server.js';
import {
  createNode,
  listChildren,
  listHistory,
  readVersion,
  statNode,
} from '../../../../../src/clients/zookeeper/client.js';
import {
  type Connection,
  newSession,
  openConnection,
} from '../../../../../src/clients/zookeeper/connection.js';
import { answerChallenge } from '../../../../../src/clients/zookeeper/digest-md5.js';
import { ZooKeeperError } from '../../../../../src/clients/zookeeper/error.js';
import {
  isMonitorLine,
  parseConfigurationAnswer,
  parseMonitorAnswer,
  parseServerAnswer,
} from '../../../../../src/clients/zookeeper/four-letter-answers.js';
import { sendFourLetterWord } from '../../../../../src/clients/zookeeper/four-letter.js';
import {
  encodeFrame,
  encodeInt,
  encodeLong,
  encodeText,
  WireFormatError,
} from '../../../../../src/clients/zookeeper/jute.js';
import { parseConfiguration } from '../../../../../src/clients/zookeeper/reconfigure.js';
import { parseSessions } from '../../../../../src/clients/zookeeper/session-timeouts.js';
import { lockHolderSchema } from '../../../../../src/engine/contract/cluster-lock.js';
import { jsonIn } from '../../../../../src/model/json-text.js';
import { answering, linesOf, type Parser, refusing } from '../parser.js';
import { serverSends } from './wire.js';

const serverLines = [
  'server.1=zk1:2888:3888:participant;0.0.0.0:2181',
  'server.2=[::1]:2888:3888|b:1:2',
  'server.3=c:1:2:observer',
];
const frame = (...parts: readonly Buffer[]): string => encodeFrame(parts).toString('latin1');
const handshake = frame(encodeInt(0), encodeInt(4000), encodeLong(7n), encodeText('0123456789abcdef'));
const reply = (...body: readonly Buffer[]): string =>
  frame(encodeInt(1), encodeLong(9n), encodeInt(0), ...body);
const stat = Buffer.alloc(68, 1);
const requests: readonly ((connection: Connection) => Promise<unknown>)[] = [
  (connection) => statNode(connection, '/a'),
  (connection) => readVersion(connection, '/a'),
  (connection) => listChildren(connection, '/a'),
  (connection) => listHistory(connection, '/a'),
  (connection) => createNode(connection, '/a', stat, 'persistent'),
];

/** The first character chooses the request. The handshake and the reply follow. */
function session(text: string): Promise<unknown> {
  serverSends(text.slice(1, 1 + handshake.length), text.slice(1 + handshake.length));
  const timing = { sessionTimeoutMs: 600_000, handshakeMs: 600_000 };
  return refusing(ZooKeeperError, async () => {
    const connection = await openConnection({ address: 'a', port: 1, session: newSession(), ...timing });
    try {
      return await requests[(text.codePointAt(0) ?? 0) % requests.length]?.(connection);
    } finally {
      connection.disconnect();
    }
  });
}

export const networkParsers: readonly Parser[] = [
  {
    name: 'frames of a ZooKeeper session',
    files: [
      'clients/zookeeper/connection',
      'clients/zookeeper/jute',
      'clients/zookeeper/client',
      'clients/zookeeper/login',
    ],
    seeds: [
      reply(stat),
      reply(encodeText('data'), stat),
      reply(encodeInt(2), encodeText('a'), encodeText('b')),
      reply(encodeInt(1), encodeText('a'), stat),
      reply(encodeText('/a')),
    ].map((answer, request) => String.fromCodePoint(request) + handshake + answer),
    parse: session,
  },
  {
    name: 'answer to srvr',
    files: ['clients/zookeeper/four-letter-answers'],
    seeds: [
      linesOf(
        'Zookeeper version: 3.8.0-5a02, built on 2022',
        'Outstanding: 0',
        'Zxid: 0x100000002',
        'Mode: leader',
      ),
    ],
    parse: parseServerAnswer,
  },
  {
    name: 'answer to mntr',
    files: ['clients/zookeeper/four-letter'],
    seeds: [
      linesOf(
        'zk_version\t3.8.0',
        'zk_avg\t0.1',
        'zk_synced_followers\t2',
        'zk_peer_state\tleading - broadcast',
      ),
    ],
    parse: async (text) => {
      serverSends(text);
      const answer = await sendFourLetterWord('a', 1, 'mntr', { timeoutMs: 600_000, keeps: isMonitorLine });
      return answer.kind === 'answered' && parseMonitorAnswer(answer.text);
    },
  },
  {
    name: 'figures about load',
    files: ['clients/zookeeper/load-figures'],
    seeds: [linesOf('Latency min/avg/max: 0/5.0E-4/12', 'Received: 7', 'zk_watch_count\t1.2E7')],
    parse: (text) => parseLoad(text, parseLoadFigures(text)),
  },
  {
    name: 'answer to cons',
    files: ['clients/zookeeper/session-timeouts'],
    seeds: [linesOf(' /10.0.1.7:40312[1](queued=0,recved=5,sent=5,sid=0x100,lop=PING,est=1,to=6000,llat=0)')],
    parse: (text) => parseSessions(text),
  },
  {
    name: 'answer to conf',
    files: ['clients/zookeeper/server-lines', 'clients/zookeeper/server-value'],
    seeds: [linesOf('clientPort=2181', 'serverId=1', 'membership: ', ...serverLines, 'version=100000000')],
    parse: (text) => parseConfigurationAnswer(text),
  },
  {
    name: 'node /zookeeper/config',
    files: ['clients/zookeeper/reconfigure'],
    seeds: [linesOf(...serverLines, 'version=100000000')],
    parse: (text) => refusing(WireFormatError, () => parseConfiguration(text)),
  },
  {
    name: 'node of the lock',
    files: ['servers/actions/znodes/cluster-lock', 'model/json-text'],
    seeds: [
      '{"run":"r","owner":"a@b","since":"2026-11-23T06:31:44.000Z","token":"t","pid":7,"pidSpace":"s"}',
    ],
    parse: (text) => lockHolderSchema.safeParse(jsonIn(text)).success,
  },
  {
    name: 'challenge of DIGEST-MD5',
    files: ['clients/zookeeper/digest-md5'],
    seeds: ['realm="zk-\\"sasl",nonce="OA6MG9tEQGm2hh",charset=utf-8,algorithm=md5-sess,rspauth=ea40f603'],
    parse: (text) =>
      refusing(WireFormatError, () => ({
        isProof: answerChallenge(text, { name: 'a', password: 'b' }, 'c').isProof(text),
      })),
  },
  {
    name: 'names of a certificate',
    files: ['clients/tls'],
    seeds: ['DNS:leader.mesos, IP Address:10.0.0.1, URI:"a,b"'],
    parse: (text) => certifiedNames(text).length,
  },
  {
    name: 'admin server of ZooKeeper',
    files: ['clients/zookeeper/admin-server'],
    // The keys of all three answers.
    seeds: [
      '{"server_state":"leader","synced_followers":2,"server_id":1,"client_port":1,"current_config":{"1":{"server_addresses":["a:1"],"election_addresses":["a:2"],"learner_type":"participant"}}}',
    ],
    parse: async (text) =>
      (
        await queryAdminServer(
          'a',
          { port: 1, isSecure: false, clientPort: 1 },
          { ...answering(text), tls: null },
        )
      ).configuration,
  },
  {
    name: 'status of Exhibitor',
    files: ['clients/http'],
    seeds: ['[{"code":3,"description":"serving","hostname":"10.0.0.1","isLeader":true}]'],
    parse: (text) => queryClusterStatus('a', answering(text)),
  },
  {
    name: 'state and configuration of Exhibitor',
    files: ['clients/exhibitor'],
    seeds: ['{"description":"serving","config":{"serversSpec":"1:10.0.0.1,S:2:10.0.0.2","serverId":1}}'],
    parse: async (text) => {
      await queryOwnState('a', answering(text));
      return queryConfiguration('a', answering(text));
    },
  },
  {
    name: 'metrics of a Mesos master',
    files: ['clients/mesos'],
    seeds: [
      '{"master/elected":1,"registrar/log/recovered":1,"registrar/log/ensemble_size":3,"o/recovered":0}',
    ],
    parse: (text) => queryMesosMaster('a', { overlayRecovered: 'o/recovered' }, answering(text)),
  },
  {
    name: 'znode of a Mesos master',
    files: ['clients/mesos-election'],
    seeds: ['{"address":{"ip":"10.0.0.1","port":5050},"id":"m","pid":"master@10.0.0.1:5050"}'],
    parse: masterAddress,
  },
  {
    name: 'state and metrics of a Mesos agent',
    files: ['clients/mesos-agent'],
    seeds: [
      '{"slave/registered":1,"id":"S0","frameworks":[{"executors":[{"tasks":[{"id":"t","state":"TASK_RUNNING"}],"completed_tasks":[]}]}]}',
    ],
    parse: (text) => observeAgent('a', answering(text)),
  },
  {
    name: 'agents of the leading Mesos master',
    files: ['clients/mesos-inventory'],
    seeds: [
      '{"slaves":[{"id":"S0","pid":"slave(1)@10.0.1.1:5051","active":true,"attributes":{"rack":1},"domain":{"fault_domain":{"region":{"name":"r"},"zone":{"name":"z"}}}}],"recovered_slaves":[{"id":"S1","hostname":"h"}]}',
      '{"master/elected":1,"registrar/registry_size_bytes":1,"master/slave_unreachable_scheduled":2}',
      '{"frameworks":[{"id":"F0","name":"marathon","active":true}]}',
    ],
    parse: (text) =>
      Promise.all([
        queryAgentList('a', answering(text)),
        queryFrameworks('a', answering(text)),
        findMesosLeader(['a'], answering(text)),
      ]),
  },
];
