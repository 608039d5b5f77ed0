// Calls the login plugin of a kubeconfig, as `kubectl` would. Source: "client-go credential plugins" in the manual of Kubernetes.

import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import * as z from 'zod';
import { jsonIn } from '../../../model/json-text.js';
import { runRemote } from '../../../remote/run-program.js';
import type { SetPlace } from '../cluster-file.js';
import type { Kubeconfig, LoginPlugin } from './kubeconfig.js';

export interface PluginLogin {
  /** The plugin's answer. Secret. */
  readonly credential: string;
  /** By `Date.now()`. */
  readonly renewAtMs: number;
}

/** A person can have to confirm the login in a browser. */
const pluginLimitMs = 60_000;
/** A token must last until a slow `kubectl` has used it. */
const marginMs = 60_000;
/** For a token that does not name its end. */
const assumedLifeMs = 600_000;

const credentialSchema = z.object({ status: z.object({ expirationTimestamp: z.string().nullish() }) });

/** Null: the text is no credential. */
export function parsePluginLogin(credential: string, nowMs: number): PluginLogin | null {
  const status = credentialSchema.safeParse(jsonIn(credential)).data?.status;
  if (status === undefined) return null;
  const endMs = Date.parse(status.expirationTimestamp ?? '');
  const lifeMs = Number.isNaN(endMs) ? assumedLifeMs : endMs - nowMs;
  // Many plugins repeat a token until its end. With the whole margin, each request of that last minute would call them.
  return { credential, renewAtMs: nowMs + lifeMs - Math.min(marginMs, lifeMs / 2) };
}

/** Null: there is none, or only `kubectl` can decide whether it runs: beside other credentials, or under a policy in kuberc. */
export async function loginPluginOf({ users }: Kubeconfig): Promise<LoginPlugin | null> {
  const { exec, ...others } = users?.[0]?.user ?? {};
  if (exec === undefined || exec.interactiveMode === 'Always') return null;
  if (Object.keys(others).some((key) => !/^(?:as(?:-.*)?|extensions)$/.test(key))) return null;
  const kuberc = process.env['KUBERC'] || join(homedir(), '.kube', 'kuberc');
  return (await readFile(kuberc, 'utf8').catch(() => '')).includes('credentialPlugin') ? null : exec;
}

/** Null: the plugin has failed. */
export async function callLoginPlugin(
  place: SetPlace,
  { clusters: [{ cluster }] }: Kubeconfig,
  { apiVersion, command, args, env, provideClusterInfo }: LoginPlugin,
  signal: AbortSignal,
): Promise<PluginLogin | null> {
  const program = programOf(place, command);
  if (program === undefined) return null;
  const { extensions = [], ...server } = cluster;
  const config = extensions.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension;
  const spec = { interactive: false, ...(provideClusterInfo === true && { cluster: { ...server, config } }) };
  const environment = {
    ...process.env,
    ...Object.fromEntries((env ?? []).map(({ name, value }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ kind: 'ExecCredential', apiVersion, spec }),
  };
  const end = await runRemote({ program, args: args ?? [], environment, timeoutMs: pluginLimitMs, signal });
  return end.kind === 'exited' && end.status === 0 ? parsePluginLogin(end.stdout, Date.now()) : null;
}

/** A relative path begins in the folder of its kubeconfig. Undefined: no program fits, or several do. */
function programOf({ kubeconfig }: SetPlace, command: string): string | undefined {
  if (!command.includes('/')) return command;
  const usual = process.env['KUBECONFIG'] || join(homedir(), '.kube', 'config');
  const files = kubeconfig === undefined ? usual.split(delimiter).filter(Boolean) : [kubeconfig];
  const paths = new Set(files.map((file) => resolve(dirname(file), command)));
  const found = [...paths].filter((path) => existsSync(path));
  return found.length === 1 ? found[0] : undefined;
}
