// Every platform, one line each. Importing this file makes their traits known to the planner and the views.
// The code that reaches a cluster loads only when a command reads a cluster file.

import { type PlatformTraits, registerPlatforms } from '../planner/platform-traits.js';
import { dcosTraits } from './dcos/traits.js';
import type { ParseFile } from './contract/live-cluster.js';
import { zookeeperTraits } from './zookeeper/traits.js';
import { kubernetesTraits } from './kubernetes/traits.js';

const loadZookeeper = async (): Promise<ParseFile> =>
  (await import('./zookeeper/live-cluster.js')).parseZookeeperFile;

const platforms: readonly { readonly traits: PlatformTraits; load(): Promise<ParseFile> }[] = [
  { traits: dcosTraits, load: async () => (await import('./dcos/live-cluster.js')).parseDcosFile },
  { traits: zookeeperTraits, load: loadZookeeper },
  {
    traits: kubernetesTraits,
    load: async () => (await import('./kubernetes/live-cluster.js')).parseKubernetesFile,
  },
];

registerPlatforms(platforms.map(({ traits }) => traits));

/**
 * Loads the parser for cluster files of a platform. An unknown name gets the parser of plain ensembles, which
 * reports it.
 */
export function loadParser(name: unknown): Promise<ParseFile> {
  return platforms.find(({ traits }) => traits.name === name)?.load() ?? loadZookeeper();
}
