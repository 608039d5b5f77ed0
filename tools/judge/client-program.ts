// The process of the judge's client: `client-program.ts write|read TARGET`. It prints its result as one line of JSON.
// `write` prints an empty line at its first acknowledged write, and ends when its standard input ends.

import { setMaxListeners } from 'node:events';
import { targetSchema } from './ledger.js';
import { readTree } from './read-tree.js';
import { writeLoad } from './write-load.js';

const [verb, json = ''] = process.argv.slice(2);
const target = targetSchema.parse(JSON.parse(json));
if (verb === 'write') {
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  process.stdin.on('end', () => stop.abort()).resume();
  console.log(JSON.stringify(await writeLoad(target, stop.signal, () => console.log())));
} else {
  console.log(JSON.stringify(await Promise.all(target.addresses.map((member) => readTree(member, target)))));
}
