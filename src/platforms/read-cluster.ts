import type { Checked } from '../model/fault.js';
import { readDocument } from '../cluster-file/cluster-document.js';
import type { ClusterFile } from './contract/live-cluster.js';
import { loadParser } from './registry.js';
import { readYaml } from '../cluster-file/yaml-text.js';

/** Reads the cluster file of any platform. Reports everything that is wrong with it, with `file:line`. */
export async function loadClusterFile(path: string): Promise<Checked<ClusterFile>> {
  const text = await readDocument(path);
  if (!text.ok) return text;
  const yaml = readYaml(text.value);
  const document = yaml.kind === 'read' ? yaml.content : null;
  const isMap = document !== null && typeof document === 'object';
  const parse = await loadParser(isMap && 'platform' in document ? document.platform : undefined);
  return parse(text.value, path);
}
