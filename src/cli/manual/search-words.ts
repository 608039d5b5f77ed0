// The words with which people ask, where they differ from those of the manual.

/** They say nothing about the subject of a question. Each page is about a ZooKeeper cluster. */
const fillers = new Set(
  `a able about after again all also always an and another any apache are as at be because been before being best between but by can cause
  cluster correct correctly could did do doc does doing done due during each ensemble every for from get getting give go going got had has
  have help how i if in into is issue it its just keep let like make may me must my need of on or other our please possible problem proper
  properly put question s should so some something still such support take than that the their them then there these they this to use used using very
  via want was way we were what when where whether why will with would you your zk zookeeper`.split(/\s+/),
);

/** Each line has the word of the manual, and then other words for the same thing. */
const synonyms = `
  member node server peer instance follower participant voter membership
  host machine vm hardware
  agent slave
  kubernetes k8s kubectl helm statefulset sts openshift eks gke aks
  pvc pv
  one 1 single
  two 2
  three 3
  four 4
  five 5
  tls ssl mtls
  certificate cert
  sasl authentication authenticate auth
  directory folder dir
  transaction txn
  address ip
  damage corrupt corruption
  dead die died dying crash
  setting config configuration configure property parameter
  reconfiguration reconfig reconfigure
  delete deletion rmr deleteall
  remove removal
  lost loss lose losing
  recover recovery
  replace replacement swap
  migrate migration relocate
  expand expansion extend scale resize
  increase raise
  large big huge larger bigger largest biggest
  grow growth
  connect connection
  elect election
  expire expiry expiration
  heap memory ram oom oomkilled outofmemoryerror xmx
  leader lead leadership
  monitor metric
  fail failure`;

