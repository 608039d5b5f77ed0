// The messages with which ZooKeeper 3.4 to 3.9, Java and systemd say why a server does not serve.
//
// known-messages.test.ts in test/servers provokes each message on a real server. A running server logs many other errors whenever a
// peer restarts, such as "Connection broken", so those are not in the table.

import type { Remedy } from '../../engine/contract/member-checks.js';
import { quote } from '../../remote/quote.js';
import { type CheckedMember, rebuildRemedy } from '../read/read-server.js';
import type { FaultSubject } from './cure.js';

export interface KnownMessage {
  /** Matches one error together with its exceptions. */
  readonly pattern: RegExp;
  readonly cause: string;
  /**
   * Absent: the message can explain any server that does not serve. `end`: the server ends before it opens its election
   * port. `wait`: the server runs on, so the message does not explain why one is stopped.
   */
  readonly explains?: 'end' | 'wait';
  /** No test can provoke the message, so it is quoted only as a hint. */
  readonly isHint?: true;
  /** The line can have a part of a password, so no finding quotes it. */
  readonly isSecret?: true;
  /** For a platform on which `remedy` does not work. Absent: the program or its settings. */
  readonly subject?: FaultSubject;
  readonly remedy: (member: CheckedMember) => Remedy;
}

const rebuild = ({ address }: CheckedMember): Remedy => rebuildRemedy(address);
const inZooCfg =
  (instruction: string) =>
  ({ paths }: CheckedMember): string =>
    `${instruction} in ${paths.configuration}`;

function chown({ paths, host: { account = 'ACCOUNT' } }: CheckedMember): string {
  const folders = [...new Set([paths.data, paths.log])].map((folder) => quote(folder)).join(' ');
  return `give the data to the account of the service: chown -R ${account} ${folders}`;
}

/** A known message whose remedy is work by hand. */
interface ManualMessage extends KnownMessage {
  readonly remedy: (member: CheckedMember) => string;
}

/** From Java, systemd and zkServer.sh. */
const ofProgram: readonly ManualMessage[] = [
  {
    pattern:
      /status=203\/EXEC|Failed at step EXEC|JAVA_HOME is not set|java: (?:command )?not found|java\S*: No such file/,
    cause: 'its program or its Java does not exist, or is not executable',
    explains: 'end',
    remedy: () => 'install it again, or correct the path in its service',
  },
  {
    pattern: /status=(?:217\/USER|216\/GROUP|200\/CHDIR)/,
    cause: 'the account or the working folder of its unit does not exist',
    explains: 'end',
    remedy: () => 'create it, or correct User=, Group= or WorkingDirectory= in the unit',
  },
  {
    pattern: /Could not find or load main class (?!org\.apache\.)/,
    cause: 'a word among its Java options is no option, so Java takes it for the main class',
    explains: 'end',
    isSecret: true,
    remedy: () => 'look in its service and in java.env for a missing dash, or for a value with a space',
  },
  {
    // A server without Jetty only warns, and runs without its admin server.
    pattern: /^(?!.*Unable to load jetty).*(?:Could not find or load main class|NoClassDefFoundError)/,
    cause: 'its class path lacks a jar',
    remedy: () => 'install the jars of ZooKeeper again, or correct the class path in its service',
  },
  {
    pattern: /UnsupportedClassVersionError/,
    cause: 'its Java is too old for its jars',
    explains: 'end',
    remedy: () => 'install a newer Java',
  },
  {
    pattern:
      /Unrecognized (?:VM )?option|Invalid (?:maximum|initial) heap size|Initial heap size set to|Could not create the Java Virtual/,
    cause: 'Java refuses one of its options',
    explains: 'end',
    remedy: () => 'correct that option in its service or in java.env',
  },
  {
    pattern: /Error opening zip file or JAR manifest missing|processing of -javaagent failed/,
    cause: 'its Java agent does not start',
    explains: 'end',
    remedy: () =>
      'restore the jar and the settings file that its option -javaagent names, or remove that option',
  },
  {
    pattern: /Could not reserve enough space|insufficient memory for the Java|killed by the OOM killer/,
    cause: 'its host has too little memory',
    subject: 'memory',
    explains: 'end',
    remedy: () => 'give the host more memory, or lower -Xmx',
  },
  {
    pattern: /java\.lang\.OutOfMemoryError/,
    cause: 'it has run out of memory',
    subject: 'memory',
    remedy: () => 'raise its option -Xmx in the service or in java.env, and restart it',
  },
];

