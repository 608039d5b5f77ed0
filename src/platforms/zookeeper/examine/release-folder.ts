// Looks on each host for each release of an upgrade, where the command of `--while-stopped` expects it.

import { dirname } from 'node:path/posix';
import * as z from 'zod';
import { canonicalHost } from '../../../clients/zookeeper/server-lines.js';
import { parseServerValue } from '../../../clients/zookeeper/server-value.js';
import type { PlannedSteps } from '../../../engine/contract/examination.js';
import {
  ensembleHint,
  hostHint,
  hostProblem,
  type HostProblem,
  notReadProblem,
  ofNewMember,
} from '../../../engine/contract/host-problem.js';
import { versionPlaceholder } from '../../../model/change/upgrade.js';
import { formatList } from '../../../model/wording.js';
import { upgradesIn } from '../../../planner/work/stage-work.js';
import { shellFile } from '../../../remote/shell-file.js';
import { fillTemplate } from '../../../servers/host/cluster-spec.js';
import { printed, readServer } from '../../../servers/host/run-script.js';
import { hostScript } from '../../../servers/member/host-script.js';
import type { ObservedServer } from '../../../servers/member/observe-host.js';
import { nextStartScript } from '../../../servers/member/read-member.js';
import { settingsIn } from '../../../servers/member/zoo-cfg/properties.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { type HostView, hostView } from '../managers/host-view.js';
import { type CommandPaths, commandPaths, type VersionPath } from './command-paths.js';
import { starterOf } from './plain-member.js';

const readReleasesFile = shellFile(new URL('./shell/read-releases.sh', import.meta.url), [
  'paths',
  'configurations',
]);

/**
 * `STATE JARS REAL_PATH`. `hidden`: our account can't look there. `closed`: a folder whose jar the account of the server
 * can't read.
 */
const foundSchema = z
  .string()
  .transform((line) => /^(\w+) (\S*) (.*)$/.exec(line)?.slice(1))
  .pipe(z.tuple([z.enum(['absent', 'file', 'folder', 'hidden', 'closed']), z.string(), z.string()]))
  .transform(([state, jars, real]) => ({ state, real, jars: jars.split(',').filter((jar) => jar !== '') }));

const answerSchema = z.object({
  /** One for each of `paths`. */
  found: printed.texts.pipe(z.array(foundSchema)),
  /** One for each of `configurations`, in base64. Empty: there is none. */
  nextConfiguration: printed.texts,
  /** Whether the files of the service name the folder of `zoo.cfg`. */
  isNamed: printed.flag,
});

type Server = Pick<ObservedServer, 'address' | 'files'>;

/** The upgrade of one server, and what its host has. */
interface HostReleases {
  readonly host: HostView;
  readonly command: CommandPaths;
  /** The release that runs, and those that the command will install. */
  readonly present: string;
  readonly versions: readonly string[];
  readonly found: (path: string) => z.infer<typeof foundSchema> | undefined;
}

/** What the members and observers lack for the releases of a plan. Read-only. */
export async function releaseProblems(
  hosts: ClusterHosts,
  { stages }: Pick<PlannedSteps, 'stages'>,
  servers: readonly Server[],
): Promise<readonly HostProblem[]> {
  const installs = upgradesIn(stages).filter(({ whileStopped }) => whileStopped !== null);
  const found = servers.map(async (server) => {
    const host = hostView(hosts.cluster, server.address);
    const own = installs.filter((install) => install.servers.includes(server.address));
    const [first] = own;
    if (host === undefined || first === undefined) return [];
    const command = commandPaths(fillTemplate(host, first.whileStopped ?? ''));
    if (command.paths.length === 0) return [notLookedFor];
    const versions = own.map((install) => install.versions.to);
    return problemsOn(hosts, server, { host, command, present: first.versions.from, versions });
  });
  return [...new Set((await Promise.all(found)).flat())];
}

const notLookedFor = ensembleHint(
  'The releases',
  'were not looked for on the hosts, because the command names no path with {version}',
  'make sure that each host can get each of them, or begin the command with `test -e PATH &&`',
);

/** A note begins with the hosts that have the same hint. */
function releaseHint(host: string, seen: string, remedy: string): HostProblem {
  return hostHint(host, `may not be ready for the upgrade: ${seen}`, remedy);
}

