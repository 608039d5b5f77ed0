// The port through which commands reach hosts. Implementations: SSH (`ssh.ts`) and this machine (`local.ts`).

import type { Readable, Writable } from 'node:stream';
import type { Tunnels } from './tunnels.js';
import { commandLimitMs } from '../time/pace.js';

/**
 * Why the outcome of a command is unknown. `sudo`: the host refused root rights. `lost`: the connection broke after the
 * command had started. With `host-key`, `authentication`, `unreachable` and `sudo` nothing was run.
 */
export type UnknownCause =
  'host-key' | 'authentication' | 'unreachable' | 'lost' | 'sudo' | 'timeout' | 'stopped';

/** How a command ended. `unknown`: nothing shows whether it ran. Treat it neither as success nor as failure. */
export type CommandResult =
  | { readonly kind: 'exited'; readonly status: number; readonly stdout: string; readonly stderr: string }
  | { readonly kind: 'unknown'; readonly reason: string; readonly cause?: UnknownCause };

export interface CommandOptions {
  /** The command's standard input. Put secrets and file contents here, never into `command`. */
  readonly stdin?: string;
  /** The standard input instead of `stdin`, for data of any size. It is read only once the command has started. */
  readonly input?: Readable;
  /** The size of `input`, if it is known. A transport that can lose the end of a stream then does not depend on that end. */
  readonly inputBytes?: number;
  /** Gets the standard output instead of the result, for data of any size. The caller ends this stream. */
  readonly output?: Writable;
  /** ms after which the outcome is `unknown`, on a quick host. The transport raises it: see src/time/pace.ts. */
  readonly timeoutMs: number;
  /** The part of the limit that is used up, as by the login. */
  readonly spentMs?: number;
  readonly signal: AbortSignal;
  /** Whether the command gets a connection of its own, which ends with it. For hosts of which there can be thousands. */
  readonly isSingle?: boolean;
  /**
   * Whether the command changes nothing, needs no input, and leaves no process behind. It can then share a shell with others of
   * its kind, and can run twice. Of the other options, only the limit, `signal` and `isSingle` count.
   */
  readonly onlyReads?: boolean;
  /** ms without any output after which the outcome is `unknown`; absent: no such limit. */
  readonly silenceMs?: number;
  /** Bytes of output after which the outcome is `unknown`. Default: 16 MiB. */
  readonly maxBytes?: number;
  /** Called when the host is ready and gets the command. Nothing has run before that. */
  readonly onStart?: () => void;
  /** Called with each line of the standard output as it arrives. */
  readonly onLine?: (line: string) => void;
}

/** Such as `within 20000 ms`. */
export function withinLimit(
  { timeoutMs }: CommandOptions,
  raise: typeof commandLimitMs = commandLimitMs,
): string {
  return `within ${Math.round(raise(timeoutMs))} ms`;
}

/** What is left of the limit of a command. */
export function limitLeft(
  { timeoutMs, spentMs = 0 }: CommandOptions,
  raise: typeof commandLimitMs = commandLimitMs,
): () => number {
  return () => Math.max(1, raise(timeoutMs) - spentMs);
}

/** How commands reach hosts. */
export interface Transport {
  /** Runs `command` with the host's `/bin/sh`. Write every argument in it with `quote`. Never throws. */
  run(host: string, command: string, options: CommandOptions): Promise<CommandResult>;
  /** Absent: the transport can't carry TCP connections. */
  readonly tunnels?: Tunnels | undefined;
  /** Absent: the transport can't follow a name that moves to another machine. */
  readonly machines?: Machines | undefined;
  /** Closes all connections. */
  close(): Promise<void>;
}

/** A machine, and how to reach it when its name can lead elsewhere. */
export interface KnownMachine {
  /** The name with which to log in. */
  readonly host: string;
  /** Where to connect instead of `host`. */
  readonly fixedAddress?: string | undefined;
  /** The name of its host key in `known_hosts`. */
  readonly keyName: string;
  /** What `identityLibrary` prints there. */
  readonly identity: string;
}

export interface Machines {
  /** The transport that runs every command on this machine, whatever host the caller names. */
  at(machine: KnownMachine): Transport;
  /** From now on, commands and connections for each of these names go to its machine. */
  follow(machines: ReadonlyMap<string, KnownMachine>): void;
  /** What `ssh_config` makes of this name. Null: `ssh` does not tell. */
  describe(
    host: string,
    signal: AbortSignal,
  ): Promise<{ readonly hostName: string; readonly keyName: string } | null>;
}

/** The same transport with `isSingle` for each command. */
export function singleConnections(transport: Transport): Transport {
  return {
    run: (host, command, options) => transport.run(host, command, { ...options, isSingle: true }),
    tunnels: transport.tunnels,
    close: () => Promise.resolve(),
  };
}
