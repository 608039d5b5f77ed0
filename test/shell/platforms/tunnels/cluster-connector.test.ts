// A real sshd on this machine. The name `member.invalid` has no address, so only `ssh_config` leads to it.

import { execFileSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import { createSecureContext, createServer as createTlsServer } from 'node:tls';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { listening } from '../../../support/network/local-servers.js';
import { freePort, sshdMissing, testSshd } from '../../../support/zookeeper/ssh-server.js';
import { requestText } from '../../../../src/clients/http.js';
import { plainAccess } from '../../../../src/clients/zookeeper/access.js';
import { sendFourLetterWord } from '../../../../src/clients/zookeeper/four-letter.js';
import { observeService } from '../../../../src/clients/zookeeper/observe-service.js';
import { conditionOf, hasNoPath } from '../../../../src/model/member-condition.js';
import { sshTransport } from '../../../../src/remote/ssh.js';
import { withConnections } from '../../../../src/servers/host/connections/connections.js';
import { connectorOver } from '../../../../src/servers/host/connections/cluster-connector.js';
import { directConnector } from '../../../../src/clients/connector.js';

const member = 'member.invalid';
const limits = { timeoutMs: 10_000, signal: new AbortController().signal };
const imok = { kind: 'answered', text: 'imok' };

async function serve(server: Server): Promise<number> {
  onTestFinished(() => void server.close());
  return listening(server);
}

function answerImok(socket: Socket): void {
  socket.on('error', () => undefined).once('data', () => socket.end('imok'));
}

/** The network between this machine and sshd. It can hold all packets back, or refuse connections. */
async function networkTo(port: number) {
  const sockets = new Set<Socket>();
  let isRefusing = false;
  const relay = createServer({ noDelay: true }, (near) => {
    if (isRefusing) return void near.destroy();
    const far = connect({ port, host: '127.0.0.1', noDelay: true });
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from
        .on('data', (chunk) => to.write(chunk))
        .on('error', () => undefined)
        .on('close', () => to.destroy());
    }
  });
  onTestFinished(() => sockets.forEach((socket) => socket.destroy()));
  return {
    port: await serve(relay),
    hold: () => sockets.forEach((socket) => socket.pause()),
    cut: () => {
      isRefusing = true;
      sockets.forEach((socket) => socket.destroy());
    },
    heal: () => {
      isRefusing = false;
      sockets.forEach((socket) => socket.resume());
    },
  };
}

async function setUp(...sshdSettings: readonly string[]) {
  const sshd = await testSshd(['127.0.0.1'], sshdSettings);
  const network = await networkTo(sshd.port);
  const configFile = join(sshd.folder, 'aliases');
  const alias = `Host ${member}\n  HostName 127.0.0.1\n  Port ${network.port}\n  HostKeyAlias [127.0.0.1]:${sshd.port}\n`;
  writeFileSync(configFile, alias + readFileSync(sshd.configFile, 'utf8'), { mode: 0o600 });
  const transport = sshTransport({ configFile, sudo: 'none' });
  onTestFinished(async () => {
    network.heal();
    await transport.close();
    await sshd.end();
  });
  const connector = connectorOver(transport);
  const access = plainAccess(connector);
  const ruok = (host: string, port: number, timeoutMs = limits.timeoutMs) =>
    sendFourLetterWord(host, port, 'ruok', { timeoutMs, access });
  return { sshd, network, transport, connector, access, ruok };
}

/** A test that is one operation, and gets the notices about its tunnels. */
function withNotices(work: (notices: readonly unknown[]) => Promise<void>): () => Promise<void> {
  const notices: unknown[] = [];
  return () =>
    withConnections(
      () => work(notices),
      (notice) => void notices.push(notice),
    );
}

