// Comes before each action that empties a disk or starts a stopped server: asks what becomes of its files, keeps them if
// need be, and journals where they are.

import type { Action } from '../../../engine/contract/action.js';
import {
  type DiskUse,
  giveUpOption,
  type KeptAfterLoss,
  type RunDisks,
} from '../../../engine/contract/kept-disk.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { shellFile } from '../../../remote/shell-file.js';
import type { DiskAccess } from '../disk-access.js';
import { runHostScript } from '../../host/run-script.js';
import {
  type RetentionDecision,
  decideRetention,
  type DiskInStep,
  decideWithoutProof,
} from './decide-retention.js';
import { backupsLibrary } from '../copies/backup-folder.js';

const keepFilesFile = shellFile(new URL('./shell/keep-files.sh', import.meta.url), [
  'disk',
  'how',
  'given_up',
]);

/** Null: the action leaves the snapshots and logs of a member alone. `discard-seed` asks by itself, after the seed's stop. */
function diskUseOf(action: Action): DiskUse | null {
  switch (action.kind) {
    case 'seed':
    case 'install':
    case 'install-moved':
    case 'join':
      return ({ wipe: 'empty', keep: 'start', refuse: null } as const)[action.leftovers];
    case 'start':
    case 'switch-list':
    case 'restart':
    case 'upgrade':
    case 'reboot':
      return 'start';
    case 'stop':
    case 'retire':
    case 'fence':
    case 'seed-beside':
    case 'seed-moving':
    case 'discard-seed':
    case 'move':
    case 'write-list':
    case 'add-voter':
    case 'remove-voter':
    case 'change-observers':
      return null;
  }
}

/**
 * Calls `act` unless the disk forbids the action. `freed` is for `empty_disk` of keep-or-delete.sh. Without `disks` it is empty,
 * so the files are kept.
 */
export async function keepDiskIfNeeded(
  access: DiskAccess,
  action: Action,
  disks: RunDisks | undefined,
  act: (freed: string) => Promise<Outcome>,
): Promise<Outcome> {
  const step = disks && (await diskInDanger(access, action, disks));
  if (!step) return act('');
  const decided = await decideRetention(access, step, disks);
  const idle = decided.kind === 'keep' ? await access.awaitIdle?.(action.address) : undefined;
  if (idle !== undefined && idle.kind !== 'done') return idle;
  const decision = decided.kind === 'keep' ? await keepFiles(access, step, decided) : decided;
  const actAfter = async (freed: string, evidence: string): Promise<Outcome> => {
    const outcome = await act(freed);
    return { ...outcome, evidence: [evidence, ...outcome.evidence] };
  };
  switch (decision.kind) {
    case 'nothing-to-keep':
      return act('');
    case 'contained':
      return actAfter(decision.name, 'its disk has no write that the ensemble lacks');
    case 'given-up':
      return actAfter(decision.name, `--give-up-disk: ${decision.reason}`);
    case 'keep':
      await disks.record(decision.kept);
      return act('');
    case 'needs-consent':
      return { ...failed(decision.reason, decision.remedy), option: giveUpOption(step.owner.address) };
    case 'refused':
      return failed(decision.reason, decision.remedy);
    case 'unread':
      return { ...decision, kind: 'unknown', evidence: [] };
  }
}

/**
 * Null: the action needs no look at the disk. A member that serves needs one before its restart only if the operator has
 * given it up: its old logs have another history, and autopurge runs at each start.
 */
export async function diskInDanger(
  access: DiskAccess,
  action: Action,
  { served, givenUp }: RunDisks,
): Promise<DiskInStep | null> {
  const { address } = action;
  const [use, owner] = [diskUseOf(action), access.ownerOf(address)];
  if (use === null || owner === undefined) return null;
  const isUsualStart = use === 'start' && !givenUp.includes(address);
  if (isUsualStart && served.includes(address)) return null;
  const serves = (await access.observeService(address)).mode !== null;
  if (isUsualStart && serves) return null;
  return { owner, use, serves, stamp: use === 'empty' && 'stamp' in action ? action.stamp : undefined };
}

/** `Platform.keepFiles`. It compares the disk with no other one, because its server can join a leader at any moment. */
export async function keepAfterLoss(access: DiskAccess, address: Address): Promise<KeptAfterLoss> {
  const owner = access.ownerOf(address);
  if (owner === undefined) return { kind: 'not-kept', reason: 'no command can reach its disk' };
  const step = { owner, use: 'start', serves: true } as const;
  const decided = await decideRetention(access, step, { members: [], givenUp: [], differing: [address] });
  const decision = decided.kind === 'keep' ? await keepFiles(access, step, decided) : decided;
  if (decision.kind === 'nothing-to-keep' || decision.kind === 'contained') return { kind: 'no-data' };
  if (decision.kind !== 'keep') return { kind: 'not-kept', reason: decision.reason };
  return {
    kind: 'kept',
    kept: { ...decision.kept, reason: 'the run has found a write missing on a member' },
  };
}

/** Returns `decision` if the files are kept now. */
async function keepFiles(
  access: DiskAccess,
  { owner, use }: DiskInStep,
  decision: Extract<RetentionDecision, { readonly kind: 'keep' }>,
): Promise<RetentionDecision> {
  const { kept, givenUp } = decision;
  const inputs = { disk: kept.name, how: use === 'empty' ? 'link' : 'copy', given_up: givenUp };
  // Two minutes, and 10 MB/s.
  const timeoutMs = 120_000 + kept.bytes / 10_000;
  const answer = await runHostScript(
    access,
    owner.dial,
    owner.script(backupsLibrary, keepFilesFile(inputs)),
    {
      timeoutMs,
    },
  );
  if (answer.kind === 'answered') return decision;
  const { address } = owner;
  if (!answer.ran) return { kind: 'unread', reason: answer.reason, remedy: `let commands reach ${address}` };
  // A quota or a lack of inodes does not show in the free space.
  if (/No space left|quota exceeded/i.test(answer.reason))
    return decideWithoutProof(kept, givenUp, answer.reason);
  return {
    kind: 'refused',
    reason: `its disk can have the only copy of a write, and its files can't be kept: ${answer.reason}`,
    remedy: `let Succession's account read and write the data folders of ${address}`,
  };
}
