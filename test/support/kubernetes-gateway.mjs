// Stands before the API server of the lab: node kubernetes-gateway.mjs STATE_FOLDER
//
// Port 7443 serves the API only under the path /k8s/c-1, as Rancher does. Port 7444 does the same, but passes no SPDY. Port
// 7445 is a proxy that leads each name to the API server.

import { readFileSync } from 'node:fs';
import * as http from 'node:http';
import * as https from 'node:https';
import * as net from 'node:net';
import { pipeline } from 'node:stream';
import * as tls from 'node:tls';

const [key, cert] = ['key', 'cert'].map((name) => readFileSync(`${process.argv[2]}/${name}.pem`));
const api = { host: '10.77.0.1', port: 6443, ca: cert };
/** @param {http.IncomingMessage} request */
const pathOf = ({ url = '' }) => (url.startsWith('/k8s/c-1/') ? url.slice('/k8s/c-1'.length) : '/api/none');
/** @param {(NodeJS.ReadableStream | NodeJS.WritableStream)[]} streams */
const join = (...streams) => pipeline(streams, () => undefined);

for (const port of [7443, 7444])
  https
    .createServer({ key, cert }, (request, response) => {
      const { method, headers } = request;
      /** @param {http.IncomingMessage} answer */
      const passOn = (answer) => join(answer, response.writeHead(answer.statusCode ?? 502, answer.headers));
      join(request, https.request({ ...api, method, headers, path: pathOf(request) }, passOn));
    })
    .on('upgrade', (request, socket) => {
      socket.on('error', () => undefined);
      if (port === 7444 && request.headers.upgrade !== 'websocket') {
        socket.end('HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n');
        return;
      }
      const server = tls.connect(api);
      const headers = request.rawHeaders.map((text, at) => text + (at % 2 === 0 ? ': ' : '\r\n')).join('');
      server.write(`${request.method} ${pathOf(request)} HTTP/1.1\r\n${headers}\r\n`);
      join(socket, server, socket);
    })
    .listen(port, api.host);

http
  .createServer()
  .on('connect', (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    join(socket, net.connect(api), socket);
  })
  .listen(7445, api.host, () => process.stdout.write('listens\n'));
