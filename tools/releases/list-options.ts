// Prints the options of the release in a folder. It runs in that folder, with the release's own packages.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { optionLines } from './option-lines.js';

const [, , folder = '.'] = process.argv;
const registry = join(folder, 'src/platforms/registry.ts');
if (existsSync(registry)) await import(registry);
// oxlint-disable-next-line typescript/no-unsafe-assignment -- every release has this function
const release: {
  buildProgram: (terminal: object, end: () => void, argv: null) => Command | Promise<Command>;
} = await import(join(folder, 'src/cli/program.ts'));
const program = await release.buildProgram({ env: {} }, () => undefined, null);
process.stdout.write(`${optionLines(program).join('\n')}\n`);
