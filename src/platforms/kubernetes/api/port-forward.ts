// Connects to the ports of pods through the API server, by `kubectl port-forward`.
//
// That program accepts each connection, also to a closed port, and exits after the first one that fails. So each port of each
// pod has a process of its own, and only what that process prints tells a stopped server from a broken path.
//
// If several connections fail at once, as while a pod ends, kubectl 1.34 sometimes hangs instead: it accepts connections, and never
// answers. So a process that has left a request unanswered gets no further connection.

import { spawn } from 'node:child_process';
import { Socket } from 'node:net';
import { type Connector, directConnector, type NoLink } from '../../../clients/connector.js';
import { withoutSecrets } from '../../../remote/run-program.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import { sharedByOperation } from '../../../servers/connections/connections.js';
import { inTime } from '../../../time/limit.js';
import type { SetPlace } from '../cluster-file.js';
import { explainKubectl, placeOptions } from './kubectl.js';
import { commandLimitMs, timeAnswer } from '../../../time/pace.js';

const untilInputEnds = shellFile(new URL('./shell/until-input-ends.sh', import.meta.url));

/** For the start of `kubectl`, which does not count against the limit of a connection. */
const startLimitMs = 15_000;
/** A gate asks several times a second. A failure counts for this long before another process starts. */
const retryMs = 1000;
/** While that process starts, the failure counts for this long. A client then tries another member, and does not wait. */
export const staleMs = 3000;
/** `kubectl` prints its error before it closes the connection, but the two can arrive in either order. */
const errorWaitMs = 200;

const notStarted: NoLink = { kind: 'no-path', reason: 'kubectl port-forward has not started in time' };

/** The connections of the present operation to the pods of this namespace. A host is a pod, or a name that begins with it. */
export function podConnector(place: SetPlace): Connector {
  const { of } = sharedByOperation(Forwards, JSON.stringify(place), () => new Forwards(place));
  const connect: Connector['connect'] = async (host, port, limits) => {
    const forward = of(host, port);
    const { earlier } = forward;
    if (earlier !== null && performance.now() - earlier.atMs < staleMs) return earlier.why;
    const local = await inTime(
      forward.port,
      { limitMs: () => commandLimitMs(startLimitMs), stop: limits.signal },
      (cause): NoLink => {
        if (cause !== 'stopped') forward.fail(notStarted);
        return notStarted;
      },
    );
    if (typeof local !== 'number') return local;
    // Another program can have the port of a process that has ended.
    if (forward.ended !== null) return forward.ended.why;
    const link = await directConnector.connect('127.0.0.1', local, limits);
    if (link.kind !== 'open') return (await forward.failure()) ?? { kind: 'no-path', reason: link.reason };
    if (link.stream instanceof Socket) {
      endAfterFourLetters(link.stream);
      forward.watch(link.stream);
    }
    return { ...link, failure: () => forward.failure() };
  };
  return {
    connect,
    accepts: async (host, port, limits) => {
      const link = await connect(host, port, limits);
      if (link.kind !== 'open') return false;
      const failure = await link.failure();
      link.stream.destroy();
      return failure === null;
    },
    lastBreak: () => null,
  };
}

/** containerd passes on the end of a connection a second late, unless the other side has ended too. */
function endAfterFourLetters(socket: Socket): void {
  socket.once('data', () => socket.bytesWritten === 4 && socket.end());
}

class Forwards {
  readonly #place: SetPlace;
  readonly #all = new Map<string, Forward>();

  constructor(place: SetPlace) {
    this.#place = place;
  }

