// The applications that Succession knows by their znodes, and what each needs around a restore or a recovery. Pure.
// docs/how-to/applications.md says which of this was seen with the real application.

import * as z from 'zod';

const names = ['kafka', 'clickhouse', 'bookkeeper', 'solr'] as const;
// The dashboard shows the advice. With this mark, its bundle leaves zod out.
export const applicationSchema = /* @__PURE__ */ z.enum(names);
export type Application = z.infer<typeof applicationSchema>;

/** Whole sentences that name the application. `before`: what to do or know first. `after`: what to do after the run. */
interface ApplicationAdvice {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

interface KnownApplication {
  /** Whole names in a path, at any depth, that other applications hardly use. `*` is one name. The rest is a regular expression. */
  readonly marks: readonly string[];
  readonly restore: ApplicationAdvice;
  readonly recover: ApplicationAdvice;
}

const known: Readonly<Record<Application, KnownApplication>> = {
  kafka: {
    marks: [
      'brokers/(?:topics|ids|seqid)',
      'config/(?:topics|brokers)/*',
      'admin/delete_topics',
      'controller_epoch|isr_change_notification|latest_producer_id_block|kafka-acl(?:-extended)?',
    ],
    restore: {
      before: [
        'Kafka: check older values below /config first. Kafka deletes messages by a former retention.ms.',
      ],
      after: [
        'Kafka: after the restore, delete the znode /controller in its chroot, so that the brokers elect a new controller. The present one does not serve restored topics.',
        'Kafka: if /brokers/ids was deleted too, restart each broker.',
      ],
    },
    recover: {
      before: [
        'Kafka: check the changes below /config first. Kafka deletes messages by a former retention.ms.',
      ],
      after: [
        'Kafka: after the recovery, stop all brokers, and only then start them. A rolling restart is not enough, because brokers ignore a controller whose epoch has gone back.',
        'Kafka: then restart its producers and consumers. They remember later leader epochs, and may not find the leader of a partition.',
        'Kafka: last, look for under-replicated partitions. If a follower keeps logging "out of range", stop its broker, move the folder of that partition out of log.dirs, and start it.',
      ],
    },
  },
  clickhouse: {
    marks: [
      'clickhouse/(?:tables|task_queue)',
      'replicas/*/(?:log_pointer|mutation_pointer|max_processed_insert_time|queue/queue-\\d{10})',
      'replicas/*/parts/[\\w-]+_\\d+_\\d+_\\d+',
      'nonincrement_block_numbers',
    ],
    restore: {
      before: [],
      after: [
        'ClickHouse: after the restore, run DETACH TABLE and ATTACH TABLE for each restored table, on each replica. Until then inserts work, but the other replicas do not get them.',
      ],
    },
    recover: {
      before: [
        'ClickHouse: stop all inserts first. ZooKeeper will not know the parts that were written later.',
      ],
      after: [
        'ClickHouse: after the recovery, run DETACH TABLE and ATTACH TABLE for each replicated table, on each replica. Then compare the row counts of the replicas: system.replicas may not show a difference.',
      ],
    },
  },
  bookkeeper: {
    marks: [
      // A ledger, in the hierarchical layouts and in the flat one.
      '\\d{2,4}/\\d{4}/L\\d{4}|L\\d{10}',
      'ledgers/(?:LAYOUT|INSTANCEID|cookies|idgen)',
      'available/readonly|underreplication/ledgers|idgen-long',
    ],
    restore: {
      before: [
        'BookKeeper: stop all bookies now. A running bookie deletes the entries of each ledger without a znode, and no restore brings them back.',
      ],
      after: ['BookKeeper: start the bookies only after the restore has finished.'],
    },
    recover: {
      before: [
        'BookKeeper: stop all bookies now. A bookie deletes the entries of each ledger without a znode. If you need the later ledgers, copy the folders of the bookies before they start again.',
      ],
      after: [
        'BookKeeper: ledger ids are given out again, and a bookie can refuse such a new ledger as fenced. Before its clients start, read `succession help applications bookkeeper`.',
      ],
    },
  },
  solr: {
    marks: [
      'collections/*/(?:state\\.json|leader_elect|terms/shard\\w+)',
      'configs/*/(?:solrconfig\\.xml|managed-schema(?:\\.xml)?)',
      'overseer_elect|overseer/collection-queue-work',
    ],
    restore: {
      before: [
        'Solr: if a collection was deleted, stop all nodes now, and copy the folders of their cores. Solr deletes the cores that ZooKeeper does not know, so start no node before the restore has finished.',
      ],
      after: [
        'Solr: znodes alone do not bring a deleted collection back. If the folders of its cores are gone, you need a backup of the index.',
      ],
    },
    recover: {
      before: [
        'Solr: stop all nodes now, and copy the folders of their cores. Solr deletes the cores that ZooKeeper does not know, such as those of a later collection.',
      ],
      after: [
        'Solr: znodes alone do not bring a deleted collection back. If the folders of its cores are gone, you need a backup of the index.',
      ],
    },
  },
};

const patterns = names.map((application) => ({
  application,
  pattern: new RegExp(`/(?:${known[application].marks.join('|').replaceAll('*', '[^/]+')})(?:/|$)`),
}));

/** The application that a znode's path shows, under any chroot. Many znodes of an application show none, so ask for all of a tree. */
export function applicationOf(path: string): Application | null {
  return patterns.find(({ pattern }) => pattern.test(path))?.application ?? null;
}

/** `recover`: only for a recovery that goes back in time. */
export function applicationAdvice(application: Application, job: 'restore' | 'recover'): ApplicationAdvice {
  return known[application][job];
}
