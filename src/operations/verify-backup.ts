// `verifyBackup`: reads an archive to its end, as a recovery would.

import * as z from 'zod';
import { shellWord } from '../model/shell-word.js';
import type { BackupVerification } from '../output/recovery/backup-verification.js';
import { isUsable } from '../planner/recovery/choose-disk.js';
import { type LocalBackup, type BackupStream, openLocalBackup } from '../servers/backup/open/local-backup.js';
import { findZnodeCountDrop } from '../servers/backup/open/find-znode-count-drop.js';
import { type DiskContent, partBytes } from '../servers/storage/disk/disk-content.js';
import {
  countingOpen,
  readDisk,
  readingProgress,
  unknownBecause,
} from '../servers/storage/disk/read-disk.js';
import { compareSnapshotDigest, withSnapshotDigest } from '../servers/storage/tree/snapshot-digest.js';
import { readTree } from '../servers/storage/tree/read-tree.js';
import { fallWarning, uncountedWarning, wayBackFrom } from './backup/backup-warnings.js';
import { type OperationContext, lineSchema, commonFields, operate } from './operate.js';
import type { Operator } from './operator.js';
import { type Failed, refuseIfAborted, badInput, notAsExpected } from './problem.js';

const requestSchema = z.strictObject({
  ...commonFields,
  /** The path of an archive or of a snapshot, or its bytes with a name for messages. */
  file: z.union([
    lineSchema.min(1),
    z.strictObject({
      name: lineSchema,
      chunks: z.custom<AsyncIterable<Uint8Array>>((value) => Symbol.asyncIterator in Object(value)),
    }),
  ]),
});

export type VerifyBackupOptions = z.input<typeof requestSchema>;

/** `Failed`: the file was not read, so it can be good. */
export type VerifyBackupOutcome =
  { readonly kind: BackupVerification['verdict']; readonly verification: BackupVerification } | Failed;

/** Checks the archive, its manifest, the chain of its transactions and their digests, and counts its znodes. It reaches no server. */
export function verifyBackup(
  options: VerifyBackupOptions,
  operator: Operator = {},
): Promise<VerifyBackupOutcome> {
  return operate(requestSchema, options, operator, async (context, { file }) => {
    const name = typeof file === 'string' ? file : file.name;
    const verification = {
      schema: 'succession.backup-verification/1',
      file: name,
      ...(await judge(context, file)),
    } as const;
    return { kind: verification.verdict, verification };
  });
}

async function judge(
  { signal, say }: OperationContext,
  file: string | BackupStream,
): Promise<Omit<BackupVerification, 'schema' | 'file'>> {
  const files = await openLocalBackup(file, signal, say);
  refuseIfAborted(signal);
  if (files.kind === 'unknown') {
    const { reason, remedy, fault } = files;
    if (fault === 'not-judged') throw badInput(`${reason}.`, `  It was not verified: ${remedy}.`);
    return { verdict: 'unusable', fault: { reason, remedy }, last: null, manifest: null };
  }
  const unread = (reason: string) => notAsExpected(`${files.name} can't be read: ${reason}.`);
  const reading = await readDisk(files, { transfer: 'as-needed', say });
  refuseIfAborted(signal);
  if (reading.kind === 'unknown') throw unread(reading.reason);
  const digests = await compareSnapshotDigest(files, reading).catch(unknownBecause);
  refuseIfAborted(signal);
  if (digests.kind === 'unknown') throw unread(digests.reason);
  const content = withSnapshotDigest(reading, digests);
  const [{ disk }, { manifest }] = [content, files];
  const found = isUsable(disk) && {
    digests: digests.kind,
    ...(await znodeFacts(files, content, typeof file === 'string' ? file : null, say)),
  };
  refuseIfAborted(signal);
  if (disk.kind === 'data') return { verdict: 'whole', fault: null, last: disk.last, manifest, ...found };
  const reason = content.damage?.reason ?? 'it has no snapshot with data, and no transaction';
  if (disk.kind !== 'damaged')
    return { verdict: 'unusable', fault: { reason, remedy: 'use another backup' }, last: null, manifest };
  const better =
    disk.damage.kind === 'no-logs'
      ? 'the snapshot is valid, but can have only parts of the writes during which it was made. Prefer a backup with logs'
      : 'use another backup';
  const remedy = `${better}. If you have none, \`succession recover\` takes this one with --allow-damaged-source`;
  return { verdict: 'damaged', fault: { reason, remedy }, last: disk.last, manifest, ...found };
}

/** `path`: null for a stream. */
async function znodeFacts(
  files: LocalBackup,
  content: DiskContent,
  path: string | null,
  say: OperationContext['say'],
): Promise<Pick<BackupVerification, 'znodes' | 'fall' | 'wayBack' | 'warnings'>> {
  const onBytes = readingProgress(`${files.name}: counted the znodes in`, partBytes(content.needed), say);
  const tree = await readTree(countingOpen(files, onBytes), content.needed);
  if (tree.kind === 'unknown') return { warnings: [uncountedWarning(tree.reason)] };
  const { znodes } = tree;
  const history = await findZnodeCountDrop(files, content, say);
  if ('reason' in history)
    return {
      znodes,
      warnings: [`Its logs were not searched for a fall of the number of znodes: ${history.reason}.`],
    };
  const fall = history.fallTo(znodes);
  if (fall === null) return { znodes, fall, warnings: [] };
  const source = `--from-${files.form} ${path === null ? 'FILE' : shellWord(path)}`;
  return { znodes, fall, wayBack: wayBackFrom(fall, source), warnings: [fallWarning(fall, source)] };
}
