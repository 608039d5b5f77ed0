// Stand-in for pkgpanda: fetch, activate, active, list, setup, uninstall. Like the original, it needs the environment of DC/OS.
//
// Differs from DC/OS: units are always stopped without waiting. Of the state folders in `/var/lib/dcos`, only that of Exhibitor is
// created. There is no late configuration, and no sysctl, environment or dependency of a package. From 1.11 on, the original puts the new
// units into `/etc/systemd/system` under other names before it stops the old ones; this one copies them afterwards.

import { join } from 'node:path';
import { activate } from './pkgpanda/activate.js';
import { namesIn, PkgpandaError, type Places, pythonPath } from './pkgpanda/places.js';
import { fetchPackage } from './pkgpanda/repository.js';
import { activeIds, makeUsers, setUpTarget, startTarget, uninstall } from './pkgpanda/setup.js';

const usage =
  'Usage: pkgpanda {fetch --repository-url=URL ID…|activate [--no-block] ID…|active|list|setup|uninstall}';

interface Options {
  readonly places: Places;
  readonly command: string | undefined;
  readonly ids: readonly string[];
  readonly repositoryUrl: string | undefined;
  readonly waiting: 'block' | 'no-block';
}

/** docopt accepts `--no-block` as a prefix of `--no-block-systemd`. */
function readOptions(args: readonly string[]): Options {
  const value = (name: string): string | undefined =>
    args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
  const root = value('root') ?? '/opt/mesosphere';
  const [command, ...ids] = args.filter((arg) => !arg.startsWith('--'));
  return {
    command,
    ids,
    repositoryUrl: value('repository-url'),
    waiting: args.some((arg) => arg.startsWith('--no-block')) ? 'no-block' : 'block',
    places: {
      root,
      config: value('config-dir') ?? '/etc/mesosphere',
      systemd: args.includes('--rooted-systemd') ? join(root, 'systemd') : '/etc/systemd/system',
      manages: args.includes('--no-systemd') ? 'nothing' : 'systemd',
    },
  };
}

async function activatePackages({ places, command, ids, repositoryUrl, waiting }: Options): Promise<number> {
  switch (command) {
    case 'fetch':
      if (repositoryUrl === undefined) return refuse();
      for (const id of ids) console.log(await fetchPackage(places, repositoryUrl, id));
      return 0;
    case 'activate':
      makeUsers(places);
      activate(places, ids);
      startTarget(places, waiting);
      return 0;
    case 'active':
      activeIds(places).forEach((id) => console.log(id));
      return 0;
    case 'list':
      namesIn(join(places.root, 'packages')).forEach((id) => console.log(id));
      return 0;
    case 'setup':
      await setUpTarget(places);
      return 0;
    case 'uninstall':
      uninstall(places);
      return 0;
    case undefined:
    default:
      return refuse();
  }
}

function refuse(): number {
  console.error(usage);
  return 1;
}

function requireEnvironment(): void {
  if (process.env['PYTHONPATH']?.split(':').includes(pythonPath) === true) return;
  throw new PkgpandaError("Traceback (most recent call last):\nImportError: No module named 'pkgpanda'");
}

try {
  requireEnvironment();
  process.exitCode = await activatePackages(readOptions(process.argv.slice(2)));
} catch (error) {
  if (!(error instanceof PkgpandaError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
