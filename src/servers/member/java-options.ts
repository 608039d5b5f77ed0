// The system properties of a running server.

import * as z from 'zod';
import { shellFile } from '../../remote/shell-file.js';
import { readServer, printed } from '../host/run-script.js';
import type { ServerView, ClusterClient } from '../host/cluster-spec.js';
import { hostScript } from './host-script.js';

const readOptionsFile = shellFile(new URL('./shell/read-java-options.sh', import.meta.url));

/** By name, as in `-DNAME=VALUE`. */
export type JavaOptions = ReadonlyMap<string, string>;

const optionsSchema = z.object({ options: printed.text });

/** The options of a running server; null: it does not run, or they are not known. Read-only, at most 10 s. */
export async function javaOptions(hosts: ClusterClient, host: ServerView): Promise<JavaOptions | null> {
  const answer = await readServer(hosts, host, hostScript(host, readOptionsFile({})), optionsSchema);
  if (answer.kind === 'unknown') return null;
  return new Map(
    answer.options.split('\n').flatMap((option) => {
      const [name = '', ...value] = option.split('=');
      return name === '' ? [] : [[name, value.join('=')]];
    }),
  );
}