async function problemsOn(
  hosts: ClusterHosts,
  server: Server,
  upgrade: Omit<HostReleases, 'found'>,
): Promise<readonly HostProblem[]> {
  const { host, command, present, versions } = upgrade;
  const inNextReleases = (path: string): readonly string[] =>
    versions.flatMap((version) => afterSwitch(command, path, version) ?? []);
  const folders = [...new Set([host.dataDirectory, host.dataLogDirectory])];
  const paths = [
    ...command.paths.flatMap(({ path }) => [present, ...versions].map((version) => ofVersion(path, version))),
    ...command.links.map(({ link }) => link),
    ...folders.flatMap((folder) => [folder, ...inNextReleases(folder)]),
  ];
  const configurations = inNextReleases(host.configurationPath);
  const script = hostScript(
    host,
    'alive',
    nextStartScript(starterOf(host), ''),
    readReleasesFile({ paths, configurations }),
  );
  const reading = await readServer(hosts, host, script, answerSchema);
  if (reading.kind === 'unknown') return [notReadProblem(host.address, reading.reason)];
  const releases = { ...upgrade, found: (path: string) => reading.found[paths.indexOf(path)] };
  const prepared = configurations.flatMap((path, index) => {
    const text = Buffer.from(reading.nextConfiguration[index] ?? '', 'base64').toString('latin1');
    return text === '' ? [] : [{ path, settings: settingsIn(text) }];
  });
  // The ensemble is as the plan assumes, and the same run can begin when the files are there.
  return [
    ...missingReleases(releases),
    ...folders.flatMap((folder) => leftData(releases, folder, inNextReleases(folder))),
    ...preparedFiles(releases, server, prepared),
    ...leftConfiguration(releases, reading.isNamed),
  ].map(ofNewMember);
}

function ofVersion(path: string, version: string): string {
  return path.replaceAll(versionPlaceholder, version);
}

