import type { Parser } from '../parser.js';
import { hostParsers } from './any-host.js';
import { dcosParsers } from './dcos-hosts.js';
import { earlierReleaseParsers } from './earlier-releases.js';
import { fileParsers } from './files.js';
import { networkParsers } from './network.js';
import { operatorParsers } from './operator.js';
import { recoveryParsers } from './recovery.js';
import { zookeeperParsers } from './zookeeper-hosts.js';
import { kubernetesParsers } from './kubernetes.js';

/** Every parser of external input. coverage.test.ts compares them with the files of `src/`. */
export const parsers: readonly Parser[] = [
  ...networkParsers,
  ...hostParsers,
  ...zookeeperParsers,
  ...recoveryParsers,
  ...dcosParsers,
  ...fileParsers,
  ...operatorParsers,
  ...earlierReleaseParsers,
  ...kubernetesParsers,
];
