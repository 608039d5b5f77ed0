// Schemas of the keys that the cluster files of all platforms share.

import * as z from 'zod';
import { type AddressKind, parseAddress } from '../model/address.js';
import { hostFaultWords } from './plain-hosts.js';
import { parseDuration } from '../model/typed-duration.js';

export const clusterName = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]*$/, 'can hold letters, digits, dots, dashes and underscores');

/** An address in its usual form. */
export function addressSchema(kind: AddressKind) {
  return z.string().transform((text, context) => {
    const checked = parseAddress(text, kind, 'address');
    if (checked.ok) return checked.value;
    for (const fault of checked.faults) context.addIssue({ code: 'custom', message: hostFaultWords(fault) });
    return z.NEVER;
  });
}

export const absolutePath = z.string().regex(/^\//, 'must be an absolute path');

/** The key `ssh`. The operator's `ssh_config` decides what is absent here. */
export const sshSchema = z
  .strictObject({
    /** Instead of the operator's own `ssh_config`. */
    configFile: absolutePath.optional(),
    user: z
      .string()
      .regex(/^[A-Za-z0-9_][A-Za-z0-9_.@-]*$/, 'must be the name of a user')
      .optional(),
    port: z.number().int().min(1).max(65_535).optional(),
    /** Whether commands run as root through `sudo`, and whether it needs a password. */
    sudo: z.enum(['none', 'passwordless', 'password']).default('none'),
    /** Holds the password in one line. Only its owner can read it. */
    sudoPasswordFile: absolutePath.optional(),
  })
  .refine(({ sudo, sudoPasswordFile }) => sudo !== 'password' || sudoPasswordFile !== undefined, {
    error: "needs sudoPasswordFile with 'sudo: password'",
  })
  .refine(({ sudo, sudoPasswordFile }) => sudo === 'password' || sudoPasswordFile === undefined, {
    error: "has a sudoPasswordFile without 'sudo: password'",
  });

/** How the hosts are reached. `local`: this machine runs the commands for every host. */
export interface HostAccess {
  readonly transport: 'local' | 'ssh';
  readonly ssh?: z.infer<typeof sshSchema> | undefined;
}

const timeoutRule = 'must be a time from 1s to 1h, with its unit, such as 60s or 2m';

/** The key `commandTimeout`. It stays a text, because a run writes the file again. */
export const commandTimeoutSchema = z.string({ error: timeoutRule }).refine((commandTimeout) => {
  const ms = commandTimeoutOf({ commandTimeout });
  return ms >= 1000 && ms <= 3_600_000;
}, timeoutRule);

/** In ms; 0 without the key. */
export function commandTimeoutOf(file: { readonly commandTimeout?: string | undefined }): number {
  return parseDuration(file.commandTimeout ?? '') ?? 0;
}

/** The key `notify`: a shell command that reads a JSON document, and a URL that receives it. */
export const notifySchema = z.strictObject({
  command: z.string().min(1).optional(),
  url: z
    .url({ protocol: /^https?$/, error: 'must be a URL that begins with http:// or https://' })
    .optional(),
});

/** Who is notified of the runs on a cluster. */
export type NotifySettings = Readonly<z.infer<typeof notifySchema>>;
