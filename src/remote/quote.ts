import { shellWord } from '../model/shell-word.js';

/**
 * Writes arguments for a POSIX shell, which reads each as exactly one word. Every value in a command must go through this
 * function.
 *
 * @throws RangeError when an argument holds a NUL: arguments of processes can't.
 * @example quote('rm', '-f', "it's") // "rm -f 'it'\\''s'"
 */
export function quote(...args: readonly string[]): string {
  return args.map(shellWord).join(' ');
}

/** Encodes a text so that it passes every shell unchanged. */
export function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}
