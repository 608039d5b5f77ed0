// The file that `dcos-lab up` reads.

import { readFile } from 'node:fs/promises';
import { parseDocument } from 'yaml';
import * as z from 'zod';
import { parseAddress } from '../../../src/model/address.js';
import type { Address } from '../../../src/model/ensemble.js';
import { refuse } from '../../../src/model/fault.js';
import type { Checked, Fault } from '../../../src/model/fault.js';
import { dcosVersion } from '../../../src/platforms/dcos/versions.js';
import { profileNames } from '../profiles/host-profiles.js';

export const sharedFolderSchema = z.strictObject({ here: z.string(), there: z.string() });
export const hostRoles = ['bootstrap', 'master', 'spare', 'private-agent', 'public-agent'] as const;
export type HostRole = (typeof hostRoles)[number];

const address = z.string().transform((text, context) => {
  const checked = parseAddress(text, 'ipv4', 'address');
  if (checked.ok) return checked.value;
  for (const { message, remedy } of checked.faults)
    context.addIssue({ code: 'custom', message: `${message} ${remedy}` });
  return z.NEVER;
});
const addresses = z.array(address).readonly().default([]);
const label = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;

const contentSchema = z.strictObject({
  schema: z.literal('succession.hosts-lab/1'),
  name: z.string().regex(label, 'can hold letters, digits, dots, dashes and underscores'),
  dcos: z.strictObject({
    /** Such as `1.9.10`. */
    version: z.string('must be a version in quotes, such as "1.9.10"'),
    variant: z.enum(['open', 'enterprise']).default('enterprise'),
    security: z.enum(['disabled', 'permissive', 'strict']).default('disabled'),
    /** Whether the operator provides a certificate authority (`ca_certificate_path`). */
    customCa: z.boolean().default(false),
    /** Whether Exhibitor requires client certificates (`exhibitor_tls_enabled`, from 2.0 on). */
    exhibitorTls: z.boolean().default(false),
    /** `real`: masters and agents of Mesos 1.4.3, which the lab downloads. They can run tasks. */
    mesos: z.enum(['stand-in', 'real']).default('stand-in'),
    /** Further keys of config.yaml. */
    config: z.record(z.string(), z.string()).default({}),
  }),
  /** The system whose tools the hosts have. */
  profile: z.enum(profileNames).default('debian'),
  bootstrap: address,
  masters: z.array(address).min(1).readonly(),
  /** Booted, with nothing installed: the new members of a plan. */
  spares: addresses,
  agents: z
    .strictObject({ private: addresses, public: addresses })
    .default(() => ({ private: [], public: [] })),
  /** Names that point to every master at first. The bootstrap node is their DNS server. */
  dns: z
    .strictObject({ names: z.array(z.string().regex(label, 'is no DNS name')).readonly().default([]) })
    .default(() => ({ names: [] })),
  /** Folders of this machine that every host has, read-only. */
  shared: z.array(sharedFolderSchema).readonly().default([]),
  /** Intervals in ms, such as `exhibitorCheckMs`. Defaults: those of DC/OS. */
  timing: z.record(z.string(), z.number().int().positive()).default(() => ({})),
});

export type HostsFile = Readonly<z.infer<typeof contentSchema>>;

const schema = contentSchema.superRefine((file, context) => {
  const { variant, version, security, customCa, exhibitorTls, mesos } = file.dcos;
  const facts = dcosVersion(version);
  const issue = (key: string, message: string): void =>
    context.addIssue({ code: 'custom', path: ['dcos', key], message });
  if (variant === 'open' && security !== 'disabled') issue('security', 'is of the enterprise variant');
  if (customCa && (security === 'disabled' || facts?.customAuthority !== true))
    issue('customCa', 'is of the enterprise variant from 1.10 on, permissive or strict');
  if (exhibitorTls && (variant === 'open' || facts?.bootstrapCa !== true))
    issue('exhibitorTls', 'is of the enterprise variant from 2.0 on');
  if (mesos === 'real' && security === 'strict')
    issue('mesos', 'real Mesos has no TLS here, which strict security needs');
  const all = machinesOf(file).map((machine) => machine.address);
  const twice = all.find((one, index) => all.indexOf(one) < index);
  if (twice !== undefined) context.addIssue({ code: 'custom', message: `names ${twice} twice` });
});

export interface LabMachine {
  readonly address: Address;
  readonly role: HostRole;
}

/** All machines, the bootstrap node first. */
export function machinesOf(file: HostsFile): readonly LabMachine[] {
  return [
    ...inRole('bootstrap', [file.bootstrap]),
    ...inRole('master', file.masters),
    ...inRole('spare', file.spares),
    ...inRole('private-agent', file.agents.private),
    ...inRole('public-agent', file.agents.public),
  ];
}

function inRole(role: HostRole, list: readonly Address[]): readonly LabMachine[] {
  return list.map((one) => ({ address: one, role }));
}

/** An unreadable file is a fault too. */
export async function readHostsFile(path: string): Promise<Checked<HostsFile>> {
  try {
    return parseHostsFile(await readFile(path, 'utf8'), path);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return refuse(fault(path, `The file of the lab can't be read: ${reason}.`));
  }
}

export function parseHostsFile(text: string, fileName: string): Checked<HostsFile> {
  const document = parseDocument(text, { prettyErrors: false });
  if (document.errors.length > 0) {
    return {
      ok: false,
      faults: document.errors.map((error) => fault(fileName, `This is not YAML: ${error.message}.`)),
    };
  }
  const parsed = schema.safeParse(document.toJS());
  if (parsed.success) return { ok: true, value: parsed.data };
  const faults = parsed.error.issues.map((issue) => {
    const where = issue.path.length === 0 ? 'The document' : `'${issue.path.join('.')}'`;
    return fault(fileName, `${where}: ${issue.message.replace(/\.$/, '')}.`);
  });
  return { ok: false, faults };
}

function fault(place: string, message: string): Fault {
  return {
    rule: 'hosts-file',
    place,
    message,
    remedy: 'Correct it. tools/dcos-lab/examples/5-masters.yaml is a complete example.',
  };
}
