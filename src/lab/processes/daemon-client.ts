// Client of a lab's daemon: sends orders, and owns the lab.

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { firstLine } from './first-line.js';
import { daemonAddress, daemonPort, readDaemonAccess } from './lab-files.js';

/**
 * Answer of the daemon. `down`: the server does not run. `gone`: no daemon, and therefore no server of this
 * lab, is running.
 */
export type DaemonAnswer =
  | { readonly kind: 'ok'; readonly text: string }
  | { readonly kind: 'refused' | 'down'; readonly reason: string }
  | { readonly kind: 'gone' };

/** Reads a line of the daemon: `ok [TEXT]`, or `no`, `down` or `foreign` with a reason. */
export function readAnswer(line: string): DaemonAnswer {
  const [verdict, ...words] = line.split(' ');
  const text = words.join(' ');
  if (verdict === 'ok') return { kind: 'ok', text };
  // Another lab could have the subnet by now. Its daemon refuses our token.
  if (verdict === 'foreign') return { kind: 'gone' };
  return { kind: verdict === 'down' ? 'down' : 'refused', reason: text };
}

/** Result of an order. `down`: it needs a server that runs. */
export type OrderResult =
  { readonly kind: 'done' } | { readonly kind: 'refused' | 'down'; readonly reason: string };

/** What an answer means for the lab in this folder. */
export function orderResult(answer: DaemonAnswer, directory: string): OrderResult {
  if (answer.kind === 'ok') return { kind: 'done' };
  return answer.kind === 'gone' ? { kind: 'refused', reason: `the lab in ${directory} is down` } : answer;
}

/** Ownership of a lab. It lasts as long as the connection, so it ends with this process. */
export interface LabOwnership {
  /** Gives up the ownership. Without another owner, the lab lingers and then ends. */
  release(): void;
}

/** Sends one order, such as `kill 10.10.0.149`. Rejects when the daemon is running but does not answer. */
export async function orderDaemon(directory: string, order: string): Promise<DaemonAnswer> {
  const reply = await send(directory, order);
  reply.socket?.destroy();
  return reply.answer;
}

/** Ends the lab. Afterwards no server and no daemon is left. */
export async function endDaemon(directory: string): Promise<DaemonAnswer> {
  const { answer, socket } = await send(directory, 'end');
  if (answer.kind === 'ok' && socket?.closed === false) await once(socket, 'close');
  return answer;
}

/** Owns the lab from now on. Null when no daemon is running. */
export async function ownLab(directory: string): Promise<LabOwnership | null> {
  const { answer, socket } = await send(directory, 'own');
  if (answer.kind !== 'ok' || socket === undefined) return null;
  socket.unref();
  return { release: () => void socket.destroy() };
}

interface Reply {
  readonly answer: DaemonAnswer;
  readonly socket?: Socket;
}

/** A daemon that is about to exit can still accept a connection. Every order can be sent twice. */
const maxTries = 20;
const pollMs = 50;

async function send(directory: string, order: string): Promise<Reply> {
  for (let tries = 1; ; tries += 1) {
    const reply = await sendOnce(directory, order);
    if (reply !== null) return reply;
    if (tries === maxTries)
      throw new Error(`the daemon of ${directory} closed the connection without an answer`);
    await new Promise((wake) => setTimeout(wake, pollMs));
  }
}

/** Null when the connection was accepted and closed without an answer. */
async function sendOnce(directory: string, order: string): Promise<Reply | null> {
  const daemon = await readDaemonAccess(directory);
  if (daemon === null) return { answer: { kind: 'gone' } };
  const socket = connect({ host: daemonAddress(daemon.subnet), port: daemonPort });
  let refused = false;
  socket.on('error', (error) => {
    refused ||= 'code' in error && error.code === 'ECONNREFUSED';
  });
  socket.write(`${daemon.token} ${order}\n`);
  const line = await firstLine(socket);
  if (refused) return { answer: { kind: 'gone' } };
  return line === null ? null : { answer: readAnswer(line), socket };
}
