// Options and arguments that name files.

import { buffer } from 'node:stream/consumers';
import { Option } from 'commander';
import { usualClusterFile } from '../../operations/cluster/cluster-file.js';
import type { Input } from '../../operations/planning/plan-file.js';
import { badInput } from '../../operations/problem.js';
import { decodedText } from '../../cluster-file/decoded-text.js';

export function clusterOption(): Option {
  return new Option('--cluster <file>', `cluster file (default ${usualClusterFile} in the current folder)`);
}

/** The file for an operation; for `-`, the text of standard input. */
export async function inputOf(file: string): Promise<Input> {
  if (file !== '-') return file;
  try {
    return { name: file, text: decodedText(await buffer(process.stdin)) };
  } catch (error) {
    throw badInput(
      `${file}: ${error instanceof Error ? error.message : String(error)}`,
      '  Name a file instead.',
    );
  }
}
