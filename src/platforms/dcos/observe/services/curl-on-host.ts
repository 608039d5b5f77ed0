import type * as z from 'zod';
import {
  type HttpOptions,
  type HttpAnswer,
  parseBody,
  statusFault,
  usualAnswerBytes,
} from '../../../../clients/http.js';
import type { Address } from '../../../../model/ensemble.js';
import type { Transport } from '../../../../remote/transport.js';

/**
 * Runs a script on a host that sends one request with curl. The script prints the answer, and its HTTP status
 * in the last line (`-w '\n%{http_code}'`). The answer has the same size limit as in a direct request. Never
 * rejects.
 */
export async function curlOnHost<T>(
  transport: Transport,
  address: Address,
  script: string,
  schema: z.ZodType<T>,
  {
    timeoutMs,
    signal,
    stdin,
    maxBytes = usualAnswerBytes,
  }: Pick<HttpOptions, 'timeoutMs' | 'signal' | 'maxBytes'> & { readonly stdin: string },
): Promise<HttpAnswer<T>> {
  const result = await transport.run(address, script, {
    stdin,
    timeoutMs: timeoutMs + 2000,
    signal,
    maxBytes: maxBytes + '\n200'.length,
  });
  if (result.kind === 'unknown') return { kind: 'silent', reason: result.reason };
  const reason = result.stderr.trim().slice(-200) || `curl ends with status ${result.status}`;
  if (result.status !== 0) return { kind: result.status === 7 ? 'refused' : 'silent', reason };
  const end = result.stdout.lastIndexOf('\n');
  const fault = statusFault(Number(result.stdout.slice(end + 1)));
  return fault ?? parseBody(result.stdout.slice(0, end), schema);
}
