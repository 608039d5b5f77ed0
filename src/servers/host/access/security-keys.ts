// The key `security` of a cluster file: what clients need beside an address and a port.

import * as z from 'zod';
import { absolutePath } from '../../../cluster-file/cluster-keys.js';

/** The key `kerberos`: who we are, and what proves it. */
const kerberosSchema = z
  .strictObject({
    /** `operator@EXAMPLE.COM`. */
    principal: z
      .string()
      .regex(/^[^\s@]+(?:@[^\s@]+)?$/, 'must be a principal, such as operator@EXAMPLE.COM'),
    /** Holds the key of `principal`. Only its owner can read it. */
    keytabFile: absolutePath.optional(),
    /** As in `KRB5CCNAME`. Default, without a keytab: that of the account. */
    ticketCache: z.string().min(1).optional(),
    /** The first part of the servers' principals. `zookeeper.sasl.client.username` in Java clients. */
    service: z.string().min(1).default('zookeeper'),
  })
  .refine(({ keytabFile, ticketCache }) => keytabFile === undefined || ticketCache === undefined, {
    path: ['ticketCache'],
    message: 'remove it, or keytabFile: only one of them can be used',
  })
  .readonly();

/** How we log in with Kerberos. */
export type KerberosKeys = z.infer<typeof kerberosSchema>;

/** Each file is on the machine that runs Succession. */
export const securitySchema = z
  .strictObject({
    /** PEM: the authorities that sign the certificates of the client port. With it, clients connect over TLS. */
    authorityFile: absolutePath.optional(),
    /** PEM or PKCS12: our own certificate, if the servers require one. */
    certificateFile: absolutePath.optional(),
    /** PEM: the key of `certificateFile`, if that does not contain it. */
    keyFile: absolutePath.optional(),
    /** The password of the key or of the PKCS12 file, in one line. */
    passwordFile: absolutePath.optional(),
    /** `NAME:PASSWORD`, a user of the servers' JAAS file, to log in with SASL (DIGEST-MD5). */
    saslFile: absolutePath.optional(),
    /** To log in with SASL (GSSAPI). */
    kerberos: kerberosSchema.optional(),
    /** The node below which we create ours, if the access list of the root forbids `/succession`. */
    node: z
      .string()
      .regex(
        /^(?:\/(?!zookeeper(?:\/|$))[\w-][\w.-]*)+$/,
        'must be a path of nodes, such as /apps/succession',
      )
      .optional(),
    /** Whether the certificate of a server must name its address. `ssl.hostnameVerification` in Java clients. */
    checkHostNames: z.boolean().optional(),
  })
  .superRefine(({ authorityFile, certificateFile, ...rest }, context) => {
    const add = (key: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [key], message });
    if (certificateFile !== undefined && authorityFile === undefined)
      add('certificateFile', 'needs authorityFile: without it, clients connect without TLS');
    for (const key of ['keyFile', 'passwordFile'] as const)
      if (rest[key] !== undefined && certificateFile === undefined) add(key, 'needs certificateFile');
    if (rest.kerberos !== undefined && rest.saslFile !== undefined)
      add('kerberos', 'remove it, or saslFile: a client logs in to SASL once');
  })
  .readonly();

/** The files that clients need. */
export type Security = z.infer<typeof securitySchema>;