  readonly of = (host: string, port: number): Forward => {
    const [pod = ''] = host.split('.');
    const known = this.#all.get(`${pod}:${port}`);
    if (known?.isCurrent() === true) return known;
    const forward = new Forward(this.#place, pod, port, known?.ended ?? null);
    this.#all.set(`${pod}:${port}`, forward);
    return forward;
  };

  close(): Promise<void> {
    for (const forward of this.#all.values()) forward.end();
    return Promise.resolve();
  }
}

interface ForwardEnd {
  readonly atMs: number;
  readonly why: NoLink;
}

/** One `kubectl port-forward`. */
class Forward {
  /** The port on this machine. */
  readonly port: Promise<number | NoLink>;
  ended: ForwardEnd | null = null;
  /** The end of the process before it, until this one listens or ends. */
  earlier: ForwardEnd | null;
  /** The shell around `kubectl` ends it when its input closes. */
  readonly end: () => void;
  readonly #end: Promise<NoLink>;
  readonly #sockets = new Set<Socket>();
  #hasMissedAnswer = false;
  /** We have ended the process after a missed answer. That is no failure, so `ended` stays null and `#end` never resolves. */
  #isRetired = false;

  constructor(place: SetPlace, pod: string, port: number, earlier: ForwardEnd | null) {
    this.earlier = earlier;
    const command = [
      'kubectl',
      ...placeOptions(place),
      'port-forward',
      '--address=127.0.0.1',
      `pod/${pod}`,
      `:${port}`,
    ];
    const child = spawn('/bin/sh', ['-c', shellScript(untilInputEnds({})), 'sh', ...command], {
      detached: true,
      env: withoutSecrets(process.env),
    });
    this.end = () => void child.stdin.destroy();
    child.stdin.on('error', () => undefined);
    let [stdout, stderr] = ['', ''];
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = (stderr + text).slice(-4000)));
    this.#end = new Promise((resolve) => {
      const settle = (): void => {
        if (!this.#isRetired) resolve(this.fail(whyForwardEnded(stderr)));
      };
      child.on('error', settle).on('close', settle);
    });
    const listening = new Promise<number>((resolve) => {
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        stdout = (stdout + text).slice(-1000);
        const local = /Forwarding from 127\.0\.0\.1:(\d+) /.exec(stdout)?.[1];
        if (local !== undefined) resolve(Number(local));
      });
    });
    void listening.then(timeAnswer());
    this.port = Promise.race([listening, this.#end]).finally(() => (this.earlier = null));
    // It must not keep this process alive. While somebody waits for it, the timer of that limit does.
    child.unref();
    for (const pipe of child.stdio) if (pipe instanceof Socket) pipe.unref();
  }

  /** Ends the process, and returns the first reason that was given. */
  fail(why: NoLink): NoLink {
    this.end();
    this.ended ??= { atMs: performance.now(), why };
    return this.ended.why;
  }

  /** False: the next connection needs a new process, because this one can hang, or has ended `retryMs` ago. */
  isCurrent(): boolean {
    return this.ended === null ? !this.#hasMissedAnswer : performance.now() - this.ended.atMs < retryMs;
  }

  /** A slow server looks like a process that hangs. So the process keeps its other connections, and ends after the last one. */
  watch(socket: Socket): void {
    this.#sockets.add(socket);
    socket.once('close', (hadError) => {
      this.#sockets.delete(socket);
      const isGivenUp = !hadError && !socket.readableEnded;
      this.#hasMissedAnswer ||= isGivenUp && socket.bytesWritten > 0 && socket.bytesRead === 0;
      // Wait, because the owner of the socket now calls `failure`, and an error of `kubectl` can still be on its way.
      if (this.#hasMissedAnswer) setTimeout(() => this.#retireIfUnused(), retryMs).unref();
    });
  }

  #retireIfUnused(): void {
    if (this.#sockets.size > 0) return;
    this.#isRetired = true;
    this.end();
  }

  /** Null: the process has not failed. */
  failure(): Promise<NoLink | null> {
    return inTime(this.#end, { limitMs: errorWaitMs }, () => null);
  }
}

/** Explains the standard error of a `kubectl port-forward` that has ended. A refusal by the API server says nothing about the pod. */
export function whyForwardEnded(stderr: string): NoLink {
  if (/error forwarding port .*connection refused/i.test(stderr))
    return { kind: 'refused', reason: 'no program listens in the pod' };
  const { cause, reason } = explainKubectl(stderr);
  const hasNoPod = cause === 'not-found' || stderr.includes('pod is not running');
  return { kind: hasNoPod ? 'refused' : 'no-path', reason };
}
