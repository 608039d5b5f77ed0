// Inputs that once broke a parser.

import { parsers } from './parsers/all.js';

type Found = readonly [parser: string, what: string, input: string];

/** A valid input of the parser with one change. */
function changed(parser: string, what: string, from: string, to: string): Found {
  const seed = parsers.find(({ name }) => name === parser)?.seeds.find((text) => text.includes(from));
  if (seed === undefined) throw new Error(`no input of ${parser} contains ${from}`);
  return [parser, what, seed.replace(from, () => to)];
}

const processes = 'processes of a ZooKeeper host';

/** The parser, what is special, and the input. */
export const foundInputs: readonly Found[] = [
  changed('texts, counts and flags of a host', 'one key 100,000 times', 'b=2\n', 'b=2\n'.repeat(100_000)),
  changed('challenge of DIGEST-MD5', 'a long word', 'realm', `${'l'.repeat(300_000)}\rrealm`),
  changed('report of an action', 'a code that all objects have', '=write', '=constructor'),
  changed('owners of files', 'NUL in a name', 'a:b', '\0:b'),
  changed(processes, 'an escaped NUL in dataDir', 'dataDir=/d', 'dataDir=/\\u0000d'),
  changed(processes, 'an escaped NUL in a host name', '=b:1:2', '=b\\u0000b:1:2'),
  changed(
    'what the next start of a member depends on',
    'an escaped NUL in its own name',
    'server.1=a',
    'server.1=\\u0000a',
  ),
  changed(processes, 'NUL in a path', 'configuration=/z', 'configuration=/\0'),
  changed(processes, 'NUL in the file of a unit', '/lib/zk.service', '/lib/zk.s\0ervice'),
  changed(processes, 'a long control group', 'system.slice', `${'e'.repeat(300_000)}\r`),
  changed('user.config.yaml of a master', 'a key that all objects have', 'b: true', 'constructor: true'),
];
