// An operator who types commands, answers each question with yes, and remembers the commands that Succession prints.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import * as z from 'zod';
import { type CommandEnd, follow } from '../commands/command.js';
import type { MarkedLab } from './marked-lab.js';

const offers = z.array(z.object({ command: z.string() })).default([]);
const statusSchema = z.object({
  next: offers,
  checks: z.object({ findings: z.array(z.object({ code: z.string(), commands: offers })) }).optional(),
});

const succession = [process.execPath, join(import.meta.dirname, '../../../bin/succession')];

/** Without these two capabilities, the mode of a file binds root like any other account. */
const privileges = process.getuid?.() === 0 ? ['--bounding-set=-dac_override,-dac_read_search'] : [];

const answers: Readonly<Record<string, readonly string[]>> = {
  apply: ['--yes', '--confirm', 'test'],
  resume: ['--yes', '--confirm', 'test'],
  recover: ['--confirm', 'test'],
};

/** The commands that change something and have no placeholder such as `HOST`, without the program's name. */
export function commandsIn(text: string): readonly string[] {
  const commands =
    text.match(/(?<=succession )(?:apply|recover|runs)(?: --[a-z-]+(?: [\w/][\w/.=-]*\w)?)+/g) ?? [];
  return commands.filter((command) => !/--dry-run|[ =][A-Z]{3}/.test(command));
}

export type Operator = ReturnType<typeof operatorOf>;

export function operatorOf(lab: MarkedLab) {
  const printed = new Set<string>();
  const onCluster = (command: string): string => `${command} --cluster ${lab.lab.clusterFile}`;
  let obeysModes = false;

  async function type(command: string): Promise<CommandEnd> {
    const words = command.split(' ');
    const args = [
      ...(obeysModes ? privileges : []),
      '--',
      ...succession,
      ...words,
      ...(answers[words[0] ?? ''] ?? []),
    ];
    const env = { ...process.env, SUCCESSION_HOME: lab.home, NO_COLOR: '1' };
    const end = await follow(spawn('setpriv', args, { stdio: ['ignore', 'pipe', 'pipe'], env })).end;
    const output = `${end.err}${words.includes('json') ? end.out.replaceAll(/\n */g, '') : end.out}`;
    lab.tell(`$ succession ${command}: exit status ${end.status}\n${output.replaceAll(/^/gm, '    ')}`);
    for (const one of commandsIn(output)) printed.add(one);
    return end;
  }

  return {
    printed,
    onCluster,
    type,
    /** Whether a file with mode 000 is unreadable for the next commands, also if the test runs as root. */
    obeyModes: (obeys: boolean): void => void (obeysModes = obeys),

    /** Adds `--give-up-disk` for each disk that a refusal (status 5) or a stopped run (status 4) names. */
    insist: async (command: string): Promise<void> => {
      const consents = new Set<string>();
      let next = command;
      for (;;) {
        const { status, out, err } = await type([next, ...consents].join(' '));
        const given = consents.size;
        for (const [, host] of `${err}${out}`.matchAll(/--give-up-disk\s+(zk\d)/g))
          consents.add(`--give-up-disk ${host}`);
        if ((status !== 4 && status !== 5) || consents.size === given) return;
        if (status === 4) next = 'resume';
      }
    },

    status: async (command: 'status' | 'status --deep') => {
      const { status, out } = await type(onCluster(`${command} -o json`));
      const { next, checks } = statusSchema.parse(JSON.parse(out));
      const findings = checks?.findings ?? [];
      const offered = [...next, ...findings.flatMap(({ commands }) => commands)];
      return {
        status,
        codes: findings.map(({ code }) => code),
        advice: offered.flatMap((one) => commandsIn(one.command)),
      };
    },
  };
}
