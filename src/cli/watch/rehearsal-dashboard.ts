// The dashboard of a rehearsal. It runs in the same process, because only test servers depend on it.

import { spawn } from 'node:child_process';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import { exitStatus, type ExitStatus } from '../exit-status.js';
import type { CommandContext, Terminal } from '../terminal/terminal.js';
import { type DashboardAddress, newAddress, saveAddress } from './dashboard-address.js';
import { watchRun } from './run-source.js';
import { localHost, openDashboard } from './serve-dashboard.js';

/**
 * Does `work`, which can call `serve` once to show its run. On a terminal the dashboard of a finished
 * rehearsal stays until Ctrl-C, and keeps the process alive until then.
 */
export async function withDashboard(
  context: CommandContext,
  work: (serve: (folder: RunFolder) => Promise<void>) => Promise<ExitStatus>,
): Promise<ExitStatus> {
  const closers: (() => Promise<void>)[] = [];
  let status: ExitStatus | null = null;
  try {
    status = await work(async (folder) => void closers.push(await serveRun(context, folder)));
    return status;
  } finally {
    for (const close of closers) {
      if (status === exitStatus.done && context.terminal.canPrompt) {
        context.warn('The dashboard stays open. Ctrl-C closes it.');
        // Listeners stay: `npm start` sends each signal twice.
        for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => void close());
      } else await close();
    }
  }
}

/** Opens the dashboard, and returns the function that closes it. */
async function serveRun(context: CommandContext, folder: RunFolder): Promise<() => Promise<void>> {
  const { terminal, palette } = context;
  const source = await watchRun(folder);
  const save = (address: DashboardAddress): Promise<void> => saveAddress(folder, 'read-only', address);
  const setup = { source, address: newAddress(), save };
  const dashboard = await openDashboard(context, setup, 'read-only', { host: localHost });
  context.warn(`Dashboard: ${palette.strong(dashboard.url)}`);
  if (terminal.canPrompt && hasDesktop(terminal)) openBrowser(dashboard.url);
  return async () => {
    source.close();
    await dashboard.close();
  };
}

/** Over SSH the browser would open on the other machine, or slowly through the connection. */
function hasDesktop({ env }: Terminal): boolean {
  if (env['SSH_CONNECTION'] !== undefined) return false;
  return process.platform === 'darwin' || Boolean(env['DISPLAY'] || env['WAYLAND_DISPLAY']);
}

/**
 * Other users of this machine can see the URL in the list of processes: it is read-only. A failure does not
 * matter.
 */
function openBrowser(url: string): void {
  const program = process.platform === 'darwin' ? 'open' : 'xdg-open';
  spawn(program, [url], { detached: true, stdio: 'ignore' })
    .on('error', () => undefined)
    .unref();
}
