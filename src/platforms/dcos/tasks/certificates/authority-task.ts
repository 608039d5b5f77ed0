import type { Outcome } from '../../../../engine/contract/platform.js';
import type { Task, TaskContext } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import type { DcosHosts } from '../../cluster-file.js';
import { authorityKeyPath } from '../../enterprise-places.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import {
  configuredAuthority,
  findKey,
  type KeyOnHost,
  readKeyOnHost,
  keyFault,
  keyRemedy,
  putKey,
} from './custom-authority.js';
import { failed } from '../../../../engine/contract/outcome.js';

/** The hosts of a stage. `holders`: masters that can have the key. */
export interface AuthorityOrder {
  readonly stage: number;
  readonly newMembers: readonly Address[];
  readonly holders: readonly Address[];
}

/**
 * Copies the key to new members before their install. The output `authorityKey` tells the install which key
 * to expect.
 */
export function authorityTask(hosts: DcosHosts, { stage, newMembers, holders }: AuthorityOrder): Task {
  const names = newMembers.join(', ');
  return {
    id: `${stage}.authority`,
    kind: 'authority',
    sentence: `copy the key of your certificate authority to ${names}, if config.yaml names one`,
    check: async ({ signal }) => {
      const configured = await configuredAuthority({ ...hosts, signal });
      if (configured.kind === 'none')
        return {
          kind: 'done',
          evidence: ['config.yaml names no certificate authority: DC/OS uses its own'],
          isRoutine: true,
          outputs: { authorityKey: null },
        };
      if (configured.kind === 'unknown')
        return {
          kind: 'refused',
          failure: {
            code: 'authority',
            responsible: 'operator',
            message: `the certificate authority in config.yaml can't be read: ${configured.reason}`,
            seen: [],
            expected: 'a readable genconf/config.yaml and a certificate in ca_certificate_path',
            next: ['correct both on the bootstrap node'],
          },
        };
      const faults = await mapConcurrent(newMembers, async (host) => {
        const fault = keyFault(await readKeyOnHost({ ...hosts, signal }, host), configured.publicKey);
        return fault === null ? [] : [`${host} ${fault}`];
      });
      if (faults.flat().length > 0) return { kind: 'to-do', evidence: faults.flat() };
      return {
        kind: 'done',
        evidence: [`${authorityKeyPath} on ${names} belongs to ${configured.certificatePath}`],
        outputs: { authorityKey: configured.publicKey },
      };
    },
    perform: async ({ signal, progress }): Promise<Outcome> => {
      const configured = await configuredAuthority({ ...hosts, signal });
      if (configured.kind !== 'custom') {
        const reason =
          configured.kind === 'unknown' ? configured.reason : 'config.yaml names no authority now';
        return failed(reason, 'correct genconf/config.yaml');
      }
      const { publicKey } = configured;
      const found = await findKey({ ...hosts, signal }, holders, publicKey);
      if (found.kind === 'missing') {
        return failed('the private key of the certificate authority was not found', keyRemedy, found.reasons);
      }
      const evidence: string[] = [];
      for (const host of newMembers) {
        const onHost = await readKeyOnHost({ ...hosts, signal }, host);
        if (keyFault(onHost, publicKey) === null) continue;
        if (onHost.kind === 'present' && onHost.publicKey !== publicKey)
          return failed(
            `${host} has another key in ${authorityKeyPath}`,
            'find out where that key is used, and move it to another folder',
            evidence,
          );
        progress({ kind: 'note', text: `copying the key of the certificate authority to ${host}` });
        const error = await putKey({ ...hosts, signal }, host, found.pem);
        if (error !== null) {
          const remedy = 'check that the host responds and has free disk space';
          return { kind: 'unknown', reason: `${host}: ${error}`, evidence, remedy };
        }
        evidence.push(`copied from ${found.from} to ${host}`);
      }
      return { kind: 'done', evidence };
    },
  };
}

/** The task after a stage: removes the key from hosts that were masters only during the run. */
export function removeAuthorityTask(hosts: DcosHosts, stage: number, former: readonly Address[]): Task {
  /** A dead host does not stop the run. The evidence names it. */
  const unreachable = new Set<Address>();
  const keysOn = (signal: AbortSignal): Promise<readonly (readonly [Address, KeyOnHost])[]> =>
    mapConcurrent(former, async (host) => [host, await readKeyOnHost({ ...hosts, signal }, host)] as const);
  return {
    id: `${stage}.authority-gone`,
    kind: 'authority',
    sentence: `remove the key of your certificate authority from ${former.join(', ')}`,
    check: async (context) => {
      const isOurs = await keysOfRun(hosts, context);
      if (isOurs === null) return { kind: 'done', evidence: ['the run copied no key'] };
      const keys = await keysOn(context.signal);
      const left = keys.filter(([host, key]) => isOurs(key) && !unreachable.has(host));
      if (left.length > 0)
        return { kind: 'to-do', evidence: left.map(([host]) => `${host} can have the key`) };
      const evidence = keys.map(([host, key]) => {
        if (unreachable.has(host))
          return `the key could not be removed from ${host}: remove ${authorityKeyPath} there yourself`;
        if (key.kind === 'unknown')
          return `${host} did not report whether it has ${authorityKeyPath}: check it yourself`;
        return key.kind === 'none'
          ? `${host} has no ${authorityKeyPath}`
          : `${host} has a key in ${authorityKeyPath} that is not known to be from this run: check it yourself`;
      });
      return { kind: 'done', evidence };
    },
    perform: async (context) => {
      const { signal } = context;
      const isOurs = await keysOfRun(hosts, context);
      const evidence: string[] = [];
      for (const [host, key] of isOurs === null ? [] : await keysOn(signal)) {
        if (isOurs?.(key) !== true) continue;
        const error = await putKey({ ...hosts, signal }, host, null);
        if (error === null) evidence.push(`the key is removed from ${host}`);
        else if (!signal.aborted) unreachable.add(host);
      }
      return { kind: 'done', evidence };
    },
  };
}

/**
 * Whether a key on a host can be from this run; null: the run copied none. If the task before the stage did
 * not end, it left no output, and can have copied the configured key to some hosts.
 */
async function keysOfRun(
  hosts: DcosHosts,
  { outputs, signal }: TaskContext,
): Promise<((onHost: KeyOnHost) => boolean) | null> {
  const { authorityKey } = outputs;
  if (authorityKey !== undefined) return authorityKey === null ? null : (onHost) => onHost.kind !== 'none';
  const configured = await configuredAuthority({ ...hosts, signal });
  if (configured.kind === 'none') return null;
  return (onHost) =>
    configured.kind === 'custom' &&
    (onHost.kind === 'unknown' || (onHost.kind === 'present' && onHost.publicKey === configured.publicKey));
}
