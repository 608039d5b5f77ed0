// Access lists and extended attributes of files, by the programs of the Debian packages acl and attr.

import { execFileSync, spawnSync } from 'node:child_process';

/** Whether this machine has these programs. */
export const hasAttributeTools: boolean = ['setfacl', 'setfattr'].every(
  (program) => spawnSync(program, ['--version']).status === 0,
);

/** The owner, the access list and all extended attributes of a file. */
export function attributesOf(file: string): string {
  const read = (program: string, ...options: string[]): string =>
    execFileSync(program, [...options, '--absolute-names', file], { encoding: 'utf8' });
  return read('getfacl') + read('getfattr', '--dump', '--match=-');
}

/** Lets the account `daemon` read the file, and gives it an extended attribute. Returns {@link attributesOf}. */
export function addAttributes(file: string): string {
  execFileSync('setfacl', ['-m', 'u:daemon:r', file]);
  execFileSync('setfattr', ['-n', 'user.managed-by', '-v', 'puppet', file]);
  return attributesOf(file);
}
