// Runs in the network of a lab. Writes through the masters in its first argument until SIGUSR2. Then it looks up each
// acknowledged write on the masters in its second argument, and prints the counts.

import { once } from 'node:events';
import { countLost, startWriters } from '../../../tools/bench/dcos/writers.js';

const [through = '', final = ''] = process.argv.slice(2);
const writers = startWriters(through.split(','));
const told = once(process, 'SIGUSR2');
process.stderr.write('writing\n');
await told;
const { acknowledged } = await writers.stop();
const lost = await countLost(acknowledged, final.split(','));
process.stdout.write(JSON.stringify({ acknowledged: acknowledged.length, lost }));
