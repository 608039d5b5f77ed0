import { resolve } from 'node:path';
import { badInput } from '../../operations/problem.js';
import type { HostAccess } from '../../cluster-file/cluster-keys.js';

/** The keys of `ssh` in the cluster file that are about `sudo`. */
export type SudoAccess = Pick<NonNullable<HostAccess['ssh']>, 'sudo' | 'sudoPasswordFile'>;

export interface AccessOptions {
  readonly sshConfig?: string;
  readonly sshUser?: string | undefined;
  readonly sudo?: SudoAccess['sudo'];
  readonly sudoPasswordFile?: string;
}

/** Null: no option names it. Throws bad input if only one of `--sudo password` and the file is given. */
export function givenSudo({ sudo, sudoPasswordFile: file }: AccessOptions): SudoAccess | null {
  if ((sudo === 'password') !== (file !== undefined))
    throw badInput(
      '--sudo password needs a file with the password, and no other value of --sudo does.',
      '  Write the password into a file that only you can read. Give --sudo password --sudo-password-file FILE.',
    );
  if (sudo === undefined) return null;
  return file === undefined ? { sudo } : { sudo, sudoPasswordFile: resolve(file) };
}
