// The messages of ZooKeeper 3.4 to 3.9, Java and systemd that Succession knows.
//
// `messageTable` has all of them, for `explain`. Its part `knownMessages` says why a server does not serve. The other errors count
// only if nothing else explains that: a healthy server logs many errors whenever a peer restarts.
// known-messages.test.ts in test/servers provokes each message of that part on a real server.

import type { Remedy } from '../../../engine/contract/member-checks.js';
import { purgeAdvice } from '../../../model/data-advice.js';
import { quote } from '../../../remote/quote.js';
import { type CheckedMember, rebuildRemedy } from '../../member/read-server.js';
import type { FaultSubject } from '../../member/remedy-kind.js';
import { largeTransactionRemedy } from '../data/large-transactions.js';
import { type LogNotice, noAction } from './log-notice.js';
import { applicationNotices, requestNotices, sessionNotices } from './client-messages.js';

/** What a remedy says about a member. */
export interface MemberNames extends Pick<CheckedMember, 'address' | 'paths'> {
  readonly host: Pick<CheckedMember['host'], 'account' | 'formerAccount'>;
}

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
  /** `line`: the error, if there is a single one. */
  readonly remedy: (member: MemberNames, line?: string) => Remedy;
  /** For a `LogNotice`: its remedy needs no knowledge about the server or its platform. */
  readonly advice?: string;
  /** Other words for `explain`, which knows nothing about the server and its ensemble. */
  readonly fromLogAlone?: Partial<Pick<LogNotice, 'cause' | 'advice' | 'page'>>;
}

const rebuild = ({ address }: MemberNames): Remedy => rebuildRemedy(address);
const inZooCfg =
  (instruction: string) =>
  ({ paths }: MemberNames): string =>
    `${instruction} in ${paths.configuration}`;

function chown({ paths, host }: MemberNames): string {
  const account = host.account ?? host.formerAccount ?? 'ACCOUNT';
  const folders = [...new Set([paths.data, paths.log])].map((folder) => quote(folder)).join(' ');
  return `if the data have another owner, run sudo chown -R ${account} ${folders}. Otherwise check that the disk is not read-only, and that no ProtectSystem or ReadOnlyPaths of the unit forbids writes there`;
}

