import * as z from 'zod';
import type { Checked } from '../model/fault.js';
import { readDocument } from '../cluster-file/cluster-document.js';
import type { ClusterFile } from './contract/live-cluster.js';
import { loadParser } from './registry.js';
import { readYaml } from '../cluster-file/yaml-text.js';

/** Reads the cluster file of any platform. Reports everything that is wrong with it, with `file:line`. `loginsFrom`: another one, whose logins count. */
export async function loadClusterFile(path: string, loginsFrom?: string): Promise<Checked<ClusterFile>> {
  const text = await readDocument(path);
  if (!text.ok) return text;
  const yaml = readYaml(text.value);
  const document = yaml.kind === 'read' ? yaml.content : null;
  const isMap = document !== null && typeof document === 'object';
  const parse = await loadParser(isMap && 'platform' in document ? document.platform : undefined);
  const changed = loginsFrom === undefined ? null : await withLogins(document, loginsFrom);
  return parse(changed ?? text.value, path);
}

const loginsSchema = z.looseObject({
  zookeeper: z.looseObject({ credentialsFile: z.string().optional() }).optional(),
  security: z.looseObject({}).optional(),
});

/** The text of `document` with the keys `security` and `zookeeper.credentialsFile` of that file. Null: it has neither. */
async function withLogins(document: unknown, path: string): Promise<string | null> {
  const text = await readDocument(path);
  const yaml = text.ok ? readYaml(text.value) : null;
  const [own, other] = [document, yaml?.kind === 'read' && yaml.content].map(
    (one) => loginsSchema.safeParse(one).data,
  );
  const { security, zookeeper: { credentialsFile } = {} } = other ?? {};
  if (own === undefined || (security ?? credentialsFile) === undefined) return null;
  return JSON.stringify({
    ...own,
    ...(security !== undefined && { security: { ...own.security, ...security } }),
    ...(credentialsFile !== undefined && { zookeeper: { ...own.zookeeper, credentialsFile } }),
  });
}
