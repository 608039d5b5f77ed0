// What the scripts for hosts of all platforms print, and how it is parsed.

import { shellFile, type ShellPart } from '../../remote/shell-file.js';

type Lines = readonly (readonly [key: string, value: string])[];

const outputFile = shellFile(new URL('./shell/output.sh', import.meta.url));
const serverFile = shellFile(new URL('./shell/server.sh', import.meta.url));
const loginFile = shellFile(new URL('./shell/login.sh', import.meta.url));
const attributesFile = shellFile(new URL('./shell/attributes.sh', import.meta.url));
const logErrorsFile = shellFile(new URL('./shell/log-errors.sh', import.meta.url));

/** The start of every script: `say`, `say64` and `fail`. */
export const outputLibrary: ShellPart = outputFile({});

/** `enter_login` and `become_command`, which run the operator's commands. */
export const loginLibrary: ShellPart = loginFile({});

/** The libraries above, and `has_data`, `process_name` and `show` for scripts that handle a server. */
export const serverLibrary: ShellPart = [outputLibrary, loginLibrary, serverFile({})];

/** `write_like`, for a file that replaces another one. */
export const attributesLibrary: ShellPart = attributesFile({});

/** `log_errors`, which finds the errors in the log of a server. */
export const logErrorsLibrary: ShellPart = logErrorsFile({});

/** Parses `key=text` and `key:base64` lines. Ignores other lines. */
export function hostLines(stdout: string): Lines {
  return stdout.split('\n').flatMap((line) => {
    const [, key, text, base64] = /^([\w.-]+)(?:=([^]*)|:([\w+/=]*))$/.exec(line) ?? [];
    if (key === undefined) return [];
    return [[key, text ?? Buffer.from(base64 ?? '', 'base64').toString('utf8')] as const];
  });
}

/** Parses the outputs of a script that changes a host. */
export function actionReport(output: { readonly stdout: string; readonly stderr: string }) {
  const lines = hostLines(output.stdout);
  const { failed, detail } = Object.fromEntries(lines);
  return {
    /** What it did: the lines `did`. */
    evidence: lines.flatMap(([key, value]) => (key === 'did' ? [value] : [])),
    /** The code of the failure; undefined when the script ended without `fail`. */
    code: failed,
    detail: detail ?? output.stderr.trim().slice(-500),
  };
}
