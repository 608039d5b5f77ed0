// What all `kubectl` processes of one operation share: the way to the API server, and one login.
//
// `kubectl` keeps the token of a login plugin only within its process. So Succession calls the plugin, and each `kubectl` gets a
// kubeconfig whose plugin only prints a variable. The token is in no file and no argument, and other users can't read variables.

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { privateFolder } from '../../../remote/private-folder.js';
import { type ProgramEnd, type ProgramRun, runRemote } from '../../../remote/run-program.js';
import { limitLeft, withinLimit } from '../../../remote/transport.js';
import { sharedByOperation } from '../../../servers/host/connections/connections.js';
import { abortWord, inTime } from '../../../time/limit.js';
import type { SetPlace } from '../cluster-file.js';
import { type ApiRoute, apiRouteOf, type Kubeconfig, parseKubeconfig } from './kubeconfig.js';
import { callLoginPlugin, loginPluginOf, type PluginLogin } from './login-plugin.js';
import { withUsualOptions } from './usual-options.js';

/** A change of the current context has no effect. */
export function placeOptions({ kubeconfig, context, namespace }: SetPlace): readonly string[] {
  const file = kubeconfig === undefined ? [] : [`--kubeconfig=${kubeconfig}`];
  return [...file, `--context=${context}`, `--namespace=${namespace}`];
}

export function apiAccess(place: SetPlace): ApiAccess {
  return sharedByOperation(ApiAccess, JSON.stringify(placeOptions(place)), () => new ApiAccess(place));
}

/** What one `kubectl` starts with. */
export interface KubectlStart {
  readonly options: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
  readonly route: ApiRoute;
}

/** `login`: null if `kubectl` logs in by itself. It then also reports why a plugin fails. */
interface Prepared {
  readonly config: Kubeconfig | null;
  readonly login: (PluginLogin & { readonly kubeconfig: string }) | null;
  readonly untilMs: number;
}

const configLimitMs = 60_000;
const loginVariable = 'SUCCESSION_KUBERNETES_LOGIN';

export class ApiAccess {
  readonly #place: SetPlace;
  readonly #closing = new AbortController();
  #last: Prepared | null = null;
  #preparing: Promise<Prepared> | null = null;

  constructor(place: SetPlace) {
    this.#place = place;
  }

  /** Runs `kubectl` with the arguments of `run`. */
  async run(run: Omit<ProgramRun, 'program'>): Promise<ProgramEnd> {
    const { signal } = run;
    const limits = { limitMs: limitLeft(run), stop: signal };
    const late = await inTime(this.#prepared(), limits, (cause) => cause);
    if (typeof late === 'string') {
      const reason =
        late === 'stopped' ? `${abortWord(signal)} before it was run` : `no answer ${withinLimit(run)}`;
      return { kind: 'unknown', cause: late, reason, stdout: '', stderr: '' };
    }
    return this.start(
      ({ options, environment, route }) =>
        withUsualOptions(
          run.args.flatMap((word) => withPrefix(route, word)),
          (words) => runRemote({ ...run, program: 'kubectl', args: [...options, ...words], environment }),
          // What a command in a pod prints is no error of `kubectl`.
          ({ stderr }) => (run.args[0] === 'exec' ? '' : stderr),
        ),
      // A command in a pod prints a mark before it starts.
      ({ stdout, stderr }) => stdout === '' && /must be logged in|Unauthorized/.test(stderr),
      late,
    );
  }

  /** The options hold until `work` ends. If the API server has refused the token, `work` runs once more after a new login. */
  async start<Result>(
    work: (start: KubectlStart) => Promise<Result>,
    isUnauthorized: (result: Result) => boolean,
    known?: Prepared,
  ): Promise<Result> {
    const prepared = known ?? (await this.#prepared());
    const result = await this.#startWith(prepared, work);
    if (prepared.login === null || !isUnauthorized(result)) return result;
    if (this.#last === prepared) this.#last = null;
    return this.#startWith(await this.#prepared(), work);
  }

  close(): Promise<void> {
    this.#closing.abort();
    return Promise.resolve();
  }

  async #startWith<Result>(
    { config, login }: Prepared,
    work: (start: KubectlStart) => Promise<Result>,
  ): Promise<Result> {
    const route = apiRouteOf(config);
    const kubeconfig = login === null ? null : privateFile(login.kubeconfig);
    // A run starts `kubectl` hundreds of times. With fewer garbage collections of Go, each start takes a third less processor time.
    const usual = { GOGC: '400', ...process.env };
    if (login === null || kubeconfig === null)
      return work({ options: placeOptions(this.#place), environment: usual, route });
    try {
      const environment = { ...usual, [loginVariable]: login.credential };
      return await work({ options: placeOptions({ ...this.#place, kubeconfig }), environment, route });
    } finally {
      rmSync(join(kubeconfig, '..'), { recursive: true, force: true });
    }
  }

  async #prepared(): Promise<Prepared> {
    if (this.#last !== null && Date.now() < this.#last.untilMs) return this.#last;
    this.#preparing ??= this.#prepare().then((prepared) => {
      [this.#last, this.#preparing] = [prepared, null];
      return prepared;
    });
    return this.#preparing;
  }

  /** After a failure, the next request tries again. */
  async #prepare(): Promise<Prepared> {
    const { signal } = this.#closing;
    const args = [...placeOptions(this.#place), 'config', 'view', '--minify', '--flatten', '--output=json'];
    const end = await runRemote({ program: 'kubectl', args, timeoutMs: configLimitMs, signal });
    if (end.kind !== 'exited' || end.status !== 0)
      return { config: this.#last?.config ?? null, login: null, untilMs: 0 };
    const config = parseKubeconfig(end.stdout);
    const plugin = config === null ? null : await loginPluginOf(config);
    if (config === null || plugin === null) return { config, login: null, untilMs: Infinity };
    const login = await callLoginPlugin(this.#place, config, plugin, signal);
    if (login === null) return { config, login, untilMs: 0 };
    const exec = {
      apiVersion: plugin.apiVersion,
      command: 'printenv',
      args: [loginVariable],
      interactiveMode: 'Never',
    };
    const users = config.users?.map(({ name, user }) => ({ name, user: { ...user, exec } }));
    const kubeconfig = JSON.stringify({ ...config, users });
    return { config, login: { ...login, kubeconfig }, untilMs: login.renewAtMs };
  }
}

/** Before 1.34, `kubectl --raw` drops the path in the server's URL (kubernetes/kubectl, issue 1676). This works in each version. */
function withPrefix({ prefix, withoutPrefix }: ApiRoute, word: string): readonly string[] {
  const raw = '--raw=';
  return word.startsWith(raw) ? [raw + prefix + word.slice(raw.length), ...withoutPrefix] : [word];
}

/** Null: this machine has no room for temporary files. */
function privateFile(text: string): string | null {
  try {
    const path = join(privateFolder(), 'config');
    writeFileSync(path, text, { mode: 0o600 });
    return path;
  } catch {
    return null;
  }
}
