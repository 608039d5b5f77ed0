// Serves a dashboard until the operator ends it.

import { readFile } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { badInput } from '../../operations/problem.js';
import { pageApp, type PageFiles } from '../../output/dashboard/page-app.js';
import { CommandError, exitStatus } from '../exit-status.js';
import { programName } from '../options/program-name.js';
import type { CommandContext, Terminal } from '../terminal/terminal.js';
import { defaultHome } from '../../operations/state-folder.js';
import { version } from '../../operations/version.js';
import { shellWord } from '../../model/shell-word.js';
import { isLoopback } from '../../model/address.js';
import { type Access, type DashboardAddress, hostHeaders, inUrl } from './dashboard-address.js';
import type { WatchedRun } from './run-source.js';
import { cameFrom, isPortTaken, servePage, type ServedPage } from './serve-page.js';

export interface DashboardSetup {
  readonly source: WatchedRun;
  readonly address: DashboardAddress;
  readonly save: (address: DashboardAddress) => Promise<void>;
  /** Printed below the URL. */
  readonly note: string;
}

/** Where to listen. Without `port`: the last port of this dashboard, or a free one. */
export interface Listen {
  readonly host: string;
  readonly port?: number;
}

/** Where a dashboard listens by default. */
export const localHost = '127.0.0.1';

export interface OpenDashboard {
  /** With the token. */
  readonly url: string;
  readonly close: () => Promise<void>;
}

/** Prints the URL and serves the page until SIGINT, SIGTERM or SIGHUP. */
export async function serveDashboard(
  context: CommandContext,
  setup: DashboardSetup,
  access: Access,
  listen: Listen,
): Promise<void> {
  const dashboard = await openDashboard(context, setup, access, listen);
  try {
    context.terminal.out(`${dashboard.url}\n`);
    if (!isLoopback(listen.host))
      context.say(
        access === 'read-only'
          ? 'This URL gives access to the page without a password. The connection is not encrypted.'
          : 'This URL gives access to approvals without a password. The connection is not encrypted. Use --read-only to share the page.',
      );
    context.say(setup.note);
    await untilEnded();
  } finally {
    await dashboard.close();
  }
}

/** Serves the page until `close`. */
export async function openDashboard(
  { terminal, home }: Pick<CommandContext, 'terminal' | 'home'>,
  { source, address, save }: Omit<DashboardSetup, 'note'>,
  access: Access,
  { host, port: wanted }: Listen,
): Promise<OpenDashboard> {
  let port = 0;
  const app = pageApp({
    source,
    guard: { token: address.token, hosts: () => hostHeaders(host, port) },
    files: await readPageFiles(homeOption(home, terminal.env)),
    readOnly: access === 'read-only',
    version,
    restart: () => watchCommandLine(source.read().draft?.file ?? source.run, access, { host, port }),
    now: terminal.now,
    cameFrom,
  });
  const listen = (at: number): Promise<ServedPage | null> =>
    servePage(app, host, at).catch((error: unknown) => {
      throw cannotListen(host, at, error);
    });
  const served = (await listen(wanted ?? address.port)) ?? (wanted === undefined ? await listen(0) : null);
  if (served === null)
    throw badInput(`Port ${wanted ?? 0} of ${host} is in use.`, '  Without --port, a free port is used.');
  ({ port } = served);
  // Another dashboard of this run keeps the saved address while it is served.
  const hasOther = address.port !== 0 && address.port !== port && (await isPortTaken(host, address.port));
  if (!hasOther) await save({ ...address, port }).catch(() => undefined);
  const shown = host === '0.0.0.0' || host === '::' ? 'localhost' : host;
  return { url: `http://${inUrl(shown)}:${port}/?token=${address.token}`, close: served.close };
}

/** A variable of the environment also holds for the next command. */
function homeOption(home: string, env: Terminal['env']): readonly string[] {
  return home === (env['SUCCESSION_HOME'] || defaultHome(env)) ? [] : ['--home', home];
}

/** With the port, which can be the end of a tunnel. */
function watchCommandLine(name: string, access: Access, { host, port }: Required<Listen>): string {
  const options = [
    ...(access === 'read-only' ? ['--read-only'] : []),
    ...(host === localHost ? [] : ['--host', host]),
  ];
  return `succession watch ${[name, ...options].map(shellWord).join(' ')} --port ${port}`;
}

function cannotListen(host: string, port: number, error: unknown): unknown {
  if (!(error instanceof Error && 'code' in error)) return error;
  const at = port === 0 ? host : `${host}, port ${port}`;
  return badInput(
    `The dashboard can't listen on ${at} (${String(error.code)}).`,
    '  --host needs an address of this machine. --port needs a port that you can use, usually from 1024.',
  );
}

async function untilEnded(): Promise<void> {
  const controller = new AbortController();
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  const end = (): void => controller.abort();
  for (const signal of signals) process.on(signal, end);
  // A timer keeps the process alive.
  while (!controller.signal.aborted)
    await wait(3_600_000, undefined, { signal: controller.signal }).catch(() => undefined);
  for (const signal of signals) process.off(signal, end);
}

/** The built files of the dashboard. */
const types = {
  'index.html': 'text/html; charset=utf-8',
  'page.js': 'text/javascript; charset=utf-8',
  'page.css': 'text/css; charset=utf-8',
  'icon.svg': 'image/svg+xml',
} as const;

/** The page names commands as this shell finds them, with the options that each of them needs. */
function withProgram(page: string, options: readonly string[]): string {
  const program = [programName(), ...options]
    .map(shellWord)
    .join(' ')
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;');
  return page.replace('<html', () => `<html data-program="${program}"`);
}

/** Throws when the dashboard was not built. */
async function readPageFiles(options: readonly string[]): Promise<PageFiles> {
  try {
    const files = await Promise.all(
      Object.entries(types).map(async ([name, type]) => {
        const text = await readFile(new URL(`web/${name}`, import.meta.url), 'utf8');
        return [name, { type, body: name === 'index.html' ? withProgram(text, options) : text }] as const;
      }),
    );
    return new Map(files);
  } catch (error) {
    throw new CommandError(exitStatus.internal, [
      `The files of the dashboard are missing: ${error instanceof Error ? error.message : String(error)}`,
      '  In a checkout: npm run build.',
    ]);
  }
}
