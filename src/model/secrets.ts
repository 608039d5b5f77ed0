// What is secret in a setting, a Java option or a variable. Plans, journals and messages never show such a value.

/** Secret wherever they stand in a name: `db.password.primary`. */
const secretWord = /pass(?:word|wd|phrase|code)|secret/i;

/** Secret only at the end of a name: `superDigest` is, `digest.enabled` is not. */
const secretEnd = /(?:(?<!by)pass|pwd|digest|token|credential|(?:access|api)[._-]?key)s?$/i;

/** The name says where a secret is, or counts something: `ssl.keyStore.passwordPath`, `connection_throttle_tokens`. */
const harmlessName = /(?:path|file|location|dir|enabled|connection_throttle_\w+)$/i;

/** `https://user:password@host`. */
const loginInUrl = /:\/\/[^/\s@]*:[^/\s@]+@/;

/** Whether the value of this key of `zoo.cfg`, this Java property or this variable is secret. */
export function isSecretSetting(name: string, value: string): boolean {
  return isSecretByName(name, value) || hasSecret(value);
}

/** `KEY=VALUE` for people, or `KEY=…` if the value is secret. */
export function shownSetting(name: string, value: string): string {
  return `${name}=${isSecretSetting(name, value) ? '…' : value}`;
}

/** Whether a text, such as a command line or a URL, has a login or a secret `NAME=VALUE`. */
export function hasSecret(text: string): boolean {
  const assignments = [...text.matchAll(/(?<![\w.-])([\w.-]+)=(?=(\S))/g)];
  return (
    loginInUrl.test(text) || assignments.some(([, name = '', first = '']) => isSecretByName(name, first))
  );
}

function isSecretByName(name: string, value: string): boolean {
  if (value === '' || harmlessName.test(name)) return false;
  // `tls.privateKey=/etc/zk.key` names a file.
  return secretWord.test(name) || secretEnd.test(name) || (/key$/i.test(name) && !value.startsWith('/'));
}