describe.skipIf(sshdMissing !== null)('the connector to a cluster', () => {
  test(
    'needs no login for a port that answers directly, also after its server has stopped',
    withNotices(async (notices) => {
      const { sshd, ruok } = await setUp();
      const server = createServer(answerImok);
      const port = await serve(server);
      expect(await ruok('127.0.0.1', port)).toEqual(imok);
      server.close();
      expect(await ruok('127.0.0.1', port)).toMatchObject({ kind: 'refused' });
      expect({ logins: sshd.logins(), notices }).toEqual({ logins: 0, notices: [] });
    }),
  );

  test(
    'reaches closed ports in the connection of the commands, and says so once',
    withNotices(async (notices) => {
      const { sshd, transport, connector, ruok } = await setUp();
      const port = await serve(createServer(answerImok));
      const httpPort = await serve(
        createHttpServer((request, response) => response.end(request.headers.host)),
      );
      expect(await Promise.all([1, 2, 3, 4].map(() => ruok(member, port)))).toEqual([imok, imok, imok, imok]);
      const place = `${member}:${httpPort}`;
      expect(await requestText(`http://${place}/`, { ...limits, connector })).toEqual({
        kind: 'answered',
        value: place,
      });
      expect(await transport.run(member, 'true', limits)).toMatchObject({ status: 0 });
      expect({ logins: sshd.logins(), notices }).toEqual({ logins: 1, notices: [{ host: member, port }] });
    }),
  );

  test('gives other users no way into a tunnel', async () => {
    const { ruok } = await setUp();
    const port = await serve(createServer(answerImok));
    const before = new Set(readFileSync('/proc/net/unix', 'utf8').split(/\s/));
    expect(await ruok(member, port)).toEqual(imok);
    const sockets = readFileSync('/proc/net/unix', 'utf8').match(/\/\S*\/succession-\w+\/c\d+\.f\d+/g) ?? [];
    const own = sockets.filter((path) => !before.has(path));
    expect(own).not.toEqual([]);
    for (const path of own) expect(statSync(dirname(path)).mode & 0o077).toBe(0);
  });

  test('tells a stopped server from one that runs, before and after its first answer', async () => {
    const { connector, ruok } = await setUp();
    const port = await freePort('127.0.0.1');
    expect(await ruok(member, port)).toMatchObject({ kind: 'refused' });
    const server = createServer(answerImok).listen(port, '127.0.0.1');
    await vi.waitFor(async () => expect(await ruok(member, port)).toEqual(imok), 20_000);
    expect(await connector.accepts(member, port, limits)).toBe(true);
    server.close();
    expect(await ruok(member, port)).toMatchObject({ kind: 'refused' });
    expect(await connector.accepts(member, port, limits)).toBe(false);
    expect(await requestText(`http://${member}:${port}/`, { ...limits, connector })).toMatchObject({
      kind: 'refused',
    });
  });

  test('does not take a server that closes the connection for a stopped one', async () => {
    const { ruok } = await setUp();
    const port = await serve(createServer((socket) => socket.on('error', () => undefined).end()));
    expect(await ruok(member, port)).toEqual({ kind: 'answered', text: '' });
  });

  test.each([
    [member, imok],
    ['localhost', { kind: 'insecure', reason: expect.stringContaining('does not name it') as string }],
  ])(
    'checks the name of the member, not the end of the tunnel: a certificate for %s',
    async (name, answer) => {
      const { sshd, connector } = await setUp();
      const file = join(sshd.folder, 'server.pem');
      const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', file];
      const names = ['-subj', '/CN=test', '-addext', `subjectAltName=DNS:${name}`];
      const cert = execFileSync('openssl', ['req', '-x509', ...key, ...names], { stdio: 'pipe' });
      const port = await serve(createTlsServer({ cert, key: readFileSync(file) }, answerImok));
      const tls = { context: createSecureContext({ ca: cert }), checksNames: true, sessions: new Map() };
      const access = async () => ({ connector, tls, digest: null, sasl: null });
      expect(await sendFourLetterWord(member, port, 'ruok', { ...limits, access })).toEqual(answer);
    },
  );

  test('does not take a stopped server for a failed TLS handshake', async () => {
    const { connector, ruok } = await setUp();
    const server = createServer(answerImok);
    const port = await serve(server);
    expect(await ruok(member, port)).toEqual(imok);
    const tls = { context: createSecureContext(), checksNames: true, sessions: new Map() };
    const options = { ...limits, access: async () => ({ connector, tls, digest: null, sasl: null }) };
    server.close();
    expect(await sendFourLetterWord(member, port, 'ruok', options)).toMatchObject({ kind: 'refused' });
  });

  test('reaches other hosts from a gateway, and does not log in to them', async () => {
    const { sshd, connector } = await setUp();
    const port = await serve(createHttpServer((_, response) => response.end('x'.repeat(3_000_000))));
    // A stand-in for a firewall: sshd and this process are on one machine.
    const direct = vi
      .spyOn(directConnector, 'connect')
      .mockResolvedValue({ kind: 'refused', reason: 'firewall' });
    onTestFinished(() => direct.mockRestore());
    const answer = await requestText(`http://127.0.0.1:${port}/`, {
      ...limits,
      connector: connector.through([member]),
    });
    expect(answer.kind === 'answered' && answer.value.length).toBe(3_000_000);
    expect(sshd.logins()).toBe(1);
  });

  test.each(['AllowTcpForwarding no', 'PermitOpen 127.0.0.1:1'])('names forbidden forwarding: %s', (line) =>
    withNotices(async (notices) => {
      const { access } = await setUp(line);
      const port = await serve(createServer(answerImok));
      const service = await observeService(member, port, { ...limits, access });
      expect(hasNoPath(conditionOf({ report: service }))).toBe(true);
      expect(service.evidence).toContain(`sshd on ${member} forbids forwarding`);
      expect(notices).toEqual([]);
    })(),
  );

  test('names a forbidden name if the server does not listen on localhost', async () => {
    const port = await freePort('127.0.0.1');
    const { access } = await setUp(`PermitOpen localhost:${port}`);
    const { evidence } = await observeService(member, port, { ...limits, access });
    expect(evidence).toContain(`forbids forwarding to ${member}:${port}`);
  });

  test('a stopped server stays a stopped server where forwarding is forbidden', async () => {
    const { access } = await setUp('AllowTcpForwarding no');
    const service = await observeService('127.0.0.1', await freePort('127.0.0.1'), { ...limits, access });
    expect(service).toMatchObject({ port: 'refused', isStatusUnknown: false });
  });

  test.each(['hold', 'cut'] as const)('a broken tunnel is unknown, and returns: %s', async (fault) => {
    const { network, connector, access, ruok } = await setUp();
    const port = await serve(createServer(answerImok));
    expect(await ruok(member, port)).toEqual(imok);
    const beforeMs = performance.now();
    network[fault]();
    await vi.waitFor(() => expect(connector.lastBreak(member, port)?.toMs).toBe(Infinity), 20_000);
    const service = await observeService(member, port, { timeoutMs: 500, access });
    expect(hasNoPath(conditionOf({ report: service })), service.evidence).toBe(true);
    network.heal();
    await vi.waitFor(async () => expect(await ruok(member, port)).toEqual(imok), 20_000);
    await vi.waitFor(() => expect(connector.lastBreak(member, port)?.toMs).toBeLessThan(Infinity), 20_000);
    expect(connector.lastBreak(member, port)?.toMs).toBeGreaterThan(beforeMs);
  });

  test('a refused login is not repeated for each question', async () => {
    const { sshd, ruok } = await setUp();
    writeFileSync(join(sshd.folder, 'authorized_keys'), '');
    const port = await serve(createServer(answerImok));
    const refused = { kind: 'no-path', reason: expect.stringContaining('refused the login') as string };
    expect(await ruok(member, port)).toEqual(refused);
    writeFileSync(join(sshd.folder, 'authorized_keys'), readFileSync(join(sshd.folder, 'key.pub')));
    expect(await ruok(member, port)).toEqual(refused);
  });
});
