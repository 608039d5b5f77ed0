// Reads the genconf folder of a DC/OS cluster for `succession init`.

import { resolve } from 'node:path';
import { oneAddress } from '../../operations/planning/typed-hosts.js';
import { badInput, valueOf } from '../../operations/problem.js';
import {
  foundCluster,
  localGenconf,
  remoteGenconf,
  runningVersion,
} from '../../platforms/dcos/discover/genconf-folder.js';
import { presentMasters } from '../../platforms/dcos/discover/present-masters.js';
import type { Starter } from '../../platforms/dcos/discover/starter-file.js';
import type { Transport } from '../../remote/transport.js';
import { transportFor } from '../../servers/host/connections/transport-for.js';
import { deadline } from '../../operations/cluster/cluster.js';
import { type AccessOptions, givenSudo, type SudoAccess } from './access-options.js';
import { namedHosts } from './named-hosts.js';

export interface DcosOptions extends AccessOptions {
  readonly genconf?: string;
  readonly bootstrap?: string;
  readonly directory?: string;
}

const limitMs = 120_000;
/** The machine of a future master may not exist yet. */
const mastersMs = 10_000;

/** What the folder and the masters tell. Throws bad input when the options do not name the folder. */
export async function dcosStarter(
  options: DcosOptions,
): Promise<Starter & { readonly warnings: readonly string[] }> {
  const { genconf, bootstrap, directory, sshConfig } = options;
  if (
    (genconf === undefined) === (bootstrap === undefined) ||
    (bootstrap === undefined) !== (directory === undefined)
  )
    throw badInput(
      'The genconf folder is not given.',
      '  Give --genconf FOLDER, or --bootstrap ADDRESS --directory FOLDER.',
    );
  const configFile = sshConfig === undefined ? undefined : resolve(sshConfig);
  const given = givenSudo(options);
  const sudoFor = (user: string | undefined): SudoAccess =>
    given ?? { sudo: user === undefined || user === 'root' ? 'none' : 'passwordless' };
  const transportOf = (user: string | undefined, port?: number): Transport =>
    transportFor({ transport: 'ssh', ssh: { ...sudoFor(user), configFile, user, port } });
  const signal = deadline(limitMs);
  const node = bootstrap === undefined ? undefined : oneAddress(bootstrap, 'ipv4', '--bootstrap');
  const { sshUser } =
    bootstrap === undefined ? options : namedHosts([bootstrap], 'ipv4', '--bootstrap', options.sshUser);
  const folder = valueOf(
    genconf !== undefined
      ? await localGenconf(genconf)
      : await remoteGenconf({ transport: transportOf(sshUser), signal }, node ?? '', directory ?? ''),
  );
  const place = `${node === undefined ? '' : `${node}:`}${folder.directory}/genconf/config.yaml`;
  const found = valueOf(foundCluster(folder.text, place, folder.generators));
  const user = sshUser ?? found.sshUser ?? undefined;
  const transport = transportOf(user, found.sshPort ?? undefined);
  const { masters, warnings } = await presentMasters(
    { transport, signal: deadline(mastersMs, signal) },
    found.masters,
  );
  const version = await runningVersion({ transport, signal }, masters);
  return {
    ...found,
    masters,
    warnings,
    bootstrap: node ?? found.bootstrap,
    directory: folder.directory,
    version,
    ssh: { configFile: configFile ?? null, user: user ?? null, ...sudoFor(user) },
  };
}
