// Approvals of a run: from its terminal, or from other processes by a file in the folder of the run.

import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { type ApprovalChannel, type Decision, decisionSchema } from '../../engine/contract/approvals.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import type { CommandContext } from '../terminal/terminal.js';

/** The approval channel for the process of a run. */
export function approvalChannel(context: CommandContext, folder: RunFolder): ApprovalChannel {
  const typed = new Map<string, Decision>();
  let prompt: Interface | null = null;
  const decide = (id: string, line: string): void => {
    const answer = line.trim();
    if (!/^(?:y|yes|n|no)$/i.test(answer)) return;
    const here = { by: context.by, via: 'terminal', from: hostname() } as const;
    typed.set(id, { approved: /^y/i.test(answer), ...here });
  };
  return {
    forget: (id) => rm(decisionPath(folder, id), { force: true }),
    open: ({ id, question, about }) => {
      // Also with `--quiet`, so that no run waits unnoticed. The repainted frame shows the question by itself.
      if (context.quiet || !context.terminal.repaints || context.verbose)
        context.warn(question, ...about.map((line) => `  ${line}`), waysToApprove(context, folder));
      if (!context.terminal.asks || prompt !== null) return;
      prompt = createInterface({ input: process.stdin });
      prompt.on('line', (line) => decide(id, line));
    },
    look: async (id) => typed.get(id) ?? (await readDecision(folder, id)),
    close: (id) => {
      prompt?.close();
      prompt = null;
      typed.delete(id);
      void rm(decisionPath(folder, id), { force: true });
    },
  };
}

function waysToApprove({ terminal }: CommandContext, { run }: RunFolder): string {
  const here = terminal.asks ? 'Type y or n and Enter here, or' : 'Approve it';
  return `${here} from another terminal: succession approve ${run}`;
}

/** Saves a decision for the process of the run. */
export async function saveDecision(folder: RunFolder, id: string, decision: Decision): Promise<void> {
  await mkdir(folder.approvals, { recursive: true, mode: 0o700 });
  const path = decisionPath(folder, id);
  await writeFile(`${path}.new`, `${JSON.stringify(decision)}\n`, { mode: 0o600 });
  await rename(`${path}.new`, path);
}

function decisionPath(folder: RunFolder, id: string): string {
  return join(folder.approvals, `${id}.json`);
}

/** Null when there is no complete decision yet. */
async function readDecision(folder: RunFolder, id: string): Promise<Decision | null> {
  try {
    const parsed = decisionSchema.safeParse(JSON.parse(await readFile(decisionPath(folder, id), 'utf8')));
    return parsed.success ? parsed.data : null;
  } catch {
    return null;
  }
}
