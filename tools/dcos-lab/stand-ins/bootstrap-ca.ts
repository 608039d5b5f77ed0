// Stand-in for `dcos-bootstrap-ca serve` on the bootstrap node (mesosphere/dcos-bootstrap-ca): signs the certificates of
// Exhibitor. Like the original, it shows its root certificate, keeps the preshared key that it had at its start, and checks
// that key before the rest of a request.
//
// Differs from DC/OS: it reads genconf/ca/psk itself. A request has an address in place of a CSR, and gets complete key pairs.

import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { readText, say, thisHost } from './host/host.js';
import { makeCertificate } from './web/certificates.js';
import { parseRecord, textOf } from './web/json.js';
import { type Answer, type Call, json, plain, serve } from './web/serve.js';

const host = thisHost('dcos-bootstrap-ca');
const authority = {
  certificate: readFileSync('genconf/ca/root-cert.pem', 'utf8'),
  key: readFileSync('genconf/ca/root-key.pem', 'utf8'),
};
const presharedKey = (readText('genconf/ca/psk') ?? '').replace(/\n+$/, '');
const days = 3650;
await serve(host.everywhere, 443, answer, { key: authority.key, cert: authority.certificate });
say(`port 443, for ${host.address}`);

async function answer({ method, path, body }: Call): Promise<Answer> {
  if (path !== '/csr/v1/sign') return plain('a bootstrap CA\n', 200);
  if (method !== 'POST') return plain('only POST\n', 405);
  const request = parseRecord(body);
  // Without a key of its own, the original accepts only requests without a key.
  if (textOf(request, 'psk') !== presharedKey) return plain('wrong key\n', 401);
  const address = textOf(request, 'csr');
  if (isIP(address) === 0) return plain('no valid request\n', 400);
  const sans = [`IP:${address}`, 'IP:127.0.0.1', 'DNS:localhost', 'DNS:exhibitor'];
  const [server, client] = await Promise.all(
    ['server', 'client'].map((commonName) => makeCertificate(authority, { commonName, names: sans, days })),
  );
  return json({ server, client });
}
