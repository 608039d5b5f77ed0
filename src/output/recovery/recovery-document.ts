// What `succession recover` shows before it asks: the disks, what is kept and what is lost, and the new servers.

import type { OfferedCommand } from '../../engine/contract/next-command.js';
import { idOf, quorumOf } from '../../model/ensemble.js';
import { countWords, formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { isUsable, rankedDisks } from '../../planner/recovery/choose-disk.js';
import type { Disk, Recovery } from '../../planner/recovery/recovery.js';
import {
  dataSizeWords,
  recoverySourceWords,
  transactionWords,
} from '../../planner/recovery/recovery-wording.js';
import { serverRows } from '../plan/wording.js';
import {
  type Block,
  type Document,
  type Inline,
  list,
  paragraph,
  section,
  span,
  table,
  verbatim,
} from '../text/document.js';
import {
  clientSentences,
  damageSentences,
  isSourceDisk,
  neverStartSentences,
  stopFirstSentences,
} from './recovery-warnings.js';
import { originBlocks, cutSections } from './source-details.js';
import { changesSection } from './changes-section.js';
import { recoveredMastersSection } from './masters-section.js';
import { typedCommand } from '../../model/shell-word.js';

/** `notes`: facts about the hosts. `next`: the command that starts the recovery. `now`: in ms since 1970. */
export function recoveryDocument(
  plan: Plan,
  recovery: Recovery,
  {
    notes,
    next,
    now,
  }: { readonly notes: readonly string[]; readonly next: OfferedCommand | null; readonly now?: number },
): Document {
  const { source, takesOver } = recovery;
  const replaced =
    takesOver.length === 0 ? [] : [`This replaces the unfinished recovery ${formatList(takesOver)}.`];
  return {
    title: `Recover ${plan.cluster ?? 'the ensemble'} from ${recoverySourceWords(source)}`,
    blocks: [
      ...originBlocks(plan, recovery),
      paragraph([
        span('strong', 'The last transaction that is kept'),
        ` is ${transactionWords(source.last)}.`,
        source.integrity?.kind === 'whole'
          ? ' All checksums are right, and no zxid up to it is missing.'
          : '',
        recovery.znodes === undefined ? '' : ` The tree has ${countWords(recovery.znodes, 'znode')} then.`,
      ]),
      paragraph(lossWords(plan, recovery)),
      list([
        ...restoreHint(recovery),
        ...aheadWarnings(recovery),
        ...damageSentences(recovery),
        ...replaced,
        ...notes,
      ]),
    ],
    sections: [
      ...section('What to do first', list(stopFirstSentences(recovery))),
      ...changesSection(recovery.changes),
      ...cutSections(recovery, now),
      ...section('Surviving disks', diskTable(recovery.disks, recovery.source)),
      ...section(
        'Servers',
        table(
          ['id', 'now', 'after'],
          serverRows(plan).map(({ id, before, after }) => [
            id,
            before ?? '-',
            after === before ? span('dim', 'stays') : span('strong', after ?? 'removed'),
          ]),
        ),
        paragraph(
          `All servers stop, and each keeps its present files as a backup. Then each gets the data, a much higher epoch and this server list. The data have ${dataSizeWords(source.bytes)}. Unfinished runs on this cluster end.`,
        ),
      ),
      ...recoveredMastersSection(recovery),
      ...section('What clients will see', list(clientSentences(plan, recovery))),
      ...section('What must never start again', list(neverStartSentences(recovery))),
      ...(next === null ? [] : section(next.purpose, verbatim([next.command]))),
    ],
  };
}

/** The disks, with a mark on the one that is the source. */
export function diskTable(disks: readonly Disk[], source: Recovery['source']): Block {
  return table(
    ['host', 'epoch', 'size', 'usable up to'],
    disks.map((disk) => [
      isSourceDisk(source, disk.host) ? span('strong', `${disk.host} (source)`) : disk.host,
      ...cellsOf(disk),
    ]),
  );
}

function cellsOf(disk: Disk): readonly Inline[] {
  if (!isUsable(disk)) return ['-', '-', disk.kind === 'empty' ? 'no data' : span('warn', 'unusable')];
  const last = transactionWords(disk.last);
  return [
    disk.epoch,
    dataSizeWords(disk.bytes),
    disk.kind === 'data' ? last : span('warn', `${last}, damaged`),
  ];
}

function restoreHint({ source, leaders }: Recovery): readonly Inline[] {
  const moment = source.cut?.moment;
  if (moment?.kind !== 'deletion' || leaders.length === 0 || source.kind !== 'disk') return [];
  const command = typedCommand(['succession', 'restore', moment.path, '--dry-run']);
  return [
    ['To put only this subtree back, with no stop and no loss of other writes: ', span('code', command)],
  ];
}

/** Members that have elected each other with empty disks have the latest times, so their disks look like the best source. */
function aheadWarnings({ source, disks, leaders }: Recovery): readonly Inline[] {
  const withData = rankedDisks(disks);
  const leading = withData.find(({ host }) => leaders.some((leader) => leader.host === host));
  const ahead = withData.filter(({ epoch }) => leading !== undefined && epoch > leading.epoch);
  if (ahead.some(({ host }) => isSourceDisk(source, host))) return [];
  return ahead.map(({ host }) =>
    span(
      'bad',
      `${host} has a higher epoch than the leader, and is not the source. If the serving members began with empty disks, your earlier data are on ${host}.`,
    ),
  );
}

function lossWords(plan: Plan, recovery: Recovery): Inline {
  const { source, disks } = recovery;
  const voters = rankedDisks(disks).filter(
    ({ host, kind }) => kind === 'data' && idOf(plan.from, host) !== undefined,
  ).length;
  if (source.kind !== 'best-disk' || source.cut !== undefined || voters < quorumOf(plan.from.length))
    return [span('bad', 'Writes can be lost'), `: ${lossSentences(recovery).join(' ')}`];
  return [
    span('warn', 'No loss of writes is expected'),
    `: ${voters} of ${countWords(plan.from.length, 'member')} have intact disks, so the newest of them has every acknowledged write. Writes are lost only if disks have dropped their last transactions without a trace.`,
  ];
}

/** Which writes are lost, as far as the hosts show it. */
function lossSentences({ source, disks, leaders, gone }: Recovery): readonly string[] {
  const withData = rankedDisks(disks);
  const others = withData.filter(
    ({ host, last }) => !isSourceDisk(source, host) && last.zxid !== source.last.zxid,
  );
  const ofLeaders = leaders.map(({ host, zxid, nodeCount }) => {
    const present = [
      ...(zxid === null ? [] : [`zxid ${zxid}`]),
      ...(nodeCount === null ? [] : [countWords(nodeCount, 'znode')]),
    ];
    return `A quorum serves now, and ${host} leads${present.length === 0 ? '' : ` with ${formatList(present)}`}.`;
  });
  if (source.cut !== undefined)
    return [`Every write from ${source.before} on will be lost, in the whole tree.`, ...ofLeaders];
  if (source.kind !== 'best-disk') {
    const replaced =
      others.length === 0
        ? ''
        : ` That includes what only ${formatList(others.map(({ host }) => host))} ${others.length === 1 ? 'has' : 'have'} now.`;
    return [`Every write that ${recoverySourceWords(source)} lacks will be lost.${replaced}`, ...ofLeaders];
  }
  const lost = gone.length > 0 ? formatList(gone) : 'The members without an intact disk';
  return [
    `${lost} may have acknowledged later writes. Those are lost, and nobody can tell how many there were.`,
  ];
}
