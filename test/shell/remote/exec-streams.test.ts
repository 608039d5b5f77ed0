// The streams of `kubectl exec`, with a stand-in that loses what is on its way when one side ends.

import { createHash, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { PassThrough, Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { execTransport } from '../../../src/platforms/kubernetes/api/exec-transport.js';
import { storedSet } from '../../support/kubernetes-objects.js';
import { standInProgram } from '../../support/stand-in-program.js';

const options = { timeoutMs: 50_000, signal: new AbortController().signal };
const exec = execTransport(storedSet().kubernetes, 'zookeeper');
const content = randomBytes(1_000_000);

/** The standard input and output arrive 200 ms late. Of the output, at most `outputBytes` arrive. */
function lossyKubectl(outputBytes = Infinity): string {
  const path = standInProgram(
    'kubectl',
    `case " $* " in *" exec "*) exec ${process.execPath} "$0.cjs" "$@" ;; esac; exit 1`,
  );
  const program = `
    const [shell, ...words] = process.argv.slice(process.argv.indexOf('--') + 1);
    const pod = require('node:child_process').spawn(shell, words, { stdio: ['pipe', 'pipe', 'inherit'] });
    let left = ${outputBytes};
    pod.stdin.on('error', () => {});
    process.stdin.on('data', (chunk) => setTimeout(() => pod.stdin.write(chunk), 200));
    // Short inputs fit into the buffers.
    process.stdin.on('end', () => process.stdin.bytesRead > 65536 ? pod.stdin.end() : setTimeout(() => pod.stdin.end(), 200));
    pod.stdout.on('data', (chunk) => setTimeout(() => {
      process.stdout.write(chunk.subarray(0, Math.min(left, chunk.length)));
      if ((left -= chunk.length) < 0) process.exit(0);
    }, 200));
    pod.on('exit', () => process.exit(0));`;
  writeFileSync(`${path}.cjs`, program);
  writeFileSync(`${path}.data`, content);
  return `${path}.data`;
}

async function download(command: string) {
  const output = new PassThrough();
  return Promise.all([
    exec.run('zk-0', command, { ...options, output }).finally(() => output.end()),
    buffer(output),
  ]);
}

test('the command waits until its output has arrived', async () => {
  const [result, bytes] = await download(`cat ${lossyKubectl()}; echo said >&2; exit 3`);
  expect(result).toEqual({ kind: 'exited', status: 3, stdout: '', stderr: 'said\n' });
  expect(bytes.equals(content)).toBe(true);
});

test('an output can end like the start of the last line of the wrapper', async () => {
  lossyKubectl();
  const [, bytes] = await download('printf succession-');
  expect(bytes.toString()).toBe('succession-');
});

// The first line of the wrapper has 28 bytes.
test.each([900_000, 1_000_028 + 20])('an output that ends after %i bytes is no success', async (arriving) => {
  const [result, bytes] = await download(`cat ${lossyKubectl(arriving)}`);
  expect(result).toMatchObject({ kind: 'unknown', cause: 'lost' });
  expect(bytes.equals(content.subarray(0, bytes.length))).toBe(true);
});

test('the input stays open until the command has read it', async () => {
  lossyKubectl();
  const streams = { input: Readable.from([content]), inputBytes: content.length };
  expect(await exec.run('zk-0', 'sha256sum', { ...options, ...streams })).toMatchObject({
    status: 0,
    stdout: `${createHash('sha256').update(content).digest('hex')}  -\n`,
  });
});

test('a command that refuses its input ends', async () => {
  lossyKubectl();
  const input = new PassThrough();
  input.write(content);
  expect(await exec.run('zk-0', 'exit 20', { ...options, input, inputBytes: 10 ** 9 })).toMatchObject({
    status: 20,
  });
});
