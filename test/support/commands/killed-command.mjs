// The command line, ended by `kill -9` right after a journal record: node killed-command.mjs '{"begins":"step-acted"}' ARGS… It dies
// at the first record that begins with this text and is not in the list `survived`. Its last line of output names the record.
import { writeSync } from 'node:fs';
import process from 'node:process';

const built = new URL('../../../dist/main.js', import.meta.url).href;
/** @type {typeof import('../../../src/cli/main.js')} */
const { main, processTerminal } = await import(built);

const [, , point = '{}', ...args] = process.argv;
/** @type {{ readonly begins: string | string[], readonly survived?: readonly string[] }} */
const { begins, survived = [] } = JSON.parse(point);
/** Steps by id. A resumed run gives the same step a new id. @type {Map<string, string>} */
const steps = new Map();
/** @param {import('../../../src/engine/journal/events.js').JournalRecord} record */
const onRecord = (record) => {
  if (record.kind === 'step-intent') steps.set(record.step.id, `${record.step.kind} ${record.step.host}`);
  const id = 'step' in record ? record.step.id : 'id' in record ? record.id : '';
  const name = `${record.kind} ${steps.get(id) ?? id}`.trim();
  if (![begins].flat().some((text) => name.startsWith(text)) || survived.includes(name)) return;
  writeSync(1, `\n${name}`);
  process.kill(process.pid, 'SIGKILL');
};
process.exitCode = await main(args, { ...processTerminal(), onRecord });
