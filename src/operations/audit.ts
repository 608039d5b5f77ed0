// `audit`: searches for hard-coded addresses of DC/OS masters.

import * as z from 'zod';
import type { AddressAudit } from '../platforms/contract/address-audit.js';
import { within } from './cluster/cluster.js';
import { clusterFile, readCluster } from './cluster/cluster-file.js';
import { commonFields, lineSchema, operate } from './operate.js';
import type { Operator } from './operator.js';
import { addresses, hostsList } from './planning/typed-hosts.js';
import { badInput, type Failed } from './problem.js';

const requestSchema = z.strictObject({
  ...commonFields,
  cluster: lineSchema.optional(),
  /** The masters to search for. Empty: all. */
  masters: hostsList,
});

/** For hundreds of hosts, sixteen at a time. */
const limitMs = 60 * 60_000;

/** Searches host files, Marathon, DNS and genconf. It changes nothing. */
export function auditAddresses(
  options: z.input<typeof requestSchema>,
  operator: Operator,
): Promise<{ readonly kind: 'searched'; readonly audit: AddressAudit } | Failed> {
  return operate(requestSchema, options, operator, async (context, request) => {
    const file = clusterFile(context, request.cluster);
    const cluster = await readCluster(file, context.signal);
    const { services } = cluster;
    if (services === null)
      throw badInput(`${file} is not a DC/OS cluster.`, '  audit searches only for DC/OS masters.');
    const masters = addresses(request.masters, 'ipv4', '--for');
    const audit = await within(limitMs, context.signal, (signal) => services.audit(masters, signal));
    return { kind: 'searched', audit } as const;
  });
}
