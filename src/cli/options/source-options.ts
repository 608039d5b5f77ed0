// The options with which `tree` and `history` name the files that they read.

import type { Command } from 'commander';
import { clusterOption } from './file-options.js';

export interface SourceOptions {
  readonly cluster?: string | undefined;
  readonly fromDisk?: string | undefined;
  readonly fromBackup?: string | undefined;
  readonly fromFolder?: string | undefined;
  readonly fromFile?: string | undefined;
}

export function withSourceOptions<C extends Command>(command: C): C {
  return command
    .addOption(clusterOption())
    .option('--from-disk <A>', 'read the files of this member; default: a follower')
    .option('--from-backup <run>', 'read this kept disk or backup; with --from-disk, that on this host')
    .option('--from-folder <path>', 'read the snapshots and logs in this folder; needs no cluster')
    .option('--from-file <file>', 'read this archive or snapshot; needs no cluster');
}

/** The fields for the library, without the other options of the command. */
export function chosenSource(options: SourceOptions): SourceOptions {
  const { cluster, fromDisk, fromBackup, fromFolder, fromFile } = options;
  return { cluster, fromDisk, fromBackup, fromFolder, fromFile };
}
