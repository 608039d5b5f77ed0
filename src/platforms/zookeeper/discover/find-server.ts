/** A Java option of the server that copies data beside a member. Its value is the folder of that server. */
export const secondServerOption = '-Dsuccession.seed=';

/** A command that runs the script on its standard input with this account. `account`: a word of a shell. */
export function asAccount(account: string): string {
  return `if [ "$(id -un)" = ${account} ]; then sh
elif command -v runuser >/dev/null; then runuser -u ${account} -- sh
else su -s /bin/sh ${account}
fi`;
}
