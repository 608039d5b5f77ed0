// Shows what a command inherits from the programs that have started it.

/** Shell that prints it. It has no braces, so it can be a part of a template. */
export const loginProbe: string = [
  'env',
  'set | sed "s/^/shell /"',
  'echo "options $- arguments $#"',
  'command -v say fail',
  'umask',
  'pwd',
  'nice',
  'ls /proc/self/fd',
  'grep -E "^Sig(Blk|Ign)" /proc/self/status',
].join('; ');

/** The lines of that output, without those that differ between any two logins, commands or shells. */
export function comparable(output: string): readonly string[] {
  const differs =
    /^(?:shell )?(?:SUDO_COMMAND|SSH_CLIENT|SSH_CONNECTION|XDG_SESSION_ID|PPID|SHLVL|BASH_EXECUTION_STRING|_)=/;
  return output
    .split('\n')
    .filter((line) => !differs.test(line))
    .toSorted();
}
