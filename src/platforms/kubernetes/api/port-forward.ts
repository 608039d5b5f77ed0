// Connects to the ports of pods through the API server. It opens no port on this machine.
//
// The node accepts each connection, also to a closed port. Only the error that follows tells a stopped server from a broken path.
// That error ends the whole forward, so each port of each pod has one of its own.
//
// A forward can also hang, as when several connections fail while a pod ends: it accepts connections, and never answers. So a
// forward that has left a request unanswered gets no further connection.
//
// Each user of a machine can connect to the port of `kubectl port-forward`. So this file forwards ports itself, through a
// `kubectl proxy` on a private Unix socket. It uses SPDY, because WebSockets need a request to the API server for each connection.
// `kubectl proxy` does not send that protocol through the operator's proxy, so there each connection needs a `kubectl exec`.

import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { type Connector, isAccepted, type Link, type NoLink } from '../../../clients/connector.js';
import { sharedByOperation } from '../../../servers/host/connections/connections.js';
import { inTime, withLimit } from '../../../time/limit.js';
import { commandLimitMs, timeAnswer } from '../../../time/pace.js';
import type { SetPlace } from '../cluster-file.js';
import { type ApiAccess, apiAccess } from './api-access.js';
import { type PodPort, relayByExec } from './exec-relay.js';
import { requestForward } from './forward-request.js';
import { ForwardStreams } from './forward-streams.js';
import { apiPath, explainKubectl } from './kubectl.js';

/** For the start of `kubectl`, which does not count against the limit of a connection. */
const startLimitMs = 15_000;
/** A gate asks several times a second. A failure counts for this long before another process starts. */
const retryMs = 1000;
/** While that process starts, the failure counts for this long. A client then tries another member, and does not wait. */
export const staleMs = 3000;
/** The error and the end of a connection can arrive in either order. */
const errorWaitMs = 200;

const notStarted: NoLink = { kind: 'no-path', reason: 'kubectl has not reached the pod in time' };

/** The connections of the present operation to the pods of this namespace. A host is a pod, or a name that begins with it. */
export function podConnector(place: SetPlace, container: string): Connector {
  const { of } = sharedByOperation(Forwards, JSON.stringify(place), () => new Forwards(place));
  const connect: Connector['connect'] = async (host, port, limits) => {
    const [pod = ''] = host.split('.');
    const forward = of({ pod, container, port });
    const { earlier } = forward;
    if (earlier !== null && performance.now() - earlier.atMs < staleMs) return earlier.why;
    const opening = forward.open();
    return inTime(
      opening,
      { limitMs: () => commandLimitMs(startLimitMs), stop: limits.signal },
      (cause): NoLink => {
        if (cause !== 'stopped') forward.fail(notStarted);
        void opening.then(isAccepted);
        return notStarted;
      },
    );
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

class Forwards {
  readonly #place: SetPlace;
  readonly #access: ApiAccess;
  readonly #all = new Map<string, Forward>();

  constructor(place: SetPlace) {
    this.#place = place;
    this.#access = apiAccess(place);
  }

  readonly of = (target: PodPort): Forward => {
    const key = `${target.pod}:${target.port}`;
    const known = this.#all.get(key);
    if (known?.isCurrent() === true) return known;
    const forward = new Forward(this.#place, this.#access, target, known?.ended ?? null);
    this.#all.set(key, forward);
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

/** Null: the forward has failed. */
type OpenStream = () => Promise<Duplex | null> | Duplex | null;

/** The connections to one port of one pod, until the first error. */
class Forward {
  ended: ForwardEnd | null = null;
  /** The end of the forward before it, until this one has started or ended. */
  earlier: ForwardEnd | null;
  readonly #started: Promise<OpenStream>;
  readonly #life = new AbortController();
  readonly #streams = new Set<Duplex>();
  #socket: Socket | null = null;
  #hasMissedAnswer = false;

  constructor(place: SetPlace, access: ApiAccess, target: PodPort, earlier: ForwardEnd | null) {
    this.earlier = earlier;
    this.#started = this.#start(place, access, target).finally(() => (this.earlier = null));
  }

  async open(): Promise<Link | NoLink> {
    const openStream = await this.#started;
    const stream = this.#life.signal.aborted ? null : await openStream();
    if (stream === null) return this.ended?.why ?? notStarted;
    this.#watch(stream);
    return { kind: 'open', stream, failure: () => this.#failure() };
  }

  /** Ends its processes and connections. That is no failure, so `ended` stays as it is. */
  end(): void {
    this.#life.abort();
    this.#socket?.destroy();
  }

  /** Only the first reason counts. */
  fail(why: NoLink): void {
    if (!this.#life.signal.aborted) this.ended = { atMs: performance.now(), why };
    this.end();
  }

  /** False: the next connection needs a new forward, because this one can hang, or has ended `retryMs` ago. */
  isCurrent(): boolean {
    return this.ended === null ? !this.#hasMissedAnswer : performance.now() - this.ended.atMs < retryMs;
  }

  async #start(place: SetPlace, access: ApiAccess, target: PodPort): Promise<OpenStream> {
    const [{ signal }, answered] = [this.#life, timeAnswer()];
    const fail = (error: string): void => this.fail(whyForwardEnded(error));
    const answer = await access.start(
      (start) => requestForward(start, apiPath(place, `pods/${target.pod}`), signal),
      ({ kind }) => kind === 'unauthorized',
    );
    switch (answer.kind) {
      case 'failed':
      case 'unauthorized':
        fail(answer.error);
        return () => null;
      case 'impassable':
        return () => relayByExec(access, target, signal, fail);
      case 'upgraded': {
        answered();
        this.#socket = answer.socket;
        const streams = new ForwardStreams(answer.socket, target.port, fail);
        return () => streams.open(() => (this.#hasMissedAnswer = true));
      }
    }
  }

  /** A slow server looks like a forward that hangs. So the forward keeps its other connections, and ends after the last one. */
  #watch(stream: Duplex): void {
    this.#streams.add(stream);
    this.#socket?.ref();
    stream.once('close', () => {
      this.#streams.delete(stream);
      if (this.#streams.size === 0) this.#socket?.unref();
      // Wait, because the owner of the stream now calls `failure`, and an error can still be on its way.
      if (this.#hasMissedAnswer) setTimeout(() => this.#streams.size === 0 && this.end(), retryMs).unref();
    });
  }

  /** Null: the forward has not failed. */
  async #failure(): Promise<NoLink | null> {
    await withLimit({ limitMs: errorWaitMs, stop: this.#life.signal }, ({ ended }) => ended);
    return this.ended?.why ?? null;
  }
}

/** Explains an error of the node, of `kubectl`, or of relay.sh. A refusal by the API server says nothing about the pod. */
export function whyForwardEnded(error: string): NoLink {
  if (/(?:error forwarding port |^bash: connect: ).*connection refused|container not found/im.test(error))
    return { kind: 'refused', reason: 'no program listens in the pod' };
  const { cause, reason } = explainKubectl(error);
  const hasNoPod = cause === 'not-found' || error.includes('pod is not running');
  return { kind: hasNoPod ? 'refused' : 'no-path', reason };
}
