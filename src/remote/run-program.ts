import { spawn } from 'node:child_process';
import { StringDecoder } from 'node:string_decoder';
import {
  type CommandOptions,
  type CommandResult,
  type UnknownCause,
  withinLimit,
  limitLeft,
} from './transport.js';
import { commandLimitMs, timeAnswer } from '../time/pace.js';
import { abortWord, startTimer } from '../time/limit.js';

/** A program that prints more is killed, unless its caller has set `maxBytes`. */
export const usualMaxBytes: number = 16 * 1024 * 1024;

export interface ProgramRun extends CommandOptions {
  readonly program: string;
  readonly args: readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
  /** Sends `first` at once, and `stdin` only when the standard output shows `until`. `limitMs`: for that. */
  readonly heldBack?: { readonly first: string; readonly until: string; readonly limitMs?: number };
}

/** How the program ended, with all its output. */
export type ProgramEnd = CommandResult & { readonly stdout: string; readonly stderr: string };

/** {@link runProgram} for a program that waits for a host or an API server. Its limits follow their speed. */
export function runRemote(run: ProgramRun): Promise<ProgramEnd> {
  const answered = timeAnswer();
  const onStart = (): void => {
    answered();
    run.onStart?.();
  };
  return runProgram({ ...run, onStart }, commandLimitMs);
}

/**
 * Runs the program in its own process group, which a timeout kills as a whole. So Ctrl-C in the terminal does not reach it. A
 * daemon in another session survives. Never throws.
 */
export function runProgram(
  run: ProgramRun,
  raise = (limitMs: number): number => limitMs,
): Promise<ProgramEnd> {
  const { program, signal, heldBack, silenceMs, onLine, maxBytes = usualMaxBytes } = run;
  if (signal.aborted) return Promise.resolve(unknown(`${abortWord(signal)} before it was run`, 'stopped'));
  return new Promise((resolve) => {
    // `onStart` must precede the command. Without `heldBack`, the command can run before `spawn` returns.
    if (heldBack === undefined) run.onStart?.();
    const child = spawn(program, run.args, {
      detached: true,
      stdio: ['pipe', 'pipe', 'pipe'],
      env: withoutSecrets(run.environment ?? process.env),
    });
    const stdout: Buffer[] = [];
    const stderr: Buffer[] = [];
    let bytes = 0;
    let isInputHeldBack = heldBack !== undefined;

    const printed = (): { stdout: string; stderr: string } => ({
      stdout: Buffer.concat(stdout).toString('utf8'),
      stderr: Buffer.concat(stderr).toString('utf8'),
    });
    const killGroup = (): void => {
      if (child.pid === undefined) return;
      try {
        process.kill(-child.pid, 'SIGKILL');
      } catch {
        // The group has ended already.
      }
    };
    const settle = (end: ProgramEnd): void => {
      cancelTimer();
      clearTimeout(silence);
      signal.removeEventListener('abort', onAbort);
      resolve(end);
    };
    const giveUp = (reason: string, cause?: UnknownCause): void => {
      killGroup();
      child.stdin.destroy();
      child.stdout.destroy();
      child.stderr.destroy();
      settle({ ...unknown(reason, cause), ...printed() });
    };
    const onAbort = (): void => giveUp(`${abortWord(signal)} while it ran`, 'stopped');
    const cancelTimer = startTimer(limitLeft(run, raise), () =>
      giveUp(`no answer ${withinLimit(run, raise)}`, 'timeout'),
    );
    signal.addEventListener('abort', onAbort, { once: true });
    const allowSilence = (ms: number | undefined): NodeJS.Timeout | undefined =>
      ms === undefined
        ? undefined
        : setTimeout(() => giveUp(`no output for ${raise(ms)} ms`, 'timeout'), raise(ms));
    let silence = allowSilence(heldBack?.limitMs);
    const start = (): void => {
      isInputHeldBack = false;
      clearTimeout(silence);
      silence = allowSilence(silenceMs);
      if (heldBack !== undefined) run.onStart?.();
      if (run.output !== undefined) child.stdout.off('data', collectOutput).pipe(run.output, { end: false });
      if (run.input === undefined) child.stdin.end(run.stdin ?? '');
      else {
        child.stdin.write(run.stdin ?? '');
        run.input.pipe(child.stdin);
      }
    };

    const collect = (chunks: Buffer[]) => (chunk: Buffer) => {
      if (!isInputHeldBack) silence?.refresh();
      bytes += chunk.length;
      if (bytes > maxBytes) giveUp(`printed more than ${maxBytes} bytes`);
      else chunks.push(chunk);
    };
    const collectOutput = collect(stdout);
    child.stdout.on('data', collectOutput);
    child.stderr.on('data', collect(stderr));
    if (onLine !== undefined)
      child.stdout.on(
        'data',
        inLines((line) => isInputHeldBack || onLine(line)),
      );
    // A program can end without reading its input. The broken pipe says nothing about its outcome.
    child.stdin.on('error', () => undefined);
    if (heldBack === undefined) start();
    else {
      child.stdin.write(heldBack.first);
      child.stdout.on('data', () => {
        if (isInputHeldBack && printed().stdout.includes(heldBack.until)) start();
      });
    }
    child.on('error', (error) => settle(unknown(`${program} did not start: ${error.message}`)));
    child.on('close', (status, killedBy) => {
      settle(
        status === null
          ? { ...unknown(`ended by ${killedBy ?? 'a signal'}`), ...printed() }
          : { kind: 'exited', status, ...printed() },
      );
    });
  });
}

/** No other program gets the secrets that this one takes from its environment. */
export function withoutSecrets(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(environment).filter(
      ([name]) => !/^SUCCESSION_(?:ZOOKEEPER_CREDENTIALS|NOTIFY_URL)$/.test(name),
    ),
  );
}

function inLines(onLine: (line: string) => unknown): (chunk: Buffer) => void {
  const decoder = new StringDecoder();
  let rest = '';
  return (chunk) => {
    const lines = decoder.write(chunk).split('\n');
    const last = lines.pop() ?? '';
    for (const [index, line] of lines.entries()) onLine(index === 0 ? rest + line : line);
    rest = lines.length === 0 ? rest + last : last;
  };
}

function unknown(reason: string, cause?: UnknownCause): ProgramEnd & { readonly kind: 'unknown' } {
  return { kind: 'unknown', reason, ...(cause === undefined ? {} : { cause }), stdout: '', stderr: '' };
}
