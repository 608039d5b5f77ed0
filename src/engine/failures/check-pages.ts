// What each check of the members looks at, and what to do. Text in simple Markdown.

import {
  backupsAdvice,
  keepFilesAdvice,
  podDeletionAdvice,
  purgeAdvice,
  setAsideAdvice,
} from '../../model/data-advice.js';
import { emptyQuorumWarning } from '../../model/empty-servers.js';
import { capital } from '../../model/wording.js';
import type { CheckCode } from '../contract/check-codes.js';
import type { FailureEntry } from '../contract/failure.js';

const rebuild = 'Run `succession apply --rebuild HOST`. The member gets the data of the others.';

const listEvidence = '`/zookeeper/config`, the dynamic file of each pod, and `replicas`.';
const listRemedy =
  'Run the commands that `succession status` prints, and repeat that until it is healthy. Their `reconfig` needs `skipACL=yes`.';

const pages: Readonly<Record<CheckCode, Omit<FailureEntry, 'responsible'>>> = {
  'newer-data': {
    meaning:
      'A member does not serve, and its disk has another history than the ensemble. It can have the only good data. No plan runs without `--give-up-disk HOST`.',
    cause:
      'Members with empty or reverted disks have elected a leader without it, or it has returned from another ensemble.',
    evidence:
      "Its `currentEpoch` or its last zxid is above the leader's. Or a serving member has another transaction under one of its zxids. Or the served history has skipped transactions for which clients got answers. The unanswered last transactions of a crashed leader do not count, and neither does a higher `acceptedEpoch`.",
    remedy: [
      'Do not restart any member: after some elections, this member would join and take the data of the others.',
      'Decide which data are right. `succession recover --from-disk HOST` gives the data of that host to all members, and keeps a copy of each disk.',
      'If the served data are right, `succession apply --rebuild HOST --give-up-disk HOST` needs no outage, and keeps the files of that host.',
      'On DC/OS, read `succession help lost-quorum-on-dcos`.',
    ],
  },
  'former-data': {
    meaning:
      'The ensemble has lost data that a backup, or an older log of a serving member, still has. No run deletes that backup. With such a log, no plan runs without `--give-up-disk HOST`.',
    cause:
      'Most disks were emptied or reverted. Or a single server became one of three, and the two empty ones elected each other.',
    evidence:
      'As for `newer-data`. Of a serving member, only `--deep` reads all logs. Backups from before a recovery do not count.',
    remedy: [
      'Decide soon which data are right: autopurge deletes old logs. `succession status` prints the `recover` command that brings the former data back.',
      'If the served data are right, move the backup one folder up, out of `succession-backup`. For a log, run `succession apply --rebuild HOST --give-up-disk HOST`, which keeps the files.',
    ],
  },
  'data-differ': {
    meaning: 'A member serves other data than the rest. If it becomes the leader, it can spread them.',
    cause: 'A restore on one member, a start of empty servers beside it, or a fault of ZooKeeper.',
    evidence:
      'From 3.6: the count of digest mismatches grows with each transaction. Digests cover paths, data and versions, but not ACLs. Without digests: the values and zxids of znodes, with an example. Plain `status` compares only their number, which misses most differences.',
    remedy: [
      `${capital(keepFilesAdvice('each member that differs'))}. A run that finds such a write does that, or says why it could not.`,
      'Run `succession status --deep`. It offers a rebuild only for a member that has shown no write of its own.',
      'Otherwise read the znodes that it names on each member, and decide which data are right. If two members have created a znode at different zxids, the later one was usually acknowledged.',
      'If the data of the others are right, run `succession apply --rebuild HOST`, which keeps the files of that host. If those of HOST are right, run `succession recover --from-disk HOST`, or on DC/OS read `succession help lost-quorum-on-dcos`.',
    ],
  },
  'data-unwritable': {
    meaning:
      "The account of the server can't use `version-2`. The server runs on, but can't store its epoch at the next election.",
    cause:
      'A playbook has changed the owner, somebody has started the server as root, or the disk is read-only.',
    evidence:
      'The first folder or file that a process with the account and the groups of the server may not use.',
    remedy: ['Run the printed `chown`. The server needs no restart.'],
  },
  'disk-full': {
    meaning: 'The disk has no room for the next snapshot and log, or no inodes.',
    cause: 'Old snapshots and logs that nothing deletes, backups in `succession-backup`, or another program.',
    evidence:
      'The free space beside the largest snapshot and one block of a log: `preAllocSize`, by default 64 MB.',
    remedy: [
      `Enlarge the disk, or free space. If it has backups, ${backupsAdvice}.`,
      `${purgeAdvice}.`,
      'On hosts, `succession apply --restart --set dataDir=FOLDER` moves the files to another disk, and `dataLogDir` only the logs.',
    ],
  },
  'peer-unreachable': {
    meaning:
      "One voter can't open a new connection to another. If both serve, they can stay without a leader after a failure, and a member that restarts may not join.",
    cause:
      'A firewall rule that spares old connections, a name that does not resolve, or an election port that listens at another address.',
    evidence:
      'A connection with curl from each voter to each other election port, and to the quorum port of each follower. It sends no byte, and the server logs one warning for it. Only a member that waits for the leader tries its quorum port, because the leader logs an error for that.',
    remedy: ['Open both ports between all members, in both directions, or correct the name.'],
  },
  'election-port-closed': {
    meaning:
      "A voter serves, but does not listen on its election port. The others can't ask for its vote: after a failure they can stay without a leader, and a member that restarts may not find the leader. A plan restarts this member first.",
    cause:
      'At its start, the port was in use or its own name did not resolve. ZooKeeper 3.4 gives up after three attempts, and runs on (ZOOKEEPER-3320).',
    evidence: 'The listening sockets of the server.',
    remedy: ['Run `succession apply --restart HOST`.'],
  },
  'no-rejoin': {
    meaning:
      'Several voters have `election-port-closed` or `no-handshake`, and the leader or too many are among them. One that restarts would not hear the leader and a quorum, so no run can restart them in turn.',
    cause: 'As for these two checks.',
    evidence: 'The listening sockets of the servers, or their TLS handshakes.',
    remedy: [
      'Run `succession apply --restart --allow-outage`. It stops all servers, and starts them again. Writes pause meanwhile.',
      `On Kubernetes, give all members new pods at once. ${podDeletionAdvice('run the printed command')}.`,
    ],
  },
  'no-handshake': {
    meaning:
      "A voter runs with a certificate or a trust store that does not fit the files of the other members. Its old connections last, but a member that restarts can't connect to it. A plan restarts this voter first.",
    cause: 'Its certificate has expired or the authority has changed, and it has not loaded its new stores.',
    evidence:
      "A TLS handshake from each member's host to each other election port, with the stores in that member's files. The server logs one warning for it.",
    remedy: ['Run `succession apply --restart HOST`. See `succession help renew-certificates`.'],
  },
  'old-address': {
    meaning:
      "A voter keeps the addresses that names had at its start, and another member has been set up since then. If that member has a new address and wins an election, this voter can't follow it. A plan restarts this voter first.",
    cause:
      'A name was moved to a new machine by hand, and the server has `names-cached` or is ZooKeeper 3.5.0 to 3.5.3, or older than 3.4.7.',
    evidence:
      "The other member's `myid` is younger than this server's process, and no run has written it. A server does not show the addresses that it has cached, so the address can also be the same.",
    remedy: ['Run `succession apply --restart HOST`.'],
  },
  'options-fail': {
    meaning: 'The next start gets a Java option with which the server would stay down.',
    cause:
      'An edit after the last start: a heap size or an option `-XX` that Java refuses, two garbage collectors, a word that is no option, or a lower `jute.maxbuffer` than the server and another member have. In an `EnvironmentFile=` of systemd, `$NAME` and a comment after the value become a part of the value.',
    evidence:
      'As for `options-changed`. The Java of the server is asked about options `-XX`, unless the files name another Java or have conditions. A lower `jute.maxbuffer` counts unless all data together are smaller than it.',
    remedy: ['Correct the named file. The server needs no restart.'],
  },
  'program-missing': {
    meaning:
      'The next start needs a program, a Java, a jar, an environment file of its unit or a file of a Java agent that no longer exists, or a unit that systemd does not load.',
    cause: 'An update has removed the folder of the former Java or release.',
    evidence:
      'A path of the running process that is gone, and the unit, script or command that still names it.',
    remedy: [
      'Correct the path in the named file, or install the files again, or link the old path to the new one.',
    ],
  },
  'files-differ': {
    meaning: "`zoo.cfg` or `myid` can't be read, or would not start the server that runs now.",
    cause: 'An edit after the last start.',
    evidence: 'The file, and what is wrong in it.',
    remedy: ['Correct the file. The server needs no restart.'],
  },
  'start-variables': {
    meaning: 'The next start of the container would give the server another server list or another id.',
    cause:
      "Confluent's image, and a container that a unit creates at each start, take both from variables. A variable or a file was changed after the last start.",
    evidence: 'The variables of the container and those that its unit passes, beside `zoo.cfg` and `myid`.',
    remedy: ['Set the printed values where the container is defined.'],
  },
  'key-store': {
    meaning:
      "The server's account can't load a key store, a trust store or the JAAS file. Or the certificate in its key store has expired, or its stores do not fit those of the other members.",
    cause: 'A renewal that changed the owner or the password, or no renewal.',
    evidence:
      "The answer of the server's own Java. Of a BCFKS store and a JAAS file, only the right to read is checked.",
    remedy: [
      'Correct the file. After a new certificate, `succession status` names the restart that loads it.',
    ],
  },
  'epoch-files': {
    meaning:
      '`currentEpoch` or `acceptedEpoch` has no number, or does not fit the data. ZooKeeper refuses to start then.',
    cause: 'A full disk, a restore beside old epoch files, or an edit.',
    evidence: 'Both numbers, and the epoch of the last transaction.',
    remedy: [rebuild],
  },
  'damaged-data': {
    meaning:
      'The newest snapshot or a log after it is damaged or deleted. The next start fails, or misses transactions.',
    cause:
      'A fault of the disk, a full disk, or a job that deletes logs by their age. From 3.6.0, a server also takes a copy such as `log.200000001.bak` for a log.',
    evidence:
      'The file and the place. Only `status --deep`, `plan` and `apply` read the files: they verify each checksum, and that no zxid is missing. Only `status --deep` also reads the files of a stopped member. It also compares the znodes before and after a change of the epoch, where the zxids show no gap.',
    remedy: [
      rebuild,
      'If the folder of the logs is missing, mount its disk instead. If a copy is the cause, only move it away.',
    ],
  },
  'large-transaction': {
    meaning:
      'A transaction in the logs is larger than the server loads. The data are sound, but the next start fails.',
    cause: 'A session with very many ephemeral znodes has ended, or `jute.maxbuffer` was lowered.',
    evidence:
      'The size of the transaction, and the limit that follows from the Java options of the running server.',
    remedy: [
      'Give all members the printed option `-Djute.maxbuffer`. Start a stopped member first, and only then restart the others, one at a time.',
    ],
  },
  'no-snapshot': {
    meaning: 'The member has logs but no snapshot. From 3.5.3, ZooKeeper refuses to start then.',
    cause: 'Deleted snapshots, or an unfinished upgrade from 3.4.',
    evidence: 'The files in `version-2`.',
    remedy: [
      rebuild,
      'Only if the logs are complete from the first transaction on: restart with `--set snapshot.trust.empty=true`.',
    ],
  },
  'own-address': {
    meaning:
      'The server would open its election port and its quorum port at an address that no other member reaches.',
    cause: 'Debian and Ubuntu write the name of the host as 127.0.1.1 into `/etc/hosts`.',
    evidence: 'The IPv4 address that the host, or the container, finds for the name in its own server line.',
    remedy: ['Correct `/etc/hosts` or DNS, or set `quorumListenOnAllIPs=true`.'],
  },
  'no-right': {
    meaning: 'The account that Succession logs in with may not stop and start the server.',
    cause: 'It may use `sudo` only for some commands, or not at all.',
    evidence: 'The answer of `sudo -l`, of polkit, or of `kill -0`. Nothing is tried.',
    remedy: ['Set `ssh.sudo` in the cluster file, or write the printed `commands` into it.'],
  },
  'no-answer': {
    meaning:
      "The client port accepts connections, but gives no usable answer. A run can't observe this member. On Kubernetes also: no pod has answered `kubectl exec`.",
    cause: 'Too many connections (`maxClientCnxns`, `maxCnxns`), or a TLS setting that refuses this machine.',
    evidence: 'What the port has answered, twice.',
    remedy: [
      'Close connections or raise the limit, or correct `security` in the cluster file.',
      'If `kubectl` is slow, raise `commandTimeout` in the cluster file.',
    ],
  },
  'unsupported-setting': {
    meaning: "A setting with which a run can't work.",
    cause:
      '`leaderServes=no`, `oraclePath`, or `localSessionsEnabled` without `localSessionsUpgradingEnabled`. On Kubernetes also groups and weights, or a server that keeps the address of a former pod too long.',
    evidence: '`zoo.cfg`, the Java options of the server, and `--set`.',
    remedy: [
      'Change the setting or the image, and restart the members by hand, one at a time and the leader last.',
      'Weights on Kubernetes need another order: see `succession help statefulsets remove-weights`.',
    ],
  },
  'not-serving': {
    meaning: 'A member does not serve, and its log, its sockets or its disk say why.',
    cause: 'The finding names it.',
    evidence:
      "A full disk, or a line in its log, its journal or its standard output that `succession explain` knows as an error. A line from an earlier start is marked, and does not count once the server takes part in elections. Errors that a stranger's connection causes never count.",
    remedy: [
      'Follow the printed remedy. If the server is stopped then, run `succession apply --restart HOST`.',
      'If a stopped run holds the lock, `apply` is refused. `succession status` prints the commands that continue or end that run.',
    ],
  },
  'no-data': {
    meaning: 'A member is stopped, and its data folders have no snapshot and no transaction log.',
    cause: 'Its disk is not mounted, or it was replaced or erased.',
    evidence: 'The files in `version-2` of `dataDir` and `dataLogDir`.',
    remedy: [
      'If the disk is only not mounted, mount it, and start the server.',
      emptyQuorumWarning,
      'While a quorum serves, run `succession apply --rebuild HOST`. The member gets the data of the others.',
      'If too few members have data for a quorum, `succession recover --dry-run` shows what a recovery would keep.',
    ],
  },
  'waits-for-others': {
    meaning: "A member runs without a leader, and can't connect to the election port of others.",
    cause:
      '"Connection refused": no server listens there. "Timed out" or "no route": the host is off, the address is old, or a firewall is in between.',
    evidence: 'The last attempt for each peer in its log.',
    remedy: ['Repair the named members first, or the network to them.'],
  },
  'cause-unknown': {
    meaning: 'A member does not serve, and its log has no message that Succession knows.',
    cause: 'Not known. Somebody can have stopped it.',
    evidence: 'The last errors in its log, if there are any. They can be unrelated.',
    remedy: [
      'Read the whole log of the server. `succession status --deep` verifies its snapshot and its transaction logs.',
      'If the server is stopped, and nobody wants that, start it: `succession apply --restart HOST`.',
    ],
  },
  'bad-release': {
    meaning: 'The member runs a release with a serious fault that only this release has.',
    cause:
      '3.4.7 (ZOOKEEPER-2347), 3.4.11 (ZOOKEEPER-2960), 3.6.0 (ZOOKEEPER-3758) or 3.9.3 (ZOOKEEPER-4925).',
    evidence: 'The version that the server reports.',
    remedy: [
      'Run `succession backup FILE` before any change: the proof of a plan does not cover this fault.',
      'Upgrade with `succession apply --upgrade-to VERSION --while-stopped COMMAND`. On Kubernetes, see `succession help kubernetes change-a-setting-or-upgrade-zookeeper`.',
    ],
  },
  'certificate-ends': {
    meaning: 'A certificate that a server presents, or has in a key store, ends within 30 days.',
    cause: 'It has not been renewed, or the server has not restarted since.',
    evidence:
      'The earliest end in the chain, by the clock of the host. A TLS handshake on that host reads what the election port and the secure client port present.',
    remedy: ['Renew it, then run `succession apply --restart`. See `succession help renew-certificates`.'],
  },
  'disk-low': {
    meaning:
      'Less than a tenth of the disk is free. This is not reported while at least 5 GB are free and 20 more snapshots fit.',
    cause: 'Old snapshots and logs, or another program.',
    evidence: 'The free and the total space.',
    remedy: ['Enlarge the disk, or free space as for `disk-full`.'],
  },
  'large-backups': {
    meaning: 'Backups and kept disks take more than a quarter of the disk, or more than is still free.',
    cause: 'Each recovery keeps the disks of all members, and no run deletes a kept disk.',
    evidence: 'The space that their deletion would free.',
    remedy: [
      '`succession backups` lists them. `succession backups delete NAME` compares one with the ensemble, and asks before it deletes.',
    ],
  },
  'no-autopurge': {
    meaning: 'Snapshots and logs pile up until the disk is full.',
    cause: 'ZooKeeper deletes none by default.',
    evidence: 'No `autopurge.purgeInterval`, and 20 snapshots or more.',
    remedy: [
      'The old files are the history that `succession recover --before` needs. `succession backup FILE` saves them.',
      'Run `succession apply --restart --set autopurge.purgeInterval=1`.',
    ],
  },
  'data-in-tmp': {
    meaning:
      'The data are in `/tmp`, in `/var/tmp` or on a tmpfs. A reboot or a cleaning job can delete them.',
    cause: 'The sample settings of ZooKeeper and Kafka have such a `dataDir`.',
    evidence: 'The real path of `version-2`, and its file system.',
    remedy: [
      'On hosts, `succession apply --restart --set dataDir=FOLDER` moves the files: see `succession help rolling-restart move-the-data-to-another-disk`.',
      'For a container or a pod, mount a permanent volume at that path.',
    ],
  },
  'unnamed-volume': {
    meaning:
      'Snapshots or transaction logs are in a volume without a name. After `docker compose down` or `docker rm`, the next container gets an empty one.',
    cause:
      'The image declares a volume, such as `/datalog`, and the container has no mount at exactly this path.',
    evidence: 'The mounts of the container.',
    remedy: [
      'On one member at a time: stop the container, copy the folder to the host with `docker cp`, and mount the copy at the same path. It must belong to the user of the container.',
    ],
  },
  'container-variables': {
    meaning:
      'A new container would get another server list or another id than the member has. Without a server list, it would serve alone.',
    cause: 'The members have changed since the container was created.',
    evidence:
      'The variables of the present container, beside `zoo.cfg` and `myid`. Succession reads neither your Compose file nor a `zoo.cfg` that is built into your image.',
    remedy: [
      'Set the printed values, and create the containers again: see `succession help use-docker-compose`.',
    ],
  },
  'large-session': {
    meaning:
      'The end of one session would write a transaction that is near or above the limit of the servers. Above it, all servers can stop and fail to start again.',
    cause: 'From ZooKeeper 3.6, that transaction lists all ephemeral znodes of the session.',
    evidence:
      '`status --deep` adds up the paths of each session, and reports the largest one from half of the limit on.',
    remedy: [
      'Keep that client running. Give all members the printed option `-Djute.maxbuffer`, and restart them one at a time.',
      'Or let the application delete these znodes, or spread them over several sessions.',
    ],
  },
  'small-heap': {
    meaning: 'The data take more than a third of the heap.',
    cause: 'The data have grown, or an edit lowers the heap.',
    evidence:
      '`-Xmx`, also that of the next start, beside the size of the data and 400 bytes for each node. This is an estimate.',
    remedy: [
      'See what fills the heap with `succession tree`.',
      'Raise `-Xmx`, then run `succession apply --restart`.',
    ],
  },
  'program-changed': {
    meaning:
      'The server runs from a Java or from jars that have been deleted. Its next start will probably use their successors, but no start has shown that they work.',
    cause: 'An update without a restart.',
    evidence: 'The path that is gone.',
    remedy: ['Restart one member while all others are healthy, to see that the new files work.'],
  },
  'options-changed': {
    meaning:
      'The running server does not have the heap, a Java option, a setting, the version or a certificate that its files ask for.',
    cause: 'A file of its start has changed since, or the definition of its container or pod.',
    evidence:
      'The process beside the text of these files: `succession help hosts what-waits-for-a-restart`. In JSON, `changes` has each value. Nothing starts Java with the new options, so they can still fail.',
    remedy: ['If the change is intended, restart the members: `succession apply --restart`.'],
  },
  'ignored-setting': {
    meaning: 'A line of `zoo.cfg` or a Java option has no effect, also after a restart.',
    cause:
      '`jute.maxbuffer` works only as a Java option, and a key of `zoo.cfg` is no Java option under the same name. In a unit, `EnvironmentFile=` overrides `Environment=`.',
    evidence: '`zoo.cfg`, beside the Java options of the next start.',
    remedy: ['Move the setting to its place: `succession help rolling-restart`.'],
  },
  'other-owner': {
    meaning:
      'Another program manages the server, and can undo a change. Read `succession help other-managers`.',
    cause: 'Exhibitor, Cloudera Manager, Ambari, Puppet, Chef, Salt, Ansible or Kubernetes.',
    evidence: 'A comment in `zoo.cfg`, the path of that file, or a running agent.',
    remedy: ['Pause that program for the run, and make the same change in it before it runs again.'],
  },
  'names-cached': {
    meaning:
      'The server keeps the address of a name for more than two minutes. It would not find a member that moves to a new machine.',
    cause: '`networkaddress.cache.ttl` in `java.security`, `-Dsun.net.inetaddr.ttl`, or a security manager.',
    evidence: 'The Java options of the server, and the `java.security` of its Java.',
    remedy: ['Remove that setting: by default, Java keeps an address for 30 s.'],
  },
  'members-differ': {
    meaning:
      'The members differ in their account, in what starts them, in their release, or in a setting that all should share.',
    cause: 'A repair by hand, or a change that was not finished.',
    evidence: 'The difference from most members.',
    remedy: [
      'Make the members alike. A server that was started by hand as root needs `chown` before its unit can start it.',
    ],
  },
  'operator-owned': {
    meaning:
      'On Kubernetes: an operator owns the StatefulSet. It can replace pods at any time, so a restart, a rebuild and a recovery need it paused. They stop if it acts. `backup` and `restore` need no pause.',
    cause: 'The ensemble was created from a custom resource.',
    evidence:
      'The `ownerReferences` of the StatefulSet, and that resource or the Deployment of the operator.',
    remedy: [
      'Pause the operator as `succession status` says. The report of the run says how to start it again.',
      'If Succession can’t see the pause, add `--ignore operator`, also to `resume` and `rollback`.',
      'Change the size in that resource: `--replicas` is refused.',
    ],
  },
  'deleted-claim': {
    meaning:
      'On Kubernetes: a claim with the data of this pod was deleted. It goes when the pod ends, and the next pod starts empty. No run ends or releases this pod.',
    cause: '`kubectl delete pvc`, or a tool that prunes objects. The claim shows as Terminating.',
    evidence: 'The claims of the namespace, and the volumes of the pod.',
    remedy: [
      'Do not delete the pod, upgrade the chart or drain its node.',
      'Run the command that `succession status` prints. It gives the volume to a new claim, and stops no pod. Then resume a run that has stopped.',
      'Without the right to patch volumes, copy the data as `succession help kubernetes if-a-claim-was-deleted` describes.',
    ],
  },
  'no-claim': {
    meaning:
      'On Kubernetes: a data folder is on no claim of its pod, so the next pod would start empty. No run begins.',
    cause:
      'The chart has persistence turned off, or `dataDir` or `dataLogDir` is outside the mounted volume.',
    evidence: 'The folders in `zoo.cfg`, and the volumes of the running pod.',
    remedy: [
      'Turn persistence on in the chart. That usually needs a new StatefulSet, and a copy of the data.',
    ],
  },
  'no-shell': {
    meaning:
      'On Kubernetes: Succession has read the files of no server. `status` shows only what the ports and the API tell, and no run begins.',
    cause:
      'The image has no `/bin/sh`, your account may not use `pods/exec`, or the server runs in another container.',
    evidence: 'The answer of `kubectl exec`.',
    remedy: ['Use an image with a shell, get the right, or name the container in `kubernetes.container`.'],
  },
  'other-list': {
    meaning:
      'On Kubernetes: the voters are not exactly the pods of the StatefulSet, or a new pod would get other ones. No run begins, because a restart would change the members.',
    cause: 'A change of the size is half done, or the ensemble has observers or members elsewhere.',
    evidence: 'The server list of each running pod, `replicas`, and the names of pods in the template.',
    remedy: [
      'If a run of `--replicas` is open, resume it or roll it back.',
      'If no pod has restarted since the size was changed by hand, undo that change in the chart, and use `--replicas`.',
      'Otherwise read `succession help kubernetes without-the-run` before you delete a pod.',
    ],
  },
  'not-in-list': {
    meaning:
      'On Kubernetes: the dynamic server list lacks this pod, or has it in a wrong domain. Without a line it has no vote, and each start ends with "My id … not in the peer list".',
    cause:
      "A probe has removed it, and was cut off before it added it again, as Pravega's can be. Or the pod has returned with its claim from a smaller ensemble.",
    evidence: listEvidence,
    remedy: [
      listRemedy,
      'They add the pod, and give it the list and the data of the leader. It keeps its files as `version-2.TIME`.',
    ],
  },
  'stays-observer': {
    meaning: 'On Kubernetes: the dynamic server list has this pod as an observer, so it has no vote.',
    cause: 'Its start script has added it as an observer, and nothing has promoted it yet.',
    evidence: listEvidence,
    remedy: [listRemedy],
  },
  'entry-without-pod': {
    meaning:
      'On Kubernetes: the dynamic server list has a pod that has gone. It still counts for the quorum.',
    cause: '`replicas` was lowered, and the pod has not removed itself.',
    evidence: listEvidence,
    remedy: [
      listRemedy,
      'Without a quorum, they bring the pod back, because its claim can have the newest writes. If that is gone, run `succession recover`.',
    ],
  },
  'stale-list': {
    meaning:
      'On Kubernetes: the dynamic file of this pod differs from the committed server list. Each start reads that file.',
    cause: 'The list has changed while the pod was down, or the file was overwritten.',
    evidence: listEvidence,
    remedy: [listRemedy],
  },
  'empty-pod': {
    meaning:
      'On Kubernetes: this pod has come back empty, and can’t get the dynamic server list without a quorum.',
    cause: 'Too many pods have lost their volumes at once.',
    evidence: 'Its container runs without a server, without data and without `zoo.cfg`.',
    remedy: ['Run `succession recover`. All pods get the newest data and one list.'],
  },
  'own-ensemble': {
    meaning:
      'On Kubernetes: this pod lists only itself, and leads alone. Its clients see other data than those of the others.',
    cause:
      'It has come back empty while no other pod was Ready, and its start script has begun a new ensemble.',
    evidence: listEvidence,
    remedy: [
      listRemedy,
      'Writes that only this pod has accepted remain only in its folder `version-2.TIME`.',
    ],
  },
  rollout: {
    meaning:
      'On Kubernetes: the StatefulSet replaces pods by itself. No run begins, because two members could be down at once.',
    cause: 'The template has changed under the strategy `RollingUpdate`.',
    evidence: 'The label `controller-revision-hash` of a pod differs from `status.updateRevision`.',
    remedy: ['Wait for the end of the rollout, or set the strategy `OnDelete` in the chart.'],
  },
  'pod-down': {
    meaning:
      'On Kubernetes: the pod of a member does not exist, or its container ends for a reason that Succession does not know.',
    cause: 'Under `OrderedReady`, a lower pod is not Ready. Or the start script of the image fails.',
    evidence: 'The status of the pod, and the log of its last container.',
    remedy: ['Read `kubectl describe pod` and `kubectl logs --previous`.'],
  },
  'pod-held': {
    meaning:
      'On Kubernetes: a run keeps this pod stopped with a finalizer. `kubectl get pods` shows it as Error or Terminating.',
    cause: 'A rebuild, a recovery or the stop of a leader is under way, or its process has ended.',
    evidence: 'The finalizer `succession.local/hold`, and an annotation with the name of the run.',
    remedy: [
      'Resume that run. If a rebuild has ended, repeat it. If a recovery has ended, begin another one.',
      'Unless a rebuild or a recovery has changed its disk, `succession rollback` releases the pod with its data.',
    ],
  },
  'client-port-closed': {
    meaning:
      'A member serves, but a machine that reaches the client port of the other members does not reach this one. Succession reaches it through SSH.',
    cause: 'A firewall, often that of a new host.',
    evidence:
      'Three connections from this machine. If it reaches no member directly, and clients use no TLS, from the other members.',
    remedy: ['Open the client ports of this member as on the others.'],
  },
  'no-access': {
    meaning:
      'The ACLs seem to forbid the znodes in which a run keeps its lock. Such a run ends before its first change.',
    cause: 'The cluster file has no login, or one without these rights.',
    evidence:
      'The ACL of `/succession` or of its parent, and the superusers of a member. Nothing is written.',
    remedy: ['Add the printed key to the cluster file: see `succession help secured-ensembles`.'],
  },
  'ready-not-serving': {
    meaning:
      'On Kubernetes: the pod is Ready, but its server does not serve. Rollouts and disruption budgets count it as healthy, and can stop another member.',
    cause: 'The readiness probe sends `ruok`, which a server also answers without a quorum.',
    evidence: 'The condition `Ready`, and the answer to `srvr`.',
    remedy: ['Do not upgrade the chart or drain a node until this member serves.'],
  },
  'new-template': {
    meaning:
      'On Kubernetes: under `OnDelete`, a pod still has an earlier template. Any eviction gives it the new one.',
    cause: 'The chart was upgraded.',
    evidence: 'The label `controller-revision-hash` of the pod differs from `status.updateRevision`.',
    remedy: ['Roll it out: `succession apply --restart`.'],
  },
  'leftover-claim': {
    meaning:
      'On Kubernetes: a claim of the StatefulSet belongs to no present pod. If the ensemble grows, a new member starts with those old data.',
    cause: 'The ensemble was larger once.',
    evidence: 'The names of the claims in the namespace.',
    remedy: [
      `Before the ensemble grows, ${setAsideAdvice('claims', 'such claims')}. Succession deletes no claim.`,
    ],
  },
  'not-read': {
    meaning:
      'An answer that the checks need is missing, so the member can have any defect. `status` does not call the ensemble healthy, no stage begins that relies on it, and no step restarts the member or needs its vote in an election.',
    cause: 'The login fails, the host or the API server is slow, or a disk hangs.',
    evidence: 'The error of the command that got no answer.',
    remedy: [
      'Check the login, and that `df` and `ls` work on the data folders. For a slow host, write `commandTimeout: 60s` at the top level of the cluster file. Then repeat the command, or resume the run.',
      'If only its checks hang, replace it with `--replace`. If it does not serve either, that needs `--give-up-disk HOST`, because nobody knows what its disk has.',
      'If the host will never answer, switch it off, and replace it with `--gone`.',
    ],
  },
  'even-voters': {
    meaning: 'Four voters tolerate one failure, as three do. Two tolerate none.',
    cause: 'An unfinished change of the size.',
    evidence: 'The server list.',
    remedy: ['Add or remove one member.'],
  },
};

export function checkPage(code: CheckCode): FailureEntry {
  return { ...pages[code], responsible: 'cluster' };
}
