// Turns the answers of hosts, Marathon and DNS into findings of an audit. Pure.

import { countWords } from '../../../../model/wording.js';
import type { AuditFinding } from '../../../contract/address-audit.js';
import { type Address, byCodeUnit } from '../../../../model/ensemble.js';
import { readConfig } from '../configuration/config-yaml.js';
import { masterListLines } from '../configuration/master-list.js';
import type { MarathonDefinition } from './ask-marathon.js';
import { maxHits } from './audit-scripts.js';

const useName = 'Use a name that always leads to the present masters (leader.mesos, master.mesos, zk-1.zk)';

/** One line of a file with an address. */
interface Hit {
  readonly file: string;
  readonly line: number;
  readonly address: Address;
}

/** The findings in the files of a host. `values`: from `filesScript`. */
export function fileFindings(host: Address, values: ReadonlyMap<string, string>): readonly AuditFinding[] {
  return [
    ...hitsIn(values).map(({ file, line, address }): AuditFinding => ({
      rule: 'address-in-file',
      severity: 'warning',
      subject: `${host}:${file}:${line}`,
      address,
      message: `It names ${address}.`,
      remedy: `${useName}, or the address of a master that stays.`,
    })),
    ...incompleteSearch(`${host}: files`, values),
  ];
}

/** The findings in the folder `genconf`. The run itself changes the master list. */
export function genconfFindings(
  host: Address,
  directory: string,
  values: ReadonlyMap<string, string>,
): readonly AuditFinding[] {
  const config = readConfig(values.get('config') ?? '', 'config.yaml');
  const [first, last] = (config.ok ? masterListLines(config.value) : null) ?? [1, 0];
  const scripts = Number(values.get('scripts') ?? '0');
  return [
    ...hitsIn(values)
      .filter(({ file, line }) => file !== './config.yaml' || line < first || line > last)
      .map(({ file, line, address }): AuditFinding => ({
        rule: 'address-in-genconf',
        severity: 'warning',
        subject: `${host}:${directory}/genconf/${file.replace(/^\.\//, '')}:${line}`,
        address,
        message: `It names ${address}. The generator can copy it to every node.`,
        remedy: `${useName}. ip-detect must print a host's own address without the address of another host.`,
      })),
    ...incompleteSearch(`${host}: ${directory}/genconf`, values),
    ...(scripts > 0 ? [oldScripts(`${host}:${directory}/genconf/serve/upgrade`, scripts)] : []),
  ];
}

function oldScripts(subject: string, count: number): AuditFinding {
  return {
    rule: 'old-upgrade-scripts',
    severity: 'info',
    subject,
    address: null,
    message: `The bootstrap node serves ${countWords(count, 'upgrade script')} of earlier runs of the generator. Each gives a node the masters of its time.`,
    remedy: 'Remove the scripts that no rollback needs.',
  };
}

/** The findings in the definitions of Marathon's apps and pods. */
export function marathonFindings(
  definitions: readonly MarathonDefinition[],
  addresses: readonly Address[],
): readonly AuditFinding[] {
  return definitions.flatMap(({ kind, definition }) =>
    textsIn(definition, '').flatMap(({ path, text }) =>
      addressesNamedIn(text, addresses).map((address): AuditFinding => ({
        rule: 'address-in-app',
        severity: 'warning',
        subject: `Marathon ${kind} ${definition.id}, ${path}`,
        address,
        message: `It names ${address}.`,
        remedy: `${useName}, and deploy the ${kind} before that master leaves.`,
      })),
    ),
  );
}

/** The findings in the addresses of a DNS name. The task `dns` waits for the change after the last stage. */
export function dnsFindings(
  name: string,
  found: readonly Address[],
  addresses: readonly Address[],
): readonly AuditFinding[] {
  return found
    .filter((address) => addresses.includes(address))
    .map((address) => ({
      rule: 'address-in-dns',
      severity: 'info',
      subject: `DNS name ${name}`,
      address,
      message: `It points to ${address}.`,
      remedy: 'Change the DNS record at the end of the run, or set `dns.hook` in the cluster file.',
    }));
}

/** A place that could not be searched can have any address. */
export function notSearched(subject: string, reason: string): AuditFinding {
  return {
    rule: 'not-searched',
    severity: 'warning',
    subject,
    address: null,
    message: `The search failed: ${reason}.`,
    remedy: 'Correct the cause and run the audit again, or search there yourself.',
  };
}

/** The addresses in the text. 10.0.0.1 is not in 10.0.0.12. */
export function addressesNamedIn(text: string, addresses: readonly Address[]): readonly Address[] {
  return addresses.filter((address) =>
    new RegExp(`(?<![\\w.])${address.replaceAll('.', '\\.')}(?!\\w|\\.\\d)`).test(text),
  );
}

function linesOfHits(values: ReadonlyMap<string, string>): readonly string[] {
  return (values.get('hits') ?? '').split('\n').filter((line) => line !== '');
}

function hitsIn(values: ReadonlyMap<string, string>): readonly Hit[] {
  return [...new Set(linesOfHits(values).slice(0, maxHits))]
    .flatMap((text): readonly Hit[] => {
      const [, file, line, address] = /^(.+):(\d+):([\d.]+)$/.exec(text) ?? [];
      return file === undefined || address === undefined ? [] : [{ file, line: Number(line), address }];
    })
    .sort((a, b) => byCodeUnit(a.file, b.file) || a.line - b.line);
}

function incompleteSearch(subject: string, values: ReadonlyMap<string, string>): readonly AuditFinding[] {
  const reason = whyIncomplete(values);
  return reason === null ? [] : [notSearched(subject, reason)];
}

function whyIncomplete(values: ReadonlyMap<string, string>): string | null {
  const [status, find, grep, files] = ['status', 'find', 'grep', 'files'].map((key) =>
    values.get(key)?.trim(),
  );
  const errors = values.get('errors')?.trim() ?? '';
  if (status === '124') return 'the time limit was reached';
  if (status !== '0' || !find || !grep) return `the search did not end${errors === '' ? '' : `: ${errors}`}`;
  if (linesOfHits(values).length > maxHits) return `there are more than ${maxHits} lines with an address`;
  // xargs ends with 123 when grep finds nothing in some of the files, and also after an error.
  if (!['0', '123'].includes(grep) || Number(find) > 1 || errors !== '')
    return errors === '' ? `find ended with ${find}, xargs with ${grep}` : errors;
  return Number(files) > 0 ? null : 'there was no file to search';
}

/** Every text in a document, with its path: `env.ZK`, `constraints.0.2`. */
function textsIn(value: unknown, path: string): readonly { readonly path: string; readonly text: string }[] {
  if (typeof value === 'string') return [{ path, text: value }];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    textsIn(inner, path === '' ? key : `${path}.${key}`),
  );
}
