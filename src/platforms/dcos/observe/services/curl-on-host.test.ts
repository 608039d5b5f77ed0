import { expect, test } from 'vitest';
import * as z from 'zod';
import { localTransport } from '../../../../remote/local.js';
import { curlOnHost } from './curl-on-host.js';

test.each([
  [17 * 1024 * 1024, {}, 'answered'],
  [1000, { maxBytes: 1000 }, 'answered'],
  [1001, { maxBytes: 1000 }, 'silent'],
])('an answer of %i bytes with the limit %j is %s', async (bytes, limit, kind) => {
  const script = `head -c ${bytes - 1} /dev/zero | tr '\\0' ' '; printf '1\\n200'`;
  const options = { ...limit, stdin: '', timeoutMs: 20_000, signal: new AbortController().signal };
  expect((await curlOnHost(localTransport(), 'a', script, z.number(), options)).kind).toBe(kind);
});