/** A known message whose remedy is work by hand. */
interface ManualMessage extends KnownMessage {
  readonly remedy: (member: MemberNames, line?: string) => string;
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
    fromLogAlone: {
      advice:
        'correct the class path in its service, or install ZooKeeper again. From 3.5.5, only the archive with -bin in its name has the jars',
    },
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
    // A larger heap does not help against these limits.
    pattern: /java\.lang\.OutOfMemoryError(?!: (?:Direct buffer|Metaspace|Cannot reserve|unable to create))/,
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
const refusedLength = /Unreasonable length = (\d{1,8})\b/;

export const largeTransaction: ManualMessage = {
  pattern: refusedLength,
  cause: 'a transaction is larger than its jute.maxbuffer',
  remedy: (_, line = '') =>
    largeTransactionRemedy(Number(refusedLength.exec(line)?.[1]) || 'LENGTH_IN_THE_LOG'),
};

/** The causes that keep a server down whichever data it gets. */
export const causesBeyondData: readonly ManualMessage[] = [...ofProgram, keyStore];

/** The first entry that matches any error wins. So a cause comes before the errors that follow from it. */
export const knownMessages: readonly KnownMessage[] = [
  // The operating system, in an exception of FileTxnLog, FileSnap or AtomicFileOutputStream.
  {
    pattern: /No space left on device|Disk quota exceeded/,
    cause: 'its disk is full',
    fromLogAlone: {
      advice: `enlarge the disk, or move files that are not ZooKeeper's data to another disk. Keep the files in version-2: log.* are data`,
      page: 'succession help checks disk-full',
    },
    subject: 'disk',
    remedy: ({ paths }) => `free space on the disk of ${paths.log}. ${purgeAdvice}`,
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
  // FileTxnSnapLog. Java prints the error of the system in the language of the host.
  {
    pattern:
      /(?:Cannot write to|Unable to create) (?:data|snap) directory|(?:version-2\S*|myid) \((?:Permission (?:denied|non accord)|Keine Berechtigung|Permiso denegado|权限不够)/,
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
    fromLogAlone: {
      advice:
        'compare the file myid in dataDir with the server list, which can be in a dynamic file. Correct the wrong one: myid has only the number, and no two servers may share it. On Kubernetes, the pod has probably dropped out of a dynamic list: `succession status` prints the commands that add it again',
    },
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
    fromLogAlone: {
      advice:
        'restart nothing, and keep its disk: it can have the only good data. Check that the ensemble serves the data that you expect',
      page: 'succession help checks newer-data',
    },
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
    fromLogAlone: {
      advice:
        'keep all files, and check dataDir and its mount. After an upgrade from 3.4 with all logs since the first transaction, start it once with snapshot.trust.empty=true. Otherwise rebuild it as the manual says, if the others have a quorum',
    },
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
    // An error of the operating system says nothing about the data.
    pattern:
      /^(?!.*(?:Input\/output error|Stale file handle|Permission denied|AccessDenied|not permitted|Cannot allocate memory)).*Unable to load database on disk/,
    cause: "it can't load its data",
    fromLogAlone: {
      advice:
        'keep all files. The exception below this message has the reason, so explain the whole log. If a file is damaged and the others have a quorum, rebuild the member as the manual says',
    },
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
    remedy: inZooCfg(
      "check that myid has the number of this host's server line. If it has, correct the name in DNS or /etc/hosts, or that line or clientPortAddress",
    ),
  },
  {
    pattern: /server with our own ID/,
    cause: 'a server with its own id has connected to it',
    explains: 'wait',
    remedy: () =>
      'if it does not serve within a minute, compare myid on all members, and check that no two server lines lead to one host',
  },
  // X509Util, ZKTrustManager and the classes in quorum.auth.
  keyStore,
  {
    pattern:
      /SSLHandshakeException|Failed to verify (?:both )?host|PKIX path|Cannot open secure channel[^|]*\| javax\.net\.ssl\./,
    cause: 'its TLS handshake with another member fails',
    fromLogAlone: {
      cause: 'a TLS handshake with a member or a client fails',
      advice:
        'check that each side trusts the authority of the other, that the certificates name their hosts, and that both share a protocol and a cipher. Between members, also compare sslQuorum',
      page: 'succession help secured-ensembles',
    },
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

/**
 * The first entry that matches a message wins, whatever the case of its letters. The entries before `knownMessages` are
 * special cases of its patterns. Each comment names the source of a message.
 */
export const messageTable: readonly (KnownMessage | LogNotice)[] = [
  // Java.
  {
    pattern: /unable to create (?:new )?native thread/,
    severity: 'error',
    cause: "Java can't start another thread: the limit of processes is reached, or the host lacks memory",
    advice:
      'raise TasksMax or LimitNPROC of the service, or the limits of the container. A larger heap does not help',
  },
  // Java.
  {
    pattern: /OutOfMemoryError: (?:Direct buffer|Metaspace|Cannot reserve)/,
    severity: 'error',
    cause: 'Java has run out of memory outside its heap',
    advice:
      'raise the limit that the line names, -XX:MaxDirectMemorySize or -XX:MaxMetaspaceSize, and restart the server',
    page: 'succession help rolling-restart',
  },
  // ZooKeeperServerMain and QuorumPeer.
  {
    pattern: /(?:Unable to start|Problem starting) AdminServer/,
    severity: 'error',
    cause:
      'the admin server does not start, mostly because its port 8080 is in use. A standalone server then ends, and a member serves without it',
    advice: 'set admin.serverPort to a free port in zoo.cfg, or set admin.enableServer=false',
  },
  // AdminServerFactory.
  {
    pattern: /Unable to load jetty|NoClassDefFoundError: org.eclipse.jetty/,
    severity: 'harmless',
    cause: 'the class path lacks Jetty, so the server runs without its admin server',
    advice: noAction,
  },
  // VerifyingFileFactory.
  {
    pattern: /\.(?:cfg|properties) file is missing|zoo\.cfg'?: No such file/,
    severity: 'error',
    cause: 'the server does not find its configuration file',
    advice:
      'correct the path in the start command. A new installation has only conf/zoo_sample.cfg: copy that to conf/zoo.cfg, and set dataDir',
  },
  // QuorumPeer.QuorumServer.
  {
    pattern:
      /does not have the form|Address unresolved: |Missing election port for server|Unrecognised peertype|and election port must be different/,
    severity: 'error',
    cause: 'a line of the server list is malformed',
    advice:
      'write it as server.1=HOST:2888:3888, with no blank or comment after it. The two ports must differ from each other and from the client port',
  },
  // NIOServerCnxnFactory.
  {
    pattern: /SSL (?:isn.?t supported|is unsupported) in NIOServerCnxn/,
    severity: 'error',
    cause: 'TLS for clients needs Netty, and the server uses NIO',
    advice: 'set serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory in zoo.cfg',
  },
  // Java.
  {
    pattern: /Certificate(?:Expired|NotYetValid)Exception|certificate_expired|validity check failed/,
    severity: 'error',
    cause: 'a certificate has expired, or is not yet valid',
    advice:
      'check the clocks, and renew the certificate. Restart no member before that: open connections last, but new ones fail',
    page: 'succession help secured-ensembles',
  },
  // Netty, Java and UnifiedServerSocket.
  {
    pattern:
      /not an SSL\/TLS record|NotSslRecordException|Unrecognized SSL message|Blocked insecure connection attempt/,
    severity: 'refusal',
    cause: 'one side of a connection speaks TLS, and the other does not',
    advice:
      'give the client zookeeper.client.secure=true and the Netty socket, or send clients and monitors without TLS to clientPort. Between members, compare sslQuorum',
    page: 'succession help secured-ensembles',
  },
  // NettyServerCnxnFactory and X509AuthenticationProvider.
  {
    pattern:
      /Unsuccessful handshake with session|DecoderException: javax\.net\.ssl|Failed to trust certificate/,
    severity: 'refusal',
    cause: 'the TLS handshake with a client has failed. A port check causes this too',
    advice:
      'check that the client uses TLS, that each side trusts the authority of the other, and that both certificates are valid and name their hosts',
    page: 'succession help secured-ensembles',
  },
  // ClientCnxn.
  {
    pattern: /SASL configuration failed|JAAS configuration section named '?Client/,
    severity: 'warning',
    cause: 'a client has no usable login in its JAAS file, and connects without SASL',
    advice:
      'correct the section Client of that file. If the client needs no login, give it -Dzookeeper.sasl.client=false',
  },
  // QuorumCnxManager and LearnerHandler.
  {
    pattern:
      /Got unrecognized protocol version|Unreasonable buffer length|Initial message parsing error|Badly formed address|Got a short response|Invalid configLength in notification|is not ACKEPOCH|Exception reading or writing challenge|is not FOLLOWERINFO|Received packet with invalid packet|Unreasonable length = (?:-\d|\d{9}).*LearnerHandler/,
    severity: 'warning',
    cause:
      'a connection to a port for members did not speak their protocol. Port checks, also those of `succession status` and of runs, scanners and clients with a wrong port cause this',
    advice:
      'let only members reach the quorum and election ports. If the sender is a member, compare its version, sslQuorum and server list with the others',
  },
  // ZKTrustManager, at the level DEBUG.
  {
    pattern: /attempting to verify host name with reverse|has a hostname, trying that/,
    severity: 'harmless',
    cause: 'a certificate lacks the IP address of its host, so the server checks the name next',
    advice: noAction,
  },
  // QuorumPeerConfig.
  {
    pattern:
      /standaloneEnabled = false then|Observers w\/o (?:participants|quorum)|\.dynamic\S*(?: file is missing|: No such file| \(No such file)/,
    severity: 'error',
    cause: 'the server list is missing, or has too few voters',
    advice:
      'check the file that dynamicConfigFile names, and give it the server list of the running members. Do not start this server with a list that names only itself',
  },
  // QuorumPeerConfig.
  {
    pattern: /is different from (?:secure )?client address found in dynamic/,
    severity: 'error',
    cause: 'zoo.cfg and the server line of this member name different client ports',
    advice:
      'make clientPort and clientPortAddress agree with the part after the semicolon in its server line',
  },
  // QuorumPeerMain, ZooKeeperServerMain and QuorumPeerConfig.
  {
    pattern: /Cannot boot MetricsProvider|metrics provider class was not found/,
    severity: 'error',
    cause: 'the metrics provider does not start, so the server ends',
    advice:
      'check that metricsProvider.httpPort, 7000 by default, is free, and that the jars of metricsProvider.className are on the class path',
  },
  // Java.
  {
    pattern: /trustAnchors parameter must be non-empty/,
    severity: 'error',
    cause: 'the trust store has no certificate that Java trusts',
    advice:
      'check its path and password, and that keytool -list shows a trustedCertEntry. Import the authority with keytool: openssl pkcs12 does not mark it as trusted',
    page: 'succession help secured-ensembles',
  },
  // Java.
  {
    pattern: /anyController.{1,2} is null|CgroupV2Subsystem\.getInstance|CgroupInfo\.getMountPoint/,
    severity: 'error',
    cause: "this Java can't read the cgroups of its host",
    advice:
      'use a current Java or image. Until then, give Java -XX:-UseContainerSupport and an explicit -Xmx',
  },
  ...knownMessages,
  ...applicationNotices,
  // DataTree.
  {
    pattern: /First digest mismatch|Digests are not matching/,
    severity: 'error',
    cause:
      'the digest of the data differs from the expected one, so this member can have other data than the rest',
    advice: 'restart nothing, and keep all files. Compare the members first: the leader can be the wrong one',
    page: 'succession help checks data-differ',
  },
  // Leader and Follower.
  {
    pattern:
      /Follower is ahead of the leader|Epoch of leader is lower|Leader epoch \w+ is less than our epoch/,
    severity: 'error',
    cause: 'a follower has a later state than the elected leader',
    advice:
      'if it repeats, restart nothing and keep all files: that follower can have the only copy of the last writes',
    page: 'succession help checks newer-data',
  },
  // FileSnap, DataTree, FileTxnSnapLog and Learner.
  {
    pattern:
      /CRC corruption in snapshot|Invalid Datatree, unable to find parent|Failed to process transaction type|Not able to truncate the log|No log files found to truncate|mismatching magic headers/,
    severity: 'error',
    cause: 'snapshots and transaction logs are damaged, or do not fit together',
    advice:
      'keep all files. If the member does not serve and the others have a quorum, rebuild it as the manual says',
    page: 'succession help recover-a-dead-member',
  },
  // ReferenceCountedACLCache.
  {
    pattern: /ACL not available for long|Failed to fetch acls for/,
    severity: 'error',
    cause: 'a znode refers to an ACL that this member lacks, so requests for that znode fail',
    advice:
      'keep all files, and compare the members. Rebuild this one as the manual says only if the others can read that znode',
    page: 'succession help checks data-differ',
  },
  // Learner.
  {
    pattern:
      /Missing signature(?:\. Got|$| \|)|First packet should have been NEWLEADER|Got unexpected packet from leader/,
    severity: 'error',
    cause: 'a follower got something else from the leader than it has expected, and tries again or ends',
    advice:
      'if it repeats, read the log of the leader at that time. Compare the versions, and check that the server list names the quorum port of the leader',
  },
  // SaslQuorumServerCallbackHandler and LearnerHandler.
  {
    pattern: /is not authorized to connect|failed to authenticate quorum learner/,
    severity: 'error',
    cause: 'the SASL login between two members has failed',
    advice:
      'compare quorum.auth.* and the JAAS sections QuorumServer and QuorumLearner on all members. With Kerberos, the host in a principal must be in the server list',
    page: 'succession help secured-ensembles',
  },
  // ProviderRegistry, NettyServerCnxnFactory and QuorumPeerConfig.
  {
    pattern: /Problems loading \w|Auth provider not found|No auth provider configured/,
    severity: 'error',
    cause: 'a login provider is missing, so clients that need it are refused',
    advice: 'correct the class in authProvider.NAME, and check that its jar is on the class path',
    page: 'succession help secured-ensembles',
  },
  // FollowerZooKeeperServer.
  {
    pattern: /but next pending txn/,
    severity: 'error',
    cause: 'a follower got a commit out of order, and has ended itself',
    advice: 'start it again with its data, and check that the members agree',
    page: 'succession help recover-a-dead-member',
  },
  // BinaryInputArchive.
  {
    pattern: /Unreasonable length/,
    severity: 'error',
    cause: 'a record has an impossible length: a file is damaged, or a connection speaks another protocol',
    advice: 'keep all files, and explain the whole log: the stack trace says what the server was reading',
  },
  // QuorumPeerConfig.
  {
    pattern:
      /(?:dataDir|(?:Exception:|but) clientPort|tickTime|initLimit|syncLimit) is not set|Invalid arguments, exiting/,
    severity: 'error',
    cause: 'a needed setting is missing, or the start command has wrong arguments',
    advice: 'give the path of zoo.cfg as the only argument, and add the setting that the exception names',
  },
  // ServerCnxnFactory.
  {
    pattern: /SASL configuration did not allow/,
    severity: 'error',
    cause: "the server can't log in with the section Server of its JAAS file",
    advice:
      'check the principal, that the account of the service can read the keytab, and that the KDC answers',
    page: 'succession help secured-ensembles',
  },
  // Java and X509AuthenticationProvider.
  {
    pattern: /password was incorrect|Invalid keystore format|Failed to create (?:key|trust) manager/,
    severity: 'error',
    cause: "a key store or trust store can't be opened",
    advice: 'correct its path, type or password. Test them with keytool -list',
    page: 'succession help checks key-store',
  },
  // Java.
  {
    // A server runs without the class of `OSMXBean`, which a slim Java lacks.
    pattern: /NoSuchMethodError|ClassNotFoundException(?!: com\.sun\.management\.)/,
    severity: 'error',
    cause: 'a class is missing, or the jars do not fit each other or this Java',
    advice:
      'keep the jars of only one release on the class path, use a Java that it supports, and check the names of classes in zoo.cfg',
  },
  // zkServer.sh. Up to 3.4, its default is the working folder, which is `/` under systemd.
  {
    pattern: /line \d+: \S+\.out: (?:Permission denied|No such file)/,
    severity: 'error',
    cause: "zkServer.sh can't write its output file",
    advice:
      'set ZOO_LOG_DIR to a folder of the account of the service, such as /var/log/zookeeper, in the file that sets it now, or else in zookeeper-env.sh beside zoo.cfg',
  },
  // The operating system, zkServer.sh and QuorumPeerMain.
  {
    pattern:
      /Permission denied(?! \((?:publickey|password))|AccessDeniedException|FAILED TO WRITE PID|Operation not permitted|Unable to access datadir/,
    severity: 'error',
    cause: "the account of the server can't use a file or folder",
    advice:
      'check that the path in the message exists, and give it to the account of the service. In a container, check the owner of the volume',
    page: 'succession help checks data-unwritable',
  },
  // The operating system. The C client gives an expired session the error number of a stale handle.
  {
    pattern: /Input\/output error|(?<!errno=\d+\()Stale file handle/,
    severity: 'error',
    cause: 'a disk has failed to read or write',
    advice: 'read dmesg. If the disk is faulty, replace the member and keep that disk',
    page: 'succession help recover-a-dead-member',
  },
  // The shell and service managers.
  {
    pattern: /\.sh: (?:No such file|(?:command )?not found)|status[ =]127\b|bad interpreter/,
    severity: 'error',
    cause: 'a command names a script or program that does not exist',
    advice: 'correct that path. In a service or an image, it can still name the folder of an earlier version',
    page: 'succession help checks program-missing',
  },
  // The shell.
  {
    pattern: /\.(?:env|sh): (?:line )?\d+: .{0,80}(?:syntax error|unexpected EOF|not found)/,
    severity: 'error',
    cause: "a start script or java.env has a line that the shell can't run",
    advice:
      'correct the line that the message names: look for an open quote or Windows line ends. Run zkServer.sh with bash, and not with sh',
  },
  // Java.
  {
    pattern: /fatal error has been detected by the Java|SIGSEGV/,
    severity: 'error',
    cause: 'Java itself has crashed',
    advice:
      'read the file hs_err_pid*.log that it names. Use a current Java, and an image for the architecture of the host',
  },
  // Linux and Kubernetes.
  {
    pattern: /OOMKilled(?!"?: ?false)|Out of memory: Kill|Cannot allocate memory/,
    severity: 'error',
    cause: 'the kernel has killed a process, or has refused it memory',
    advice: 'give the host or the container more memory, or lower -Xmx',
  },
  // QuorumCnxManager.Listener and Leader.
  {
    pattern:
      /leaving the listener thread|Leaving listener thread for|Exception while listening(?!.*Socket closed)|Couldn.?t bind to|Leader failed to initialize any/,
    severity: 'error',
    cause: "the server can't listen on its election port or quorum port",
    advice:
      'check that the port is free, and that the name in its own server line resolves to an address of its host. Then restart it',
    page: 'succession help checks election-port-closed',
  },
  // Leader.
  {
    pattern: /Not sufficient followers synced|Only \d+ followers, need/,
    severity: 'error',
    cause: 'the leader has lost its quorum, and has stepped down',
    advice:
      'read the logs of the followers at that time. Look for stops, slow disks, long pauses of Java and faults of the network',
    page: 'succession help something-is-broken',
    role: 'outage',
  },
  // Leader.
  {
    pattern:
      /Timeout while waiting for (?:epoch|NEWLEADER)|Waiting for a quorum of followers|initTicks need to be increased/,
    severity: 'error',
    cause: 'too few followers have joined the elected leader within initLimit',
    advice:
      'check that the members reach the quorum port of each other, usually 2888. With much data, raise initLimit',
    role: 'outage',
  },
  // NIOServerCnxn and the four-letter commands.
  {
    pattern:
      /ZooKeeperServer not running|because the server is not ready|not currently serving requests|ZK down/,
    severity: 'refusal',
    cause: 'the server runs, but refuses clients: it is starting, or is not part of a quorum',
    advice:
      'some seconds of this are normal in an election. If it lasts, find out which members are stopped or unreachable. Start no member without its data',
    page: 'succession help something-is-broken',
    role: 'outage',
  },
  // NIOServerCnxnFactory.
  {
    pattern: /Too many connections max allowed|Too many connections \d/,
    severity: 'refusal',
    cause: 'the server has reached maxCnxns, its limit for all connections',
    advice: 'look for a client that leaks connections. If all are needed, raise maxCnxns',
    page: 'succession help rolling-restart',
  },
  // NIOServerCnxnFactory.
  {
    pattern: /Too many connections/,
    severity: 'refusal',
    cause: 'one address has reached maxClientCnxns, so the server closes its further connections',
    advice:
      'look at that address for a client that leaks connections. If many clients share the address, raise maxClientCnxns',
    page: 'succession help rolling-restart',
  },
  // ZooKeeperServer.
  {
    pattern: /Refusing session request for not-read-only/,
    severity: 'refusal',
    cause: 'the server has no quorum, and accepts only read-only clients',
    advice: 'find out which members are stopped or unreachable',
    page: 'succession help something-is-broken',
    role: 'outage',
  },
  // ZooKeeperServer.
  {
    pattern: /Refusing session request|as it has seen zxid|client must try another server/,
    severity: 'refusal',
    cause:
      'a client has seen later writes than this server has. The server lags, or the ensemble was restored or has lost data',
    advice:
      'if it lasts, first check that the ensemble has the data that you expect, and keep all its files. If the data are right, restart the client',
    page: 'succession help something-is-broken',
  },
  // NIOServerCnxn. Four letters, or the start of a TLS record, give a length of nine or ten digits.
  {
    pattern: /Len error(?:.{0,120}length of)?:? (?:-\d|\d{9})/,
    severity: 'refusal',
    cause:
      "a program has sent something else than ZooKeeper's protocol to the client port, such as HTTP or TLS",
    advice:
      'single cases need no action: Succession also tries TLS at a port that does not answer. If there are many, correct the port in that monitor or client. A larger jute.maxbuffer does not help',
  },
  // NIOServerCnxn.
  {
    pattern: /Len error/,
    severity: 'refusal',
    cause:
      'a request is larger than jute.maxbuffer: a large znode, a large multi, or the watches of a client that reconnects',
    advice:
      'make the request smaller, or raise the Java option -Djute.maxbuffer to the same value on all members and clients. In zoo.cfg it has no effect',
    page: 'succession help rolling-restart',
  },
  // ClientCnxnSocket.
  {
    pattern: /Packet len ?-?\d+ is out of range/,
    severity: 'refusal',
    cause:
      'an answer is larger than the jute.maxbuffer of the client, or does not come from a plain client port',
    advice:
      'check the port. If it is right, raise -Djute.maxbuffer on the client, and look for a znode with very many children',
  },
  // NIOServerCnxn.
  {
    pattern: /not in the whitelist/,
    severity: 'refusal',
    cause: 'the server does not allow this four-letter command',
    advice: 'add the command to 4lw.commands.whitelist, or let the monitor use srvr',
    page: 'succession help secured-ensembles four-letter-commands-are-not-allowed',
  },
  // ZooKeeperServer and PrepRequestProcessor.
  {
    pattern:
      /No authentication provider for scheme|Missing AuthenticationProvider for|KeeperErrorCode = InvalidACL/,
    severity: 'refusal',
    cause: "a client uses a login scheme or an ACL that the server can't accept",
    advice:
      'check that all members have the authProvider of that scheme, and that the client logs in before it sets an ACL for its own identity',
    page: 'succession help secured-ensembles',
  },
  // ZooKeeperServer, AuthenticationHelper and the SASL classes.
  {
    pattern:
      /failed to SASL authenticate|SASL authentication (?:fail|with Zookeeper Quorum member failed)|Authentication failed for scheme|expected authentication scheme|requires client SASL|client failed to authenticate|authenticateable users|No password found for user|KeeperErrorCode = AuthFailed|AuthFailed(?:Error|Exception)|ZooKeeperClient[^|]{0,60}Auth failed|GSS initiate failed|saslServer is null|did not initialize its saslServer|Authentication failed for session/,
    severity: 'refusal',
    cause: 'the login of a client has failed, or is missing',
    advice:
      'compare the section Client of its JAAS file with the section Server of the members. With Kerberos, also check principals, keytabs and clocks',
    page: 'succession help secured-ensembles',
  },
  // KeeperException.
  {
    pattern:
      /KeeperErrorCode = NoAuth|NoAuthException|NoAuthError|Insufficient permission|Authentication is not valid|zk: not authenticated|Coordination(?:::Exception| error).{0,200}Not authenticated/,
    severity: 'refusal',
    cause: 'the ACL of a znode does not allow the request',
    advice:
      'let the client log in as an identity that the ACL names. To create a znode, it needs that right on the parent',
    page: 'succession help secured-ensembles',
  },
  // PrepRequestProcessor.
  {
    pattern: /but reconfig feature is disabled|(?:^|= )Reconfig is disabled/,
    severity: 'refusal',
    cause: 'a client has asked for a reconfiguration, which is turned off',
    advice: 'if you want it, set reconfigEnabled=true on all members',
    page: 'succession help reconfigure',
  },
  // PrepRequestProcessor.
  {
    pattern:
      /NewConfigNoQuorum|ReconfigInProgress|there must be a connected and synced quorum|No quorum of new config/,
    severity: 'refusal',
    cause:
      'the leader refuses a reconfiguration: another one is under way, or the new server list would have no quorum',
    advice:
      'wait until the members of the new server list follow the leader, and try again. Check that list for members that no longer run',
    page: 'succession help reconfigure',
  },
  // ZooKeeperServer.
  {
    pattern: /packet at server of unknown type|KeeperErrorCode = Unimplemented/,
    severity: 'refusal',
    cause: 'a client uses an operation that this server lacks',
    advice:
      'use a client library for the version of the server, or upgrade the server. Znodes with a TTL need extendedTypesEnabled=true',
    page: 'succession help upgrade',
  },
  // ZooKeeperServer.
  {
    pattern: /Rejecting large request|throttled due to high load|Connection throttle rejected/,
    severity: 'refusal',
    cause: 'the server refuses work, because it has reached a limit of its load',
    advice:
      'find the clients that cause the load, and check the speed of the disk before you raise the limit',
  },
  // ZooKeeperServer and DataTree.
  {
    pattern: /Quota (?:has )?exceeded/,
    severity: 'warning',
    cause: 'a subtree is over its quota. A soft quota only warns, and a hard one refuses the write',
    advice: 'find out why the subtree grows, or raise its quota with setquota',
  },
  // FileTxnLog.
  {
    pattern: /fsync-ing the write ahead log/,
    severity: 'warning',
    cause:
      'the disk of the transaction log is slow. Writes wait for it, and long waits end sessions or cause elections',
    advice:
      'give dataLogDir a fast disk that nothing else uses. Leave forceSync on: without it, a power failure can lose writes',
    role: 'stall',
  },
  // SyncRequestProcessor.
  {
    pattern: /Too busy to snap/,
    severity: 'warning',
    cause:
      'a snapshot was due while the last one was still being written. The transaction log keeps the writes',
    advice:
      'if it repeats, give dataDir a faster disk, or raise snapCount. Many skipped snapshots make the next start slow',
  },
  // QuorumPeer. It logs "Error closing file" if it can't write the dynamic file or zoo.cfg.
  {
    pattern:
      /Error writing next dynamic config|QuorumPeer(?:@\d+)?\]? ?[-:] Error closing file(?! iterator)|Error closing file(?::| \(org\.apache\.zookeeper\.server\.quorum\.QuorumPeer)/,
    severity: 'warning',
    cause: "the server can't store a new server list, so it would start with the former one",
    advice:
      'let its account write zoo.cfg and the folder of that file. On Kubernetes, a mounted ConfigMap is read-only: copy it to a volume',
    page: 'succession help reconfigure',
  },
  // DatadirCleanupManager.
  {
    pattern: /Error occurred while purging/,
    severity: 'warning',
    cause: 'autopurge has failed, so the disk can fill up',
    advice:
      'check that dataDir and dataLogDir exist, and belong to the account of the service. Watch the free space',
  },
  // Login.
  {
    pattern:
      /Could not (?:renew|refresh) TGT|Failed to refresh TGT|TGT cannot be renewed|No TGT found|nextRefresh:.{0,60}is in the past|may indicate a clock skew/,
    severity: 'warning',
    cause: "the Kerberos ticket can't be renewed, so logins fail when it expires",
    advice:
      'check the keytab, the clocks and that the KDC answers. Let the JAAS login use a keytab, and not a ticket cache',
    page: 'succession help secured-ensembles',
  },
  // QuorumPeerConfig.
  {
    pattern: /Peer type from servers list/,
    severity: 'warning',
    cause: 'peerType differs from the role in the server list, and the server list counts',
    advice: 'set peerType to the role in the server line of this member',
  },
  // ZooKeeperServer.
  {
    pattern: /Incorrect password from \S+ for session/,
    severity: 'refusal',
    cause: 'a client has tried to continue a session with a wrong session password. That is no login',
    advice:
      'the client must open a new session. If it repeats, check that its connection string names members of only one ensemble',
  },
  // JvmPauseMonitor.
  {
    pattern: /Detected pause in JVM/,
    severity: 'warning',
    cause: 'Java or its host stood still for a while',
    advice: 'look for a heap that is nearly full, for swapping, and for a CPU limit',
    page: 'succession help checks small-heap',
    role: 'stall',
  },
  // Java, QuorumPeer and StaticHostProvider.
  {
    pattern:
      /UnknownHostException|UnresolvedAddressException|(?:Failed|Unable) to (?:resolve|canonicalize) address|Name or service not known|ZOO_ERROR@getaddrs|getaddrinfo: |Cannot resolve any of provided/,
    severity: 'warning',
    cause: 'the name of a server does not resolve',
    advice:
      'first check that this server runs: a stopped container or a replaced pod has no name. Otherwise correct the name, DNS or /etc/hosts. On Kubernetes, the headless Service needs publishNotReadyAddresses',
  },
  // QuorumCnxManager.
  {
    pattern: /Cannot open (?:secure )?channel.*(?:connect(?:ion)? timed out|No route to host)/,
    severity: 'warning',
    cause: 'the host of another member does not answer at its election port',
    advice:
      'check that the host is up, that its address is right, and that firewalls allow the election and quorum ports',
    page: 'succession help checks peer-unreachable',
    role: 'effect',
  },
  // QuorumCnxManager.
  {
    pattern: /Cannot open (?:secure )?channel/,
    severity: 'warning',
    cause:
      "the server can't connect to the election port of another member. That is normal while that member restarts",
    advice:
      'check that the other member runs, that it listens at that address and not only at 127.0.0.1, that no firewall is between them, and that each member has its own myid',
    page: 'succession help checks waits-for-others',
    role: 'effect',
  },
  // QuorumCnxManager and Learner.
  {
    pattern:
      /Invalid server id|Couldn.?t find the leader with id|Ignoring notification (?:from|for) non-cluster member/,
    severity: 'warning',
    cause: 'the server has heard of an id that is not in its server list. A scanner causes this too',
    advice: 'compare the server list and myid on all members',
  },
  // Learner.
  {
    pattern:
      /Unexpected exception, (?:tries=|retries exceeded|connectToLeader exceeded)|Failed connect to|connectToLeader exceeded/,
    severity: 'warning',
    cause:
      "a follower can't connect to the quorum port of the elected leader. A single failure after an election is normal",
    advice: 'if it repeats, read the log of the leader, and check the way to its quorum port, usually 2888',
    role: 'effect',
  },
  // Follower and Observer.
  {
    pattern: /Exception when (?:following|observing) the leader.*Read timed out/,
    severity: 'warning',
    cause: 'the leader has sent nothing for syncLimit ticks. A restart of the leader does not cause this',
    advice:
      'read the log of the leader at that time. Look for a slow disk, a pause of its Java or its host, and faults of the network before you raise syncLimit',
    role: 'silence',
  },
  // Follower, Observer and SendAckRequestProcessor.
  {
    pattern:
      /Exception when (?:following|observing) the leader|shutdown (?:Follower|Observer)\b|Closing connection to leader/,
    severity: 'warning',
    cause: 'the member has lost its connection to the leader. That is normal when the leader restarts',
    advice: 'otherwise read the log of the leader at that time',
    role: 'outage',
  },
  // LearnerHandler.
  {
    pattern:
      /causing shutdown while sock still open|Unexpected exception in LearnerHandler|Exception while accepting follower|\* GOODBYE|GOODBYE \/|sending packets in LearnerHandler|Closing connection to peer due to transaction timeout/,
    severity: 'warning',
    cause:
      'the leader has lost its connection to a follower. A restart of that follower or a port check causes this too',
    advice:
      'read the log of the follower at that time. After "Read timed out", look for slow disks and pauses of Java before you raise syncLimit or initLimit',
    role: 'effect',
  },
  // Leader.
  {
    pattern: /lower 32 bits have rolled over/,
    severity: 'warning',
    cause: 'the counter of transactions is used up, so the leader forces an election',
    advice:
      'check that a new leader serves. If this happens often, find the client that writes so much with `succession history`',
  },
  // FastLeaderElection.
  {
    pattern: /Notification time out/,
    severity: 'warning',
    cause: 'the server looks for a leader, and gets too few votes',
    advice:
      'if it repeats, check that a majority runs, has the same server list, and can reach the election ports',
    page: 'succession help something-is-broken',
    role: 'outage',
  },
  // QuorumPeer and Leader.
  {
    pattern: /PeerState set to LOOKING|New election\. My id|shutdown Leader|(?:- |INFO )LOOKING\b/,
    severity: 'warning',
    cause: 'the server has begun an election, as it does after its start and after the loss of a leader',
    advice: 'if nobody has restarted a member, read the messages before this one',
    role: 'outage',
  },
  // QuorumCnxManager.
  {
    pattern:
      /Connection broken for id|Exception when using channel|closing learner connection|Exception handling connection/,
    severity: 'warning',
    cause: 'a connection at the election port has ended. That is normal when another member restarts',
    advice:
      'if it repeats, read the log of the other member, and look for a proxy or firewall that closes connections',
    role: 'effect',
  },
  // Learner.
  {
    pattern: /Truncating log to get in sync/,
    severity: 'warning',
    cause: 'the member drops transactions that the leader lacks. Normally they were never committed',
    advice: 'if members were started empty or from old data, restart nothing, and check the data first',
    page: 'succession help something-is-broken',
  },
  // Follower.
  {
    pattern: /Got zxid 0x\w+ expected 0x1\b/,
    severity: 'harmless',
    cause: 'a follower has got its first proposal since it joined the leader',
    advice: noAction,
  },
  // Follower, FileTxnLog and FileTxnSnapLog.
  {
    pattern:
      /Got zxid 0x\w+ expected|Current zxid \w+ is <=|Zxid outstanding \w+ is less|but next proposal is|Committing zxid \w+ from \S+ not first|\(high?estZxid\) >|is not covering the snapshot digest/,
    severity: 'warning',
    cause: 'transactions did not come in an unbroken order. A new epoch can cause this',
    advice: 'check that the members have the same data',
  },
  // FileSnap and Util.
  {
    pattern: /Last transaction was partial|problem reading snap file|invalid snapshot|empty tail log file/,
    severity: 'warning',
    cause:
      'a snapshot or the end of a transaction log is incomplete, as after a crash or a full disk. The server tries to go on without it',
    advice: 'keep all files. Check the free space, and that the member serves the same data as the others',
    page: 'succession help recover-a-dead-member',
  },
  // FileTxnSnapLog.
  {
    pattern: /This should only be allowed during upgrading/,
    severity: 'warning',
    cause: 'the server has started without a snapshot, because snapshot.trust.empty is on',
    advice: 'turn that setting off when each member has written a snapshot',
    page: 'succession help upgrade',
  },
  // FileTxnSnapLog, as people quote it without its end.
  {
    pattern: /No snapshot found/,
    severity: 'error',
    cause: 'the server has transaction logs, but no snapshot',
    advice:
      'keep all files, and check dataDir and its mount. After an upgrade from 3.4 with all logs since the first transaction, start it once with snapshot.trust.empty=true',
    page: 'succession help recover-a-dead-member',
  },
  // QuorumPeer.
  {
    pattern: /Creating with a reasonable default/,
    severity: 'warning',
    cause: 'the server has no epoch files. That is normal at its first start',
    advice: 'if this member had data, check dataDir and its mount, and start no further member without data',
    page: 'succession help something-is-broken',
  },
  // QuorumPeerMain and QuorumPeerConfig.
  {
    pattern: /no quorum defined in config|only one server specified/,
    severity: 'warning',
    cause:
      'the server runs standalone, because its configuration names no other server. That is right for a single server',
    advice:
      'if it should be a member, keep clients away from it, and correct its server list: the ensemble does not get its writes',
    page: 'succession help grow-a-standalone-server',
  },
  // QuorumPeerConfig.
  {
    pattern: /No server failure will be tolerated|Non-optimi?al configuration/,
    severity: 'warning',
    cause: 'the ensemble has fewer than three voters, or an even number',
    advice: 'use three or five voters. Two tolerate no failure, and four tolerate only one',
    page: 'succession help change-members',
  },
  // DatadirCleanupManager.
  {
    pattern: /Purge task is not scheduled/,
    severity: 'warning',
    cause: 'the server keeps all old snapshots and logs, so its disk can fill up',
    advice: 'watch the free space, or turn autopurge on',
    page: 'succession help checks no-autopurge',
  },
  ...sessionNotices,
  // zkServer.sh.
  {
    pattern: /already running as process|no zookeeper to stop/,
    severity: 'warning',
    cause: 'zkServer.sh has done nothing, because of what its PID file says',
    advice: 'check with ps whether the server runs, and use the service manager that has started it',
  },
  // VerifyingFileFactory.
  {
    pattern: /is relative\. Prepend/,
    severity: 'warning',
    cause: 'a path in the configuration or the start command depends on the working folder',
    advice:
      'write it as the absolute path of the same place. From another working folder, a relative dataDir would have no data',
  },
  // ManagedUtil and QuorumPeer.
  {
    pattern:
      /Problems while registering log4j|Unable to register log4j JMX|Failed to (?:un)?register with JMX/,
    severity: 'harmless',
    cause: 'a part of the monitoring by JMX is missing. The server runs on',
    advice: noAction,
  },
  // log4j and SLF4J.
  {
    pattern:
      /No appenders could be found|initialize the log4j system properly|StaticLoggerBinder"|No SLF4J providers/,
    severity: 'warning',
    cause: 'logging is not set up, so messages are lost',
    advice: 'put the logging jars and the folder with log4j.properties or logback.xml on the class path',
  },
  // X509Util and X509AuthenticationProvider.
  {
    pattern: /store(?:\.location)? not specified/,
    severity: 'warning',
    cause: 'TLS has no key store or no trust store',
    advice:
      'if this side needs it, set the location and the password of that store. ssl.* is for clients, and ssl.quorum.* for members',
    page: 'succession help secured-ensembles',
  },
  // QuorumPeerMain, ZooKeeperCriticalThread, zkServer.sh and systemd.
  {
    pattern:
      /Severe unrecoverable error|exiting abnormally|Unable to run quorum server|Exiting JVM with code [1-9]|\.\.\. ?FAILED TO START|^FAILED TO START$|exits, error code|start request repeated too quickly|Failed to start [\w .-]{0,30}zookeeper|Job for \S+ failed because|entered failed state|Failed with result|CrashLoopBackOff|code=exited, status=(?!143)[1-9]/,
    severity: 'unclear',
    cause: 'the server has failed, and this message does not say why',
    advice: 'the cause is in the exception below it, or earlier in the log of the server',
    role: 'outage',
  },
  // zkServer.sh.
  {
    pattern: /Error contacting service|It is probably not running/,
    severity: 'unclear',
    cause:
      'zkServer.sh status has got no mode: the server is stopped, has no quorum, or does not answer at that port',
    advice: 'the cause is in the log of the server',
  },
  // NIOServerCnxn.
  {
    pattern: /Unable to read additional data from client|caught end of stream exception/,
    severity: 'harmless',
    cause:
      'a client has closed its connection without ending a session. With the session 0x0, that is mostly a port check',
    advice: 'if an application loses its connections, read the log of that application',
  },
  // NIOServerCnxn.
  {
    pattern:
      /CancelledKeyException|close of session 0x|Ignoring exception closing cnxn|trying to do i\/o on a null socket|Error sending data synchronously/,
    severity: 'warning',
    cause: 'the connection of a client has ended while the server was using it',
    advice:
      'single cases need no action. If there are many, read the log of the client, and look for slow disks and pauses on the server',
    role: 'effect',
  },
  // PrepRequestProcessor.
  {
    pattern: /Got user-level KeeperException/,
    severity: 'harmless',
    cause: 'a client has got an ordinary negative answer, such as NodeExists or NoNode',
    advice: noAction,
  },
  // QuorumCnxManager.
  {
    pattern: /Have smaller server identifier/,
    severity: 'harmless',
    cause:
      'of two members, the one with the larger id opens the election connection, so this one waits to be called back',
    advice:
      'if it repeats and this member does not join, check that the others resolve its name and reach its election port, and that no server line has 0.0.0.0 (ZOOKEEPER-2164)',
  },
  // QuorumCnxManager.
  {
    pattern:
      /Interrupted while waiting for message on queue|Send worker leaving thread|Interrupting SendWorker|(?:- |INFO )Leaving listener(?! thread)/,
    severity: 'harmless',
    cause: 'the threads of a closed election connection end',
    advice: noAction,
  },
  // ZooKeeperServer.
  {
    pattern: /Connection request from old client/,
    severity: 'harmless',
    cause: 'a client library does not know the read-only mode. It is served as usual',
    advice: noAction,
  },
  // DataTree and ZKDatabase.
  {
    pattern: /Got EOF ?exception while reading the|configuration znode missing/,
    severity: 'harmless',
    cause: 'the snapshot is from an earlier version of ZooKeeper',
    advice: noAction,
  },
  // DataTree.
  {
    pattern: /while removing ephemeral for dead session/,
    severity: 'harmless',
    cause: 'an ephemeral znode was gone already when its session ended',
    advice: noAction,
  },
  ...requestNotices,
  // ZooKeeperServer.
  {
    pattern: /ZKShutdownHandler is not registered/,
    severity: 'harmless',
    cause: 'the server is embedded in another program, which does not end when the server fails',
    advice: noAction,
  },
  // ZooKeeperSaslClient.
  {
    pattern: /Will not attempt to authenticate using SASL/,
    severity: 'harmless',
    cause: 'a client connects without SASL, because it has no JAAS login',
    advice: 'if the connection fails, the reason is in the next lines of its log',
  },
  // ServerCnxnFactory, QuorumPeerConfig, Jetty and zkServer.sh. An exception in the next line is a crash of the start.
  {
    pattern:
      /(?:maxCnxns is not configured|clientPort is not set|observerMasterPort is not set|contextPath ends with|Empty contextPath|has uncovered http methods|Using config: \S|Using DIGEST-MD5 for quorum|audit is disabled|JMX enabled by default|Invalid autopurge\.snapRetainCount)(?!.* \| [\w.$]{0,200}(?:Exception|Error))/,
    severity: 'harmless',
    cause: 'the server reports a default at its start',
    advice: noAction,
  },
  // Learner and LearnerHandler.
  {
    pattern:
      /Getting a (?:diff|snapshot) from|Cannot send TRUNC to peer|Unhandled scenario for peer|Unable to find proposals from txnlog|Sending snapshot last zxid/,
    severity: 'harmless',
    cause: 'a member catches up with the leader',
    advice: noAction,
  },
  // QuorumPeer and Leader. A follower before 3.6 logs nothing when it begins to serve.
  {
    pattern: /state changed: \w+ - broadcast|Have quorum of supporters/,
    severity: 'harmless',
    cause: 'the server serves',
    advice: noAction,
    role: 'return',
  },
  // FastLeaderElection and QuorumPeer.
  {
    pattern:
      /Notification: (?:my state|\d)|LEADER ELECTION TOOK|Received connection request|Restarting Leader Election/,
    severity: 'harmless',
    cause: 'the members exchange votes',
    advice: 'if this does not end, check that the ensemble has a leader',
  },
  // NIOServerCnxn and ZooKeeperServer.
  {
    pattern:
      /Accepted socket connection|Closed socket connection for client|no session established for client|Processing \w{4} command from|Established session 0x|Client attempting to (?:establish|renew)|Processed session termination/,
    severity: 'harmless',
    cause: 'clients and monitors connect and leave',
    advice: 'if these lines fill the log, set the level of their logger to WARN',
  },
  // Java.
  {
    pattern:
      /Connection refused|Connection reset|Broken pipe|Read timed out|No route to host|ClosedChannelException/,
    severity: 'unclear',
    cause: 'a connection has failed',
    advice: 'the lines around this message say which connection it was',
  },
  // NIOServerCnxnFactory, NettyServerCnxnFactory, ZooKeeperThread, QuorumPeer and the request processors.
  {
    pattern:
      /Thread \S.{0,200} died|Exception occurred from thread|QuorumPeer main thread exited|Ignoring unexpected (?:runtime )?exception|(?:- |WARN |ERROR )(?:Unexpected exception|Exception caught|Closing connection to \/)|Failed to process sessionid|Dumping request buffer/,
    severity: 'unclear',
    cause: 'a thread or a request has failed, and this message does not say why',
    advice:
      'the cause is in the exception below it. If Succession does not know that one, search for its text',
  },
];
