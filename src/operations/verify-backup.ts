// `verifyBackup`: reads an archive to its end, as a recovery would.

import * as z from 'zod';
import type { BackupVerification } from '../output/recovery/backup-verification.js';
import { type BroughtStream, broughtDisk } from '../servers/brought/brought-disk.js';
import { readDisk } from '../servers/disk/read-disk.js';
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

/** Checks the archive, its manifest, and the chain of its transactions. It reaches no server. */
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
  file: string | BroughtStream,
): Promise<Omit<BackupVerification, 'schema' | 'file'>> {
  const files = await broughtDisk(file, signal, say);
  refuseIfAborted(signal);
  if (files.kind === 'unknown') {
    const { reason, remedy, fault } = files;
    if (fault === 'not-judged') throw badInput(`${reason}.`, `  It was not verified: ${remedy}.`);
    return { verdict: 'unusable', fault: { reason, remedy }, last: null, manifest: null };
  }
  const content = await readDisk(files, { transfer: 'as-needed', say });
  refuseIfAborted(signal);
  if (content.kind === 'unknown') throw notAsExpected(`${files.name} can't be read: ${content.reason}.`);
  const [{ disk }, { manifest }] = [content, files];
  if (disk.kind === 'data') return { verdict: 'whole', fault: null, last: disk.last, manifest };
  const reason = content.damage?.reason ?? 'it has no snapshot with data, and no transaction';
  if (disk.kind !== 'damaged')
    return { verdict: 'unusable', fault: { reason, remedy: 'use another backup' }, last: null, manifest };
  const better =
    disk.damage.kind === 'no-logs'
      ? 'the snapshot is valid, but can have only parts of the writes during which it was made. Prefer a backup with logs'
      : 'use another backup';
  const remedy = `${better}. If you have none, \`succession recover\` takes this one with --allow-damaged-source`;
  return { verdict: 'damaged', fault: { reason, remedy }, last: disk.last, manifest };
}
