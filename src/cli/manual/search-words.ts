// The words with which people ask, where they differ from those of the manual.

/** They say nothing about the subject of a question. Each page is about a ZooKeeper cluster. */
const fillers = new Set(
  `a about after all an and any apache are as at be been before best but by can cluster could do doc does doing done during each ensemble for from
  get getting has have how i if in into is issue it its me my need of on one or our problem question should so some support than that the their them
  then there they this to use using via way we what when which while why will with would you your zk zookeeper`.split(
    /\s+/,
  ),
);

/** Each line has the word of the manual, and then other words for the same thing. */
const synonyms = `
  member node server peer instance
  kubernetes k8s helm statefulset openshift
  two 2
  tls ssl mtls
  certificate cert
  directory folder dir
  damage corrupt corruption
  setting config configuration configure property
  reconfiguration reconfig
  delete deletion rmr deleteall
  lost loss lose losing
  recover recovery
  replace replacement swap
  migrate migration relocate
  expand expansion extend scaleup
  sasl authentication auth
  heap memory oom oomkilled outofmemoryerror xmx
  leader lead
  monitor metric
  fail failure`;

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

/** The form in which a word is indexed and looked up. Null for a filler. */
export function searchTerm(word: string): string | null {
  const lower = word.toLowerCase();
  return fillers.has(lower) ? null : (manualWords.get(stem(lower)) ?? stem(lower));
}

/** Any question can have these, whatever its subject is. */
const vagueTerms = new Set(
  'add change down enable error fail fix member more new no not old out run start time up update'
    .split(' ')
    .map(searchTerm),
);

export function termWeight(term: string): number {
  return vagueTerms.has(term) ? 0.3 : 1;
}

/** A version such as `3.5` is one word, so that `3 to 5` does not find it. */
export function searchTokens(text: string): string[] {
  return text.replaceAll(/dc\/os/gi, 'dcos').match(/\d+(?:\.\d+)+|[\p{L}\d]+/gu) ?? [];
}

/** Further words for the subject of a page, or of `page section`. They count like those of its heading. */
export const askedAs: Readonly<Record<string, string>> = {
  'something-is-broken':
    'troubleshooting debug unavailable stuck hangs not serving requests cannot elect election never finishes inconsistent out of sync data loss missing',
  'recover-a-dead-member':
    'failed crashed damaged disk snapshot cannot start unable to load database join rejoin resync wipe epoch CRC checksum',
  'recover-a-lost-quorum': 'majority two of three members force',
  'look-into-the-data': 'audit history inspect browse view list find offline',
  'look-into-the-data what-fills-the-tree-the-largest-znodes':
    'big large huge many children size count growth',
  'undo-a-deletion': 'accidentally mistake undelete restore recover deleted znode path',
  'back-up-and-restore': 'backup restore snapshot export import dump copy archive S3 cron scheduled',
  'resume-and-rollback': 'interrupted aborted cancel revert continue',
  'check-an-ensemble':
    'healthy healthcheck alert exporter ruok mntr srvr stat four letter latency which leader',
  'change-members':
    'replace migrate new hosts hardware datacenter decommission expand grow shrink scale increase reduce number size existing without downtime',
  'move-a-member': 'move same hostname DNS name IP address',
  'rolling-restart': 'graceful safely order maintenance patch without downtime',
  'rolling-restart change-a-setting': 'zoo.cfg tickTime syncLimit initLimit maxClientCnxns',
  'rolling-restart move-the-data-to-another-disk': 'change directory dataDir dataLogDir location separate',
  'rolling-restart raise-the-heap-or-change-a-java-option': 'increase JVM size killed jute.maxbuffer',
  upgrade: 'update bump version release rolling downgrade 3.4 3.5 3.6 3.7 3.8 3.9',
  'grow-a-standalone-server': '1 single convert replicated mode',
  'keep-clients-connected': 'session expired timeout disconnected reconnect connection loss',
  applications: 'broker replicated table readonly SolrCloud bookie Pulsar',
  kubernetes: 'pod replicas chart Bitnami operator PVC volume CrashLoopBackOff',
  'use-docker-compose': 'container image',
  'secured-ensembles': 'enable secure security encryption password digest JAAS keytab',
  'renew-certificates': 'rotate rotation roll reload renewal expiry keystore truststore CA TLS',
  reconfigure: 'dynamically reconfigEnabled zoo.cfg.dynamic',
  'other-managers': 'Chef Salt playbook',
  'replace-a-dcos-master add-or-remove-masters': 'expand 3 5',
  'recover-a-dcos-master': 'catastrophic failure',
  'checks disk-full': 'no space left fill storage usage',
  'checks no-autopurge':
    'purge clean cleanup old transaction logs snapshots fill grow disk storage space retention',
};