/** Several words, or several spellings, that are one word. */
const spellings: readonly (readonly [RegExp, string])[] = [
  [/\b3\.\d[\d.x]* ?(?:to|->) ?v?3\.\d[\d.x]*/g, 'upgrade'],
  [/dc\/os/g, 'dcos'],
  [/zoo\.cfg/g, 'zoocfg'],
  [/version-2/g, 'version2'],
  [/\bback(?:s|ed|ing)?[ -]up\b/g, 'backup'],
  [/\broll(?:s|ed|ing)?[ -]back\b/g, 'rollback'],
  [/\bscal(?:e|ed|ing)[ -]?(?:up|down|out)\b/g, 'scale'],
  [/\b(?:com(?:e|es|ing)|start(?:s|ing)?) ?up\b/g, 'start'],
  [/\bre-(?=\w)/g, 're'],
  [/\b(?:\w+n['’]t|cannot|cant|wont|doesnt|never|no longer|(?:unable|fail\w*|refuses?) to)\b/g, 'not'],
  // A tracker's label, which does not ask how to report a bug.
  [/\bbug[:\]]/g, ''],
];

/** Cuts the common endings of English, so that `replace`, `replaced` and `replacing` are one word. */
function stem(word: string): string {
  if (word.length < 4 || /\d/.test(word)) return word;
  return word
    .replace(/ies$/, 'y')
    .replace(/(?<![su])s$/, '')
    .replace(/(?<=...)(?:ing|ed)$|(?<=.....)(?:al)?ly$|(?<=...)e$/, '')
    .replace(/(?<=..)([gnpt])\1$/, '$1');
}

const manualWords = new Map(
  synonyms
    .trim()
    .split('\n')
    .map((line) => line.trim().split(' ').map(stem))
    .flatMap(([first = '', ...others]) => others.map((other) => [other, first] as const)),
);

const knownTerms = new Map<string, string>();

/** The words of a text that can be its subject, each in one form. A version such as `3.5` is one word, so that `3 to 5` does not find it. */
export function searchTerms(text: string): string[] {
  const plain = spellings.reduce((sofar, [from, to]) => sofar.replaceAll(from, to), text.toLowerCase());
  return (plain.match(/\d+\.\d+|(?<!\d\.)\d+|\p{L}[\p{L}\d]*/gu) ?? [])
    .filter((word) => !fillers.has(word))
    .map((word) => knownTerms.getOrInsertComputed(word, () => manualWords.get(stem(word)) ?? stem(word)));
}

/** Any question can have these, whatever its subject is. */
const vagueTerms = new Set(
  searchTerms(
    'add back change data different down enable error fail find fix host many member more much new no not old one only out run set start stop time too up which work wrong',
  ),
);

export function termWeight(term: string): number {
  return vagueTerms.has(term) ? 0.35 : 1;
}

const joined = (terms: readonly string[]): string => terms.toSorted().join('+');

/** The terms of a question, and each pair of them that stand near each other. */
export function withPairs(terms: readonly string[]): ReadonlySet<string> {
  return new Set(
    terms.flatMap((term, at) => [term, ...terms.slice(at + 1, at + 5).map((next) => joined([term, next]))]),
  );
}

export function askedTerms(place: string): readonly string[] {
  return askedAs[place]?.split(/\s+/).map((words) => joined(searchTerms(words))) ?? [];
}

/** Further words for the subject of a page, or of `page section`. Two words with a `+` count only together, in any order. */
export const askedAs: Readonly<Record<string, string>> = {
  'something-is-broken': `troubleshooting debug diagnose unavailable unresponsive unstable flapping stuck hangs looking inconsistent
    missing connection+refused not+serving not+responding stopped+responding not+working not+elect not+quorum no+quorum no+leader two+leaders leader+election
    reelection not+sync out+sync different+data data+loss`,
  'recover-a-dead-member': `damaged damaged+disk rejoin resync wipe rebuild epoch CRC checksum EOFException not+start not+join not+sync not+load
    failed+member member+down disk+failure replace+failed`,
  'recover-a-lost-quorum': 'majority force survivor survived two+dead two+down two+failed two+lost',
  'look-into-the-data': 'audit history inspect browse view contents offline read+log read+snapshot',
  'look-into-the-data who-deleted-this-znode': 'who+removed who+changed which+client',
  'look-into-the-data what-fills-the-tree-the-largest-znodes':
    'leak children count many+znodes znode+size znode+growth snapshot+size large+snapshot',
  'undo-a-deletion':
    'accidentally mistake undelete disappeared vanished NoNode restore+znode recover+znode deleted+znode removed+znode',
  'back-up-and-restore':
    'backup restore snapshot export import dump clone archive S3 cron scheduled nightly copy+data',
  'resume-and-rollback': 'interrupted aborted cancel revert continue Ctrl',
  'check-an-ensemble': `healthy healthcheck alert exporter Grafana Datadog Zabbix JMX ruok mntr srvr latency slow outstanding
    which+leader who+leader`,
  'change-members': `replace migrate expand shrink decommission datacenter region add+member remove+member change+member
    new+host move+new increase+member reduce+member number+member five+member`,
  'move-a-member': 'hostname DNS same+name same+address change+address',
  'rolling-restart': 'graceful order host+maintenance maintenance+window patch kernel simultaneously',
  'rolling-restart change-a-setting':
    'zoo.cfg tickTime syncLimit initLimit maxClientCnxns maxSessionTimeout snapCount many+connections log+level change+setting',
  'rolling-restart move-the-data-to-another-disk':
    'directory dataDir dataLogDir location separate dedicated SSD',
  'rolling-restart raise-the-heap-or-change-a-java-option':
    'Java JVM JDK JVMFLAGS GC jute maxbuffer more+heap',
  upgrade: 'upgrade update bump version release downgrade older+version newer+version',
  'grow-a-standalone-server': 'convert one+three replicated+mode high+availability highly+available',
  'keep-clients-connected':
    'disconnected reconnect resolve session+expired session+timeout connection+loss client+address',
  applications: 'broker replicated+table readonly SolrCloud collection bookie Pulsar',
  kubernetes:
    'pod replicas chart Bitnami Strimzi Pravega operator PVC CrashLoopBackOff readiness liveness probe drain evict pod+start pod+not',
  'kubernetes change-the-size': 'scale replicaCount',
  'use-docker-compose': 'container image Swarm',
  'secured-ensembles': 'secure security encrypt encryption password digest JAAS keytab NoAuth',
  'secured-ensembles four-letter-commands-are-not-allowed': 'whitelist allowlist 4lw',
  'renew-certificates': `rotate rotation reload renewal keystore truststore CA TLS certificate+expired certificate+rolled replace+certificate
 replace+keystore`,
  reconfigure: 'dynamically reconfigEnabled',
  'other-managers': 'Exhibitor Chef Salt playbook Ambari Cloudera overwrites',
  'give-access': 'firewall publickey bastion jump permission+denied',
  'install remove': 'uninstall',
  'rehearse-a-change': 'dry+run staging',
  'use-from-ci': 'Jenkins GitLab pipeline automate unattended',
  'replace-a-dcos-master add-or-remove-masters': 'expand three+five add+master number+master',
  'recover-a-dcos-master': 'catastrophic master+failure master+down master+offline',
  'commands exit-status': 'exit+code',
  'checks data-differ': 'inconsistent diverged mismatch stale ephemeral',
  'checks large-transaction': 'unreasonable+length len+error',
  'checks disk-full': 'no+space out+space disk+space',
  'checks no-autopurge': `purge purgeInterval snapRetainCount clean cleanup retention version-2 storage disk+usage disk+space much+disk
    log+maintenance old+logs old+snapshots delete+logs delete+snapshots logs+fill logs+grow`,
  'checks even-voters': 'odd even four+member',
};
