import * as z from 'zod';
import { addressSettingsSchema, allNames } from '../../servers/actions/addresses/address-settings.js';
import { addressesIn, type Ensemble } from '../../model/ensemble.js';
import type { Checked } from '../../model/fault.js';
import { millisecondsIn } from '../../model/typed-duration.js';
import type { Transport } from '../../remote/transport.js';
import { parseClusterDocument, replaceMembers } from '../../cluster-file/cluster-document.js';
import {
  addressSchema,
  clusterName,
  notifySchema,
  sshSchema,
  commandTimeoutSchema,
} from '../../cluster-file/cluster-keys.js';
import type { HostPlaces } from '../../cluster-file/plain-hosts.js';
import { dcosVersion } from './versions.js';

const versionRule = 'must be a version of DC/OS from 1.9 to 2.2, in quotes, such as "1.9.10"';
const absolutePath = z.string().regex(/^\/\S*$/, 'must be an absolute path without blanks');
const whole = z.number().int().min(0);
const durationRule = 'must be a number of ms, or a duration with its unit, such as 90s or 15m';
const milliseconds = z.preprocess(
  (value) => (typeof value === 'string' ? (millisecondsIn(value) ?? value) : value),
  z.int(durationRule).min(0, durationRule),
);
const address = addressSchema('ipv4');
const addresses = z.array(address).readonly();

const percentage = z.string().regex(/^(?:100|\d{1,2}(?:\.\d+)?)%$/);
const amountRule = 'must be a whole number, or a percentage such as 5%';
/** A number of agents, or a share of them. */
const amount = (least: number) => z.union([z.int(amountRule).min(least), percentage], amountRule);
const attribute = z.string().regex(/^[A-Za-z_][\w./-]*:\S+$/);
/** Addresses of agents, and Mesos attributes as `NAME:VALUE`. */
const selectors = z
  .array(z.union([address, attribute], 'must be an IPv4 address, or a Mesos attribute such as rack:a'))
  .readonly();

/**
 * How a round goes through the agents. A percentage is rounded down, so less than 100 agents allow no
 * failure.
 */
export const rolloutSchema = z.strictObject({
  concurrency: amount(1).default(64),
  canary: whole.default(1),
  failureBudget: amount(0).default('1%'),
  /** The limit for agents with the same value of a Mesos attribute. */
  perZone: z.strictObject({ attribute: z.string().min(1), concurrency: amount(1) }).optional(),
  /**
   * The share of tasks that an agent can lose during its update, 0 to 1. Some tasks end by themselves
   * meanwhile.
   */
  taskLoss: z.number().min(0).max(1).default(0.1),
  /** Whether another program runs the exported script. A run then only looks at the agents. */
  external: z.boolean().default(false),
});

const clusterSchema = z
  .strictObject({
    schema: z.literal('succession.cluster/1'),
    name: clusterName,
    platform: z.literal('dcos'),
    dcos: z.strictObject({
      /** As installed, such as `1.9.10`. */
      version: z
        .string(versionRule)
        .refine((text) => dcosVersion(text) !== undefined, versionRule)
        .refine((text) => text.split('.').length === 3, 'must include the patch number, such as "1.9.10"'),
      variant: z.enum(['open', 'enterprise']),
      security: z.enum(['disabled', 'permissive', 'strict']).default('disabled'),
    }),
    bootstrap: z.strictObject({
      address,
      /** The folder with `genconf/` and the generator. */
      directory: absolutePath,
      /** File name of the generator, such as `dcos_generate_config.ee.sh`. */
      generator: z.string().regex(/^[A-Za-z0-9._-]+$/, 'must be the name of a file'),
    }),
    /** The present masters. Their sorted order gives their server ids. */
    masters: addresses.refine(
      // `Must have 1, 3, 5, 7, or 9 masters`: gen/calc.py in dcos/dcos.
      (all) => [1, 3, 5, 7, 9].includes(all.length),
      'must be 1, 3, 5, 7 or 9: DC/OS allows no other number',
    ),
    agents: z
      .strictObject({
        /** Agents in addition to those that Mesos knows. */
        private: addresses.default([]),
        public: addresses.default([]),
        only: selectors.optional(),
        except: selectors.optional(),
      })
      .default({ private: [], public: [] }),
    ssh: sshSchema.default({ sudo: 'none' }),
    /** File with the password of Exhibitor's user `admin`. */
    exhibitor: z.strictObject({ passwordFile: absolutePath }).optional(),
    /** File on this machine with the private key of the certificate authority that config.yaml names. */
    customCaKeyFile: absolutePath.optional(),
    /** A user with access to Mesos, for strict security. */
    superuser: z.strictObject({ uid: z.string().min(1), passwordFile: absolutePath }).optional(),
    dns: addressSettingsSchema
      .refine((dns) => allNames(dns).length > 0, 'must have at least one name, in `names` or in `partial`')
      .optional(),
    agentsRollout: rolloutSchema.optional(),
    commandTimeout: commandTimeoutSchema.optional(),
    notify: notifySchema.optional(),
    /** Wait after each changed master. */
    settleMs: milliseconds.optional(),
    /** How long the run watches the cluster at its end. */
    soakMs: milliseconds.optional(),
  })
  .superRefine(({ masters, agents, dcos, customCaKeyFile, superuser }, context) => {
    const listed = [
      ...masters.map((host, index) => [host, ['masters', index]] as const),
      ...agents.private.map((host, index) => [host, ['agents', 'private', index]] as const),
      ...agents.public.map((host, index) => [host, ['agents', 'public', index]] as const),
    ];
    const visited = new Set<string>();
    for (const [host, path] of listed) {
      if (visited.has(host))
        context.addIssue({ code: 'custom', path: [...path], message: `has ${host} a second time` });
      visited.add(host);
    }
    if (dcos.variant === 'enterprise') return;
    const message = 'is only possible with the enterprise variant';
    if (dcos.security !== 'disabled')
      context.addIssue({ code: 'custom', path: ['dcos', 'security'], message });
    for (const [key, value] of Object.entries({ customCaKeyFile, superuser }))
      if (value !== undefined) context.addIssue({ code: 'custom', path: [key], message });
  });

export type DcosCluster = z.infer<typeof clusterSchema>;

/** A cluster, and the transport to its hosts. */
export interface DcosHosts {
  readonly cluster: DcosCluster;
  readonly transport: Transport;
}

const hostPlaces: HostPlaces = {
  kind: 'ipv4',
  lists: [['masters'], ['agents', 'private'], ['agents', 'public']].map((path) => ({
    path,
    items: 'addresses',
  })),
  groups: ['bootstrap'],
  // DC/OS fixes all ports. A pasted one can be that of ZooKeeper, of Exhibitor or of Mesos.
  clientPort: () => undefined,
};

const example = '`succession init` writes a complete one from a genconf folder.';

/** Parses a cluster file. Returns it, or all faults with `file:line`. */
export function parseDcosClusterFile(text: string, fileName: string): Checked<DcosCluster> {
  return parseClusterDocument(text, fileName, clusterSchema, hostPlaces, example);
}

/** The text with these masters. Every other byte stays. */
export function withMasters(text: string, ensemble: Ensemble, fileName: string): Checked<string> {
  const masters = addressesIn(ensemble);
  const list = {
    key: 'masters',
    items: (login: string) => masters.map((master) => `${login}${master}`),
    value: [...masters],
  };
  return replaceMembers(text, fileName, list, parseDcosClusterFile);
}