function isBelow(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

/** Where `path` leads after a command that only switches links. Null: not known, or where it leads now. */
function afterSwitch({ links, onlyLinks }: CommandPaths, path: string, version: string): string | null {
  const passed = links.find(({ link }) => isBelow(path, link));
  if (passed === undefined || !onlyLinks) return null;
  return ofVersion(passed.target, version) + path.slice(passed.link.length);
}

/** Whether the path is that of releases. A command can also name a folder with settings for each version. */
function isOfReleases({ command, present, versions, found }: HostReleases, path: string): boolean {
  const links = command.links.filter(({ target }) => isBelow(target, path)).map(({ link }) => link);
  return [...links, ...[present, ...versions].map((version) => ofVersion(path, version))].some(
    (one) => (found(one)?.jars.length ?? 0) > 0,
  );
}

/** Why the command would not give this version to the server. Null: no reason is known. */
function lackOf(releases: HostReleases, { path }: VersionPath, version: string): string | null {
  const place = ofVersion(path, version);
  const { state, jars = [] } = releases.found(place) ?? {};
  if (state === 'absent') return `${place} does not exist`;
  if (state === 'closed') return `the account of the server can't read the jars in ${place}`;
  const isOwn = (jar: string): boolean =>
    /^zookeeper-(\d+\.\d+\.\d+)/.exec(jar)?.[1] === /^\d+\.\d+\.\d+/.exec(version)?.[0] &&
    !/-(?:javadoc|sources|tests)\.jar$/.test(jar);
  return state === 'folder' && isOfReleases(releases, path) && !jars.some(isOwn)
    ? `${place} has no zookeeper-${version}.jar`
    : null;
}

function missingReleases(releases: HostReleases): readonly HostProblem[] {
  const { host, command, present, versions, found } = releases;
  const needed = command.paths.filter(
    ({ path, need }) => need === 'certain' || (need === 'as-release' && isOfReleases(releases, path)),
  );
  const lacksIn = (paths: readonly VersionPath[], wanted: readonly string[]): readonly string[] =>
    wanted.flatMap((version) => paths.flatMap((path) => lackOf(releases, path, version) ?? []));
  const lacking = versions.filter((version) => lacksIn(needed, [version]).length > 0);
  const doubts = needed.length === 0 ? lacksIn(command.paths, versions) : [];
  const hidden = command.paths
    .flatMap(({ path }) => versions.map((version) => ofVersion(path, version)))
    .filter((place) => found(place)?.state === 'hidden');
  const forRollback = lacksIn(needed, [present]);
  const hint = (seen: readonly string[], remedy: string): readonly HostProblem[] =>
    seen.length === 0 ? [] : [releaseHint(host.address, seen.join('; '), remedy)];
  const lacks = lacksIn(needed, versions);
  const ofSource = lacks.some((lack) => lack.endsWith('.jar'))
    ? ' (from 3.5.5, only the archive `-bin` has jars)'
    : '';
  const remedy = `put ZooKeeper ${formatList(lacking)} there, readable for the server${ofSource}`;
  return [
    ...(lacks.length === 0 ? [] : [hostProblem(host.address, lacks.join('; '), remedy)]),
    ...hint(doubts, 'unless your command creates that, put it there before the run'),
    ...hint(
      hidden.map((place) => `the account of ssh.user can't look into ${place}`),
      'check that yourself, or set ssh.sudo',
    ),
    ...hint(forRollback, `a rollback runs your command with ${present}`),
  ];
}

/** `next`: where the data folder is in each further release. */
function leftData(
  { host, found }: HostReleases,
  folder: string,
  next: readonly string[],
): readonly HostProblem[] {
  const real = found(folder)?.real;
  if (next.every((path) => found(path)?.real === real)) return [];
  const seen = `its data folder ${folder} is in the folder of the release, so the command would leave the data behind`;
  return [
    hostProblem(
      host.address,
      seen,
      `make ${formatList(next)} ${next.length === 1 ? 'a link' : 'links'} to ${real}`,
    ),
  ];
}

/** What the other members must agree with in the value of a server line: its addresses and its role. */
function serverOn(value: string | undefined): string | undefined {
  const server = parseServerValue(value?.trim() ?? '', '3.6');
  if (server === null) return value;
  const addresses = server.addresses.map((one) => ({ ...one, host: canonicalHost(one.host) }));
  return JSON.stringify([addresses, server.role]);
}

/** A `zoo.cfg` that a further release has already stays in force. The run adds only its own lines. */
function preparedFiles(
  { host }: HostReleases,
  { files }: Server,
  prepared: readonly { readonly path: string; readonly settings: ReadonlyMap<string, string> }[],
): readonly HostProblem[] {
  const present = settingsIn(files?.zooCfg.text ?? '');
  return prepared.flatMap(({ path, settings }) => {
    const keys = [...new Set([...present.keys(), ...settings.keys()])];
    const differing = keys.filter((key) => present.get(key) !== settings.get(key));
    const isVital = (key: string): boolean =>
      /^data(?:Log)?Dir$/.test(key) ||
      (key === 'dynamicConfigFile' && present.has(key) !== settings.has(key)) ||
      (/^server\.\d+$/.test(key) && serverOn(present.get(key)) !== serverOn(settings.get(key)));
    const seen = (shown: readonly string[]): string =>
      `${path} differs from the present file in ${formatList(shown)}`;
    const remedy = 'delete it, so that the run copies the present one';
    if (differing.some(isVital))
      return [hostProblem(host.address, seen(differing.filter(isVital)), `correct ${path}, or ${remedy}`)];
    return differing.length === 0
      ? []
      : [releaseHint(host.address, seen(differing), `unless you want that, ${remedy}`)];
  });
}

/**
 * The server reads its `zoo.cfg` by a path with the present version. It goes on reading that file only if its service names the
 * folder, and the command leaves the service alone. A start script that follows the link would lead to another file.
 */
function leftConfiguration(releases: HostReleases, isNamed: boolean): readonly HostProblem[] {
  const { host, command, present } = releases;
  const folder = dirname(host.configurationPath);
  const holder = command.paths.find(({ path }) => isBelow(folder, ofVersion(path, present)));
  if (holder === undefined) return [];
  if ((isNamed || host.commands.start.includes(folder)) && holder.need !== 'as-release') return [];
  const seen = `it reads ${host.configurationPath}, and after the command it can read another file, without the lines that the run adds`;
  const remedy = 'let its service name a zoo.cfg whose path has no version, and restart it';
  return [(holder.need === 'perhaps' ? releaseHint : hostProblem)(host.address, seen, remedy)];
}
