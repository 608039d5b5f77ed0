// The result of a search for hard-coded addresses.

import * as z from 'zod';

const address = z.string();

/** `warning`: it breaks when the address goes away. `info`: the run corrects it, or it does no harm. */
const auditFindingSchema = z.object({
  rule: z.enum([
    'address-in-app',
    'address-in-file',
    'address-in-genconf',
    'address-in-dns',
    'old-upgrade-scripts',
    'not-searched',
  ]),
  severity: z.enum(['warning', 'info']),
  subject: z.string(),
  /** Null: the finding is about no single address. */
  address: address.nullable(),
  message: z.string(),
  remedy: z.string(),
});

export type AuditFinding = Readonly<z.infer<typeof auditFindingSchema>>;

/** The document `succession.audit/1`. */
export const auditSchema = z.object({
  schema: z.literal('succession.audit/1'),
  cluster: z.string(),
  /** The addresses that were searched for. */
  addresses: z.array(address).readonly(),
  /** Searched places, in words. */
  searched: z.array(z.string()).readonly(),
  findings: z.array(auditFindingSchema).readonly(),
});

export type AddressAudit = Readonly<z.infer<typeof auditSchema>>;
