// Decides which files of the operator a new master gets. Pure: the plan, the preflight and the install use it.

import type { Address } from '../../../../model/ensemble.js';
import type { HostFiles, OperatorFile } from './read-files.js';
import { firstOf } from '../../../../model/wording.js';

/** Settings are far smaller. The content passes through the memory of this process. */
const mostBytes = 1024 * 1024;

/** Why a file is not copied. */
export type CopyObstacle =
  /** Each group of masters has another content; `without` have no such file. */
  | {
      readonly kind: 'differs';
      readonly groups: readonly (readonly Address[])[];
      readonly without: readonly Address[];
    }
  | { readonly kind: 'names-host'; readonly host: Address }
  | { readonly kind: 'too-large'; readonly bytes: number }
  | { readonly kind: 'needs'; readonly paths: readonly string[] }
  /** On the new master, the file or a folder above it is a link that leads nowhere. */
  | { readonly kind: 'broken-link'; readonly link: string }
  /** The new master has the file with another content than all other masters. */
  | { readonly kind: 'has-own' };

export interface FileChoice {
  readonly copied: readonly OperatorFile[];
  readonly withheld: readonly { readonly path: string; readonly obstacle: CopyObstacle }[];
}

/**
 * A host gets a file if it has none of that name, all `masters` have the same one, and nothing shows that the
 * file fits only them. A rebuilt master whose disk is intact keeps what it has, and gets nothing.
 *
 * @param missing paths that files of the masters mention, and that the host lacks.
 */
export function chooseFiles(
  host: HostFiles,
  masters: readonly HostFiles[],
  missing: readonly string[],
): FileChoice {
  if (host.isIntact) return { copied: [], withheld: [] };
  const copied: OperatorFile[] = [];
  const withheld: { path: string; obstacle: CopyObstacle }[] = [];
  const byPath = new Map(masters.flatMap(({ files }) => files.map((file) => [file.path, file] as const)));
  for (const [path, file] of byPath) {
    const obstacle = obstacleOf(file, masters);
    const own = fileAt(host, path);
    const link = host.brokenLinks.find((broken) => `${path}/`.startsWith(`${broken}/`));
    if (link !== undefined) withheld.push({ path, obstacle: { kind: 'broken-link', link } });
    else if (own === undefined && obstacle === null) copied.push(file);
    else if (own === undefined && obstacle !== null) withheld.push({ path, obstacle });
    // Where the masters differ, an own file is the operator's answer to that.
    else if (obstacle === null && own?.digest !== file.digest)
      withheld.push({ path, obstacle: { kind: 'has-own' } });
  }
  return withoutUnmetNeeds({ copied, withheld }, missing);
}

export function fileAt({ files }: HostFiles, path: string): OperatorFile | undefined {
  return files.find((file) => file.path === path);
}

function obstacleOf({ path, bytes }: OperatorFile, masters: readonly HostFiles[]): CopyObstacle | null {
  const having = (digest: string | undefined): readonly Address[] =>
    masters.filter((master) => fileAt(master, path)?.digest === digest).map(({ address }) => address);
  const digests = new Set(masters.flatMap((master) => fileAt(master, path)?.digest ?? []));
  const without = having(undefined);
  if (digests.size > 1 || without.length > 0)
    return { kind: 'differs', groups: [...digests].map(having), without };
  const named = masters.find((master) => fileAt(master, path)?.namesHost === true);
  if (named !== undefined) return { kind: 'names-host', host: named.address };
  return bytes > mostBytes ? { kind: 'too-large', bytes } : null;
}

/**
 * A service does not start if its settings name a file that is missing, such as a plugin. Another copy can
 * provide that file, so each withheld file can withhold further ones.
 */
function withoutUnmetNeeds({ copied, withheld }: FileChoice, missing: readonly string[]): FileChoice {
  const absent = missing.filter((needed) => !copied.some(({ path }) => `${path}/`.startsWith(`${needed}/`)));
  const needsOf = (file: OperatorFile): readonly string[] =>
    file.references.filter((path) => absent.includes(path));
  const unmet = copied.filter((file) => needsOf(file).length > 0);
  if (unmet.length === 0) return { copied, withheld };
  const further = unmet.map((file) => ({
    path: file.path,
    obstacle: { kind: 'needs', paths: needsOf(file) } as const,
  }));
  const rest = copied.filter((file) => !unmet.includes(file));
  return withoutUnmetNeeds({ copied: rest, withheld: [...withheld, ...further] }, missing);
}

/** What was seen and what helps. `seen` follows the address of the new master. */
export function obstacleWords(
  path: string,
  obstacle: CopyObstacle,
): { readonly seen: string; readonly remedy: string } {
  const withheld = (reason: string, remedy = 'if it needs the file, write it there yourself') => ({
    seen: `does not get ${path}, because ${reason}`,
    remedy,
  });
  switch (obstacle.kind) {
    case 'differs': {
      const { groups, without } = obstacle;
      const parts = groups.map((group, index) => `${index === 0 ? 'one' : 'another'} on ${group.join(', ')}`);
      const none = without.length === 0 ? [] : [`none on ${without.join(', ')}`];
      return withheld(`the masters have different versions of it (${[...parts, ...none].join('; ')})`);
    }
    case 'names-host':
      return withheld(`the file on ${obstacle.host} contains the address or name of that master`);
    case 'too-large':
      return withheld(`its ${obstacle.bytes} bytes are more than the limit of 1 MiB`);
    case 'needs':
      return withheld(
        `the file mentions ${obstacle.paths.join(', ')}, which this host lacks`,
        'provide these paths before the install, or write the file there yourself',
      );
    case 'broken-link':
      return withheld(
        `${obstacle.link} is a link that leads nowhere there`,
        'delete the link before the install',
      );
    case 'has-own':
      return {
        seen: `keeps its own ${path}, which differs from that of the masters`,
        remedy: 'to get their file, delete this one before the install',
      };
  }
}

/** Up to ten paths, and the number of further ones. A folder of certificates can have hundreds. */
export function pathsInWords(files: readonly { readonly path: string }[]): string {
  return firstOf(files.map(({ path }) => path));
}