const keyStore: ManualMessage = {
  pattern: /Failed to create (?:Key|Trust)Manager/,
  cause: "it can't load its key store or trust store",
  remedy: inZooCfg('correct the file, or its path or password'),
};

/** `BinaryInputArchive.checkLength`. A longer number is the length of a damaged record. */
export const largeTransaction: ManualMessage = {
  pattern: /Unreasonable length = \d{1,8}\b/,
  cause: 'a transaction is larger than its jute.maxbuffer',
  remedy: () => 'give it the option -Djute.maxbuffer of the other members, or a larger one',
};

/** The causes that keep a server down whichever data it gets. */
export const causesBeyondData: readonly ManualMessage[] = [...ofProgram, keyStore];

/** The first entry that matches any error wins. So a cause comes before the errors that follow from it. */
export const knownMessages: readonly KnownMessage[] = [
  // The operating system, in an exception of FileTxnLog, FileSnap or AtomicFileOutputStream.
  {
    pattern: /No space left on device|Disk quota exceeded/,
    cause: 'its disk is full',
    subject: 'disk',
    remedy: ({ paths }) =>
      `free space on the disk of ${paths.log}, but keep the newest snapshot and the logs after it`,
  },
  {
    pattern: /Read-only file system/,
    cause: 'its disk is read-only',
    subject: 'disk',
    remedy: ({ paths }) => `read dmesg, and mount the disk of ${paths.data} for writing`,
  },
  {
    pattern: /Too many open files/,
    cause: 'it has reached its limit of open files',
    remedy: () => 'raise the limit of its service, such as LimitNOFILE, and restart it',
  },
  // FileTxnSnapLog.
  {
    pattern:
      /(?:Cannot write to|Unable to create) (?:data|snap) directory|(?:version-2\S*|myid) \(Permission denied/,
    cause: "its account can't use its data folder",
    subject: 'owner',
    remedy: chown,
  },
  {
    pattern: /Missing (?:data|snap) directory|dataLogDir \S+ is missing/,
    cause: 'its data folder does not exist',
    explains: 'end',
    remedy: ({ paths }) => `mount the disk with ${paths.data} and ${paths.log}`,
  },
  {
    pattern: /Log directory has snapshot files|Snapshot directory has log files/,
    cause: "snapshots and logs are in each other's folder",
    explains: 'end',
    remedy: ({ paths }) => `move snapshot.* to ${paths.data}/version-2, and log.* to ${paths.log}/version-2`,
  },
  ...ofProgram,
  // QuorumPeerConfig and QuorumPeer.
  {
    pattern: /myid file is missing/,
    cause: 'it has no myid',
    subject: 'data',
    explains: 'end',
    remedy: ({ paths }) =>
      `check that dataDir=${paths.data} in ${paths.configuration} is right, and that its disk is mounted. If so, write the server id into ${paths.data}/myid`,
  },
  {
    pattern: /serverid \d+ \(removed from the ensemble/,
    cause: 'a run has removed it from the ensemble',
    explains: 'end',
    remedy: () => 'leave it stopped, or roll that run back',
  },
  {
    pattern: /serverid .* is not a number|My id -?\d+ not in the peer list/,
    cause: 'its myid has no id of the server list',
    explains: 'end',
    remedy: ({ paths }) => `write the number of its server line into ${paths.data}/myid`,
  },
  {
    pattern: /Invalid config, exiting|ConfigException|SSL isn't supported in NIOServerCnxn/,
    cause: 'ZooKeeper refuses its settings',
    explains: 'end',
    remedy: inZooCfg('correct what the log line names'),
  },
  // Learner. This member can have the only good data, so a rebuild must not be the first remedy.
  {
    pattern:
      /Leaders epoch, \d+ is less than accepted epoch|Proposed leader epoch \w+ is less than our accepted/,
    cause: 'it has seen a later epoch than the leader',
    subject: 'history',
    remedy: () =>
      'if newer-data is reported too, keep its disk. Otherwise check that the ensemble serves the data that you expect, and only then rebuild this member, which erases its disk',
  },
  // FileTxnLog, FileSnap, ZKDatabase and QuorumPeer.loadDataBase.
  {
    pattern:
      /CRC check failed|invalid magic number|FileHeader\.deserialize|Committed proposal cached out of order/,
    cause: 'a transaction log is damaged',
    subject: 'data',
    remedy: rebuild,
  },
  {
    // `FileSnap.deserialize` tests the checksum last, so the log can't tell these two apart. No limit is below 1 kB.
    pattern: /problem reading snap file.*Unreasonable length = \d{4,8}\b/,
    cause: 'a znode in its snapshot is larger than its jute.maxbuffer, unless that snapshot is damaged',
    explains: 'end',
    remedy: () =>
      'give it the option -Djute.maxbuffer of the servers that have written the data, or at least the length in its log',
  },
  {
    pattern: /Not able to find valid snapshots|No snapshot found, but there are log entries\. Something/,
    cause: 'it has no usable snapshot',
    subject: 'data',
    explains: 'end',
    remedy: rebuild,
  },
  {
    pattern:
      /is older than the last zxid|epoch, \w+ is less than the (?:current|accepted) epoch|Found \S* in \S+Epoch/,
    cause: 'its epoch files do not fit its data',
    subject: 'data',
    remedy: rebuild,
  },
  largeTransaction,
  {
    pattern: /Unable to load database on disk/,
    cause: "it can't load its data",
    subject: 'data',
    remedy: rebuild,
  },
  // ServerCnxnFactory, QuorumCnxManager and Leader. A member serves without its admin server.
  {
    pattern: /^(?!.*Problem starting AdminServer).*Address already in use/,
    cause: 'another program has one of its ports',
    remedy: () => 'find that program with ss -ltnp, and stop it or change the port',
  },
  {
    pattern: /Cannot assign requested address|Unresolved address/,
    cause: "it can't listen at its own address",
    subject: 'own-name',
    remedy: inZooCfg('correct the name in DNS or /etc/hosts, or its server line or clientPortAddress'),
  },
  {
    pattern: /server with our own ID/,
    cause: 'another server uses its id',
    explains: 'wait',
    remedy: () => 'compare myid on all members',
  },
  // X509Util, ZKTrustManager and the classes in quorum.auth.
  keyStore,
  {
    pattern:
      /SSLHandshakeException|Failed to verify (?:both )?host|PKIX path|Cannot open secure channel[^|]*\| javax\.net\.ssl\./,
    cause: 'its TLS handshake with another member fails',
    explains: 'wait',
    remedy: inZooCfg(
      'compare sslQuorum with the other members. If it is the same, correct the stores of ssl.quorum',
    ),
  },
  {
    pattern:
      /JAAS configuration section|Failed to (?:authenticate|initialize authentication mechanism) using SASL|Authentication failed against server/,
    cause: 'its SASL login fails',
    remedy: () => 'correct its JAAS file: the other members must accept its login',
  },
  {
    pattern: /Read timed out.*syncWithLeader/,
    cause: 'the copy of the data takes longer than initLimit allows',
    explains: 'wait',
    isHint: true,
    remedy: () => 'raise initLimit on this member and on the leader',
  },
];
