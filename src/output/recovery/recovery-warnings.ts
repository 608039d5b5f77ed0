// What a recovery means for damaged disks, clients and lost hosts. The operator reads it before the run and in its report.

import { missingFrom } from '../../model/change.js';
import type { Ensemble } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { applicationAdvice } from '../../planner/recovery/applications.js';
import { isLaterZxid, newestZxidOf } from '../../planner/recovery/choose-disk.js';
import type { Disk, Recovery } from '../../planner/recovery/recovery.js';
import { recoverySourceWords } from '../../planner/recovery/recovery-wording.js';
import { givesUpWrites } from '../../planner/recovery/sessions.js';
import { clientWords } from '../plan/wording.js';

/** The members before and after a recovery. */
interface Members {
  readonly from: Ensemble;
  readonly to: Ensemble;
}

/** Whether the data come from the present disk of this host, and not from a backup or a folder. */
export function isSourceDisk(source: Recovery['source'], host: string): boolean {
  return (source.kind === 'disk' || source.kind === 'best-disk') && source.host === host;
}

/** What is wrong with the source and with the other disks, and which transactions are given up. */
export function damageSentences({ source, disks }: Pick<Recovery, 'source' | 'disks'>): readonly string[] {
  const { integrity, last } = source;
  const ofSource =
    integrity?.kind === 'damaged'
      ? [
          `The source, ${recoverySourceWords(source)}, is not intact: ${integrity.damage.reason}.${givenUpWords(last.zxid, integrity.damage.newest)}`,
        ]
      : [];
  const alone =
    last.foundIn === 'snapshot'
      ? [
          'No log has the last transaction. If later logs existed, the snapshot can have parts of their writes.',
        ]
      : [];
  const ofOthers = disks
    .filter(({ host }) => !isSourceDisk(source, host))
    .flatMap((disk) => otherDiskWords(disk, last.zxid));
  return [...ofSource, ...alone, ...ofOthers];
}

function otherDiskWords(disk: Disk, kept: string): readonly string[] {
  if (disk.kind === 'data' || disk.kind === 'empty') return [];
  const { host } = disk;
  const what =
    disk.kind === 'damaged' ? `is damaged: ${disk.damage.reason}` : `can't be used: ${disk.reason}`;
  const better =
    disk.kind === 'damaged' && isLaterZxid(disk.last.zxid, kept)
      ? ` With --from-disk ${host}, you can keep those up to ${disk.last.zxid}.`
      : '';
  return [`The disk of ${host} ${what}.${givenUpWords(kept, newestZxidOf(disk))}${better}`];
}

function givenUpWords(kept: string, newest: string | null): string {
  return newest !== null && isLaterZxid(newest, kept)
    ? ` Its transactions after ${kept}, up to ${newest}, are given up.`
    : '';
}

const olderValues =
  'A znode can have an older value than a client has read, and sequence numbers can be given out again.';

const oldValuesAct = 'Applications act on the old values, and undoing this recovery does not undo that.';

/** What clients will see, one or two sentences each. */
export function clientSentences(members: Members, recovery: Recovery): readonly string[] {
  return [
    sessionWords(recovery),
    `${olderValues} Restart clients that cache data, hold locks or elect leaders.`,
    ...(goesBack(recovery)
      ? [`${oldValuesAct} If you can, stop them first, and check their settings before they start.`]
      : []),
    ...particularSentences(members, recovery),
  ];
}

/** What the clients need after the run, when it is too late to stop them first or to end their sessions. */
export function clientDutySentences(members: Members, recovery: Recovery): readonly string[] {
  return [
    ...(recovery.sessions?.kind === 'end'
      ? []
      : ['Until the clients have restarted, two of them can hold one lock.']),
    ...particularSentences(members, recovery),
  ];
}

/** Why the clients need a restart. */
export function clientReasonSentences(recovery: Recovery): readonly string[] {
  return [
    recovery.sessions?.kind === 'end'
      ? 'A client learns only when it connects again that its session has ended.'
      : keptSessions,
    olderValues,
    ...(goesBack(recovery) ? [`${oldValuesAct} Check their settings before they start.`] : []),
  ];
}

/** What follows from the applications and the members of this recovery. */
function particularSentences({ from, to }: Members, recovery: Recovery): readonly string[] {
  const addresses = clientWords(missingFrom(from, to), missingFrom(to, from));
  return [
    ...(goesBack(recovery) ? applicationSentences(recovery) : []),
    ...(to.length === 1 && recovery.sessions?.kind !== 'end'
      ? [
          'A single server can run standalone, and then has no new epoch: it refuses a client that has seen a later transaction, until that client restarts.',
        ]
      : []),
    ...(addresses === null ? [] : [addresses]),
  ];
}

function goesBack(recovery: Recovery): boolean {
  return recovery.sessions?.because === 'goes-back' || givesUpWrites(recovery);
}

/** What to do before a recovery that goes back in time. Empty for another one. */
export function stopFirstSentences(recovery: Recovery): readonly string[] {
  if (!goesBack(recovery)) return [];
  return [
    'Stop each application that erases its own data when its znodes are gone. Undoing this recovery does not bring such data back.',
    ...(recovery.applications ?? []).flatMap((one) => applicationAdvice(one, 'recover').before),
  ];
}

function applicationSentences({ applications }: Recovery): readonly string[] {
  return (
    applications?.flatMap((one) => applicationAdvice(one, 'recover').after) ?? [
      'Also read `succession help applications`.',
    ]
  );
}

const keptSessions =
  'The sessions in the data live on, with their ephemeral znodes. Later ones have expired.';

function sessionWords(recovery: Recovery): string {
  if (recovery.sessions?.kind === 'end')
    return 'All sessions end before any server starts, and their ephemeral znodes and locks are deleted. A client learns of that only when it connects again.';
  return givesUpWrites(recovery)
    ? `${keptSessions} Nothing tells a running client that the tree has gone back, so two can hold one lock. Stop all clients before the recovery.`
    : `${keptSessions} If writes are lost, two clients can hold one lock: --sessions end prevents that, and costs each client its session.`;
}

/** The servers that must never start again. Empty if there are none. */
export function neverStartSentences({
  gone,
  leftOut,
}: Pick<Recovery, 'gone' | 'leftOut'>): readonly string[] {
  const danger =
    gone.length > 1
      ? 'If they return with their disks, they can elect a leader of their own and serve other data. No tool can prevent that.'
      : 'It has the former server list, and can have the id of another server.';
  return [
    ...(gone.length === 0
      ? []
      : [
          `Never start ZooKeeper on ${formatList(gone)} again. ${danger} Before a lost host returns to the network, disable its service. Keep its disk, which can have writes that the recovery lacks.`,
        ]),
    ...(leftOut.length === 0
      ? []
      : [
          `${formatList(leftOut)} ${leftOut.length === 1 ? 'is' : 'are'} not on the new server list. The recovery disables ZooKeeper there: leave it off.`,
        ]),
  ];
}
