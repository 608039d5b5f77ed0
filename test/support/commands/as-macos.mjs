// Stand-in for macOS as the operator's machine: node --import ./as-macos.mjs PROGRAM. The kernel and all other programs are still those
// of Linux. Only these differences exist, and only within this Node process:
// - `process.platform` is `darwin`.
// - Files in /proc can't be read.
// - There are no abstract sockets, and the path of a socket has at most 103 bytes.
// - Each process sees another host name, as on a laptop that moves between networks.
import { Buffer } from 'node:buffer';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import os from 'node:os';
import process from 'node:process';

/**
 * Calls `check` with the first argument before each call of a method.
 * @param {object} owner @param {string} name @param {(first: unknown) => void} check
 */
function guard(owner, name, check) {
  /** @type {unknown} */
  const original = Reflect.get(owner, name);
  if (typeof original !== 'function') throw new Error(`${name} is no function`);
  const method = original;
  /** @this {unknown} @param {unknown[]} args @returns {unknown} */
  function guarded(...args) {
    check(args.flat()[0]);
    return method.apply(this, args);
  }
  Reflect.set(owner, name, guarded);
}

/** @param {unknown} path */
function refuseProc(path) {
  if (typeof path === 'string' && path.startsWith('/proc/'))
    throw Object.assign(new Error(`ENOENT: ${path}`), { code: 'ENOENT' });
}

/** @param {unknown} address */
function refuseSocket(address) {
  const path = typeof address === 'object' && address !== null && 'path' in address ? address.path : address;
  if (typeof path === 'string' && (path.startsWith('\0') || Buffer.byteLength(path) > 103))
    throw new Error(`macOS has no such socket: ${JSON.stringify(path)}`);
}

Object.defineProperty(process, 'platform', { value: 'darwin' });
guard(fs, 'readFileSync', refuseProc);
guard(fs, 'readlinkSync', refuseProc);
guard(fs.promises, 'readFile', refuseProc);
guard(net.Server.prototype, 'listen', refuseSocket);
guard(net.Socket.prototype, 'connect', refuseSocket);
os.hostname = () => `laptop-${process.pid}.local`;
syncBuiltinESMExports();
