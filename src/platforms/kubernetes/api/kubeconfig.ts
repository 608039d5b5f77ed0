// The context of a cluster file, as `kubectl config view --minify --flatten` prints it. It can have secrets, so no part of it
// reaches a message.

import * as z from 'zod';
import { jsonIn } from '../../../model/json-text.js';
import { proxyFor } from '../../../remote/proxy-choice.js';

const pluginSchema = z.object({
  apiVersion: z.string(),
  command: z.string().min(1),
  args: z.array(z.string()).nullish(),
  env: z.array(z.object({ name: z.string(), value: z.string() })).nullish(),
  interactiveMode: z.string().optional(),
  provideClusterInfo: z.boolean().optional(),
});

const clusterSchema = z.looseObject({
  server: z.url({ protocol: /^https?$/ }),
  'proxy-url': z.string().optional(),
  'tls-server-name': z.string().optional(),
  extensions: z.array(z.object({ name: z.string(), extension: z.unknown() })).optional(),
});

const kubeconfigSchema = z.looseObject({
  clusters: z.tuple([z.object({ name: z.string(), cluster: clusterSchema })]),
  users: z
    .array(z.object({ name: z.string(), user: z.looseObject({ exec: pluginSchema.optional() }) }))
    .nullish(),
});

export type Kubeconfig = Readonly<z.infer<typeof kubeconfigSchema>>;
export type LoginPlugin = Readonly<z.infer<typeof pluginSchema>>;

/** Null: the text has another form. */
export function parseKubeconfig(text: string): Kubeconfig | null {
  return kubeconfigSchema.safeParse(jsonIn(text)).data ?? null;
}

/** The way to the API server. */
export interface ApiRoute {
  /** The path in the server's URL, such as Rancher's `/k8s/clusters/c-1`. Usually empty. */
  readonly prefix: string;
  /** Options of `kubectl` that name the server without `prefix`. */
  readonly withoutPrefix: readonly string[];
  readonly hasProxy: boolean;
}

export function apiRouteOf(config: Kubeconfig | null): ApiRoute {
  if (config === null) return { prefix: '', withoutPrefix: [], hasProxy: false };
  const [{ cluster }] = config.clusters;
  const url = new URL(cluster.server);
  const prefix = url.pathname.replace(/\/$/, '');
  // With `--server`, kubectl ignores the file's `tls-server-name`.
  const options = [`--server=${url.origin}`, `--tls-server-name=${cluster['tls-server-name'] ?? ''}`];
  // kubectl ignores `ALL_PROXY`, and all variables for a server on this machine.
  const isLocal = /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(url.hostname);
  const ofVariables = proxyFor(url, isLocal ? {} : { ...process.env, all_proxy: '', ALL_PROXY: '' });
  const hasProxy = cluster['proxy-url'] !== undefined || ofVariables.kind !== 'direct';
  return { prefix, withoutPrefix: prefix === '' ? [] : options, hasProxy };
}
