// Stand-in for a member with wrong answers: `fake-member.ts PORT NAME`. It runs until its standard input ends.

import { wrongAnswers, wrongMember } from '../../zookeeper/wrong-member.js';

const [port, name] = process.argv.slice(2);
const [, answer] = Object.entries(wrongAnswers).find(([one]) => one === name) ?? [];
if (answer === undefined) throw new Error(`there is no answer '${name}'`);
await wrongMember('127.0.0.1', Number(port), answer);
process.stdout.write('listening\n');
process.stdin.on('end', () => process.exit(0)).resume();
