import { expect, test } from 'vitest';
import { whyForwardEnded } from './port-forward.js';

test.each([
  [
    'refused',
    'E1230 03:50:41.1 1 portforward.go:424] "Unhandled Error" err="an error occurred forwarding 40001 -> 2181: error forwarding port 2181 to pod 1a, uid : failed to connect to localhost:2181 inside namespace, IPv4: dial tcp4 127.0.0.1:2181: connect: connection refused"\nerror: lost connection to pod',
  ],
  ['refused', 'error: unable to forward port because pod is not running. Current status=Pending'],
  ['refused', 'Error from server (NotFound): pods "zk-1" not found'],
  ['no-path', 'Unable to connect to the server: dial tcp 10.77.0.1:6443: connect: connection refused'],
  [
    'no-path',
    'error: error upgrading connection: error dialing backend: dial tcp 10.0.0.4:10250: connect: connection refused',
  ],
  ['no-path', 'error: lost connection to pod'],
  ['refused', 'bash: connect: Connection refused\ncommand terminated with exit code 1'],
  ['no-path', 'proxyconnect tcp: dial tcp 10.0.0.4:3128: connect: connection refused'],
  ['no-path', ''],
])('only the pod itself shows a stopped server: %s after %j', (kind, stderr) => {
  expect(whyForwardEnded(stderr).kind).toBe(kind);
});
