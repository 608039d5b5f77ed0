// The options that shape a run. The run keeps them, so that they still hold after `resume` and `rollback`.

import { open, readFile, rename } from 'node:fs/promises';
import * as z from 'zod';
import { type IgnoredName, narrowChecks, taskKinds, taskTraits } from '../../engine/contract/task-kinds.js';
import type { RunOptions } from '../../engine/journal/events.js';
import { writing } from '../../engine/journal/journal.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { NotifySettings } from '../../cluster-file/cluster-keys.js';
import type { Recipient } from '../../remote/deliver.js';
import { quote } from '../../remote/quote.js';
import { lineSchema, type OperationContext } from '../operate.js';
import { badInput } from '../problem.js';
import { usualRehearsal } from '../rehearsal/repeat-simulation.js';
import { refuseForeign } from '../trusted-files.js';
import { chosenSoakMs } from './soak-option.js';
import { hostsList } from '../planning/typed-hosts.js';

/** Whether the text is a URL that can get notifications. */
export function isWebAddress(text: string): boolean {
  return URL.canParse(text) && /^https?:$/.test(new URL(text).protocol);
}

/**
 * The fields of a request that name recipients of notifications. Each overrides its key of the cluster file.
 */
export const notifyFields = {
  /** A shell command that gets each notification as JSON on standard input. */
  notifyCommand: z.string().optional(),
  /** A URL that gets each notification as JSON. */
  notifyUrl: lineSchema.refine(isWebAddress, 'It must begin with http:// or https://').optional(),
};

export type NotifyOptions = Readonly<z.output<z.ZodObject<typeof notifyFields>>>;

/** Who gets the notifications of a run. `file`: what the cluster file says. */
export function recipientsOf(options: NotifyOptions, file: NotifySettings | null): readonly Recipient[] {
  const command = options.notifyCommand ?? file?.command;
  const url = options.notifyUrl ?? file?.url;
  return [
    ...(command === undefined ? [] : [{ kind: 'command', command } as const]),
    ...(url === undefined ? [] : [{ kind: 'url', url } as const]),
  ];
}

export const ignoreField = {
  /** Checks whose failures do not stop the run, as for `--ignore`. It applies only to this operation. */
  ignore: z.array(lineSchema).readonly().default([]),
};

export const taskLossField = {
  /** Restart agents without a question, although Mesos tasks of frameworks that do not checkpoint end. */
  allowTaskLoss: z.boolean().default(false),
};

export const clientsReadyField = {
  /** The clients know the new members. A plan that removes all present members then does not wait for that. */
  clientsReady: z.boolean().default(false),
};

export const giveUpDiskField = {
  /** Members whose disks the run may empty or start although they have another history, or although there is no space to keep their files. */
  giveUpDisk: hostsList.default([]),
};

/** The checks that an operator can ignore. */
export const ignorableKinds: readonly IgnoredName[] = [
  ...taskKinds.filter((kind) => taskTraits[kind].ignorable),
  ...narrowChecks,
  'operator',
];

/** Throws bad input for a check that can't be ignored. */
export function ignoredKinds(names: readonly string[]): readonly IgnoredName[] {
  return names.map((name) => {
    const kind = ignorableKinds.find((known) => known === name);
    if (kind === undefined)
      throw badInput(`--ignore: '${name}' can't be ignored.`, `  Only ${ignorableKinds.join(', ')} can be.`);
    return kind;
  });
}

/** The options of the journal, with the values of `--notify-command` and `--notify-url`. */
export interface RunChoices extends Omit<
  RunOptions,
  'notify' | 'ignore' | 'ignoreNarrow' | 'ignoreOperator'
> {
  readonly ignore: readonly IgnoredName[];
  readonly notify: NotifyOptions;
}

/** What the operator gave to `resume` or `rollback`. */
export interface FurtherChoices extends NotifyOptions {
  readonly ignore: readonly string[];
  readonly allowTaskLoss?: boolean | undefined;
  readonly clientsReady?: boolean | undefined;
  readonly giveUpDisk?: readonly string[] | undefined;
  readonly soak?: string | 0 | undefined;
}

/** About ten writes a second, for production ensembles. */
export const productionLoad: RunOptions['load'] = { clients: 1, pauseMs: 100 };

/**
 * The choices as the journal has them. A command or a URL can contain a secret, so the journal only names its
 * kind.
 */
export function journalOptions({ notify, ...options }: RunChoices): RunOptions {
  const ignoreNarrow = narrowChecks.filter((name) => options.ignore.includes(name));
  return {
    ...options,
    ignore: options.ignore.flatMap((name) => taskKinds.filter((kind) => kind === name)),
    ...(ignoreNarrow.length > 0 && { ignoreNarrow }),
    ...(options.ignore.includes('operator') && { ignoreOperator: true }),
    notify: [
      ...(notify.notifyCommand === undefined ? [] : (['command'] as const)),
      ...(notify.notifyUrl === undefined ? [] : (['url'] as const)),
    ],
  };
}

/** The content of `notify.json` in the folder of a run. */
export const recipientsSchema = z.object({
  schema: z.literal('succession.notify/1'),
  notifyCommand: z.string().optional(),
  notifyUrl: z.url({ protocol: /^https?$/ }).optional(),
});

/**
 * Saves the recipients that options have named, in a file that only the operator can read. They replace saved
 * recipients of the same kind. Throws `JournalUnwritableError`.
 */
export async function saveRecipients(folder: RunFolder, given: NotifyOptions): Promise<void> {
  if (given.notifyCommand === undefined && given.notifyUrl === undefined) return;
  const saved = await savedRecipients(folder);
  const recipients: z.infer<typeof recipientsSchema> = {
    schema: 'succession.notify/1',
    // `resume` can be typed in another folder, where `./notify-team` is missing or is another program.
    notifyCommand:
      given.notifyCommand === undefined
        ? saved.notifyCommand
        : `cd ${quote(process.cwd())} || exit\n${given.notifyCommand}`,
    notifyUrl: given.notifyUrl ?? saved.notifyUrl,
  };
  await writing(async () => {
    const draft = `${folder.notify}.${process.pid}`;
    const handle = await open(draft, 'w', 0o600);
    try {
      await handle.writeFile(`${JSON.stringify(recipients)}\n`);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await rename(draft, folder.notify);
  });
}

/** No recipients if the file is missing or damaged: that must not prevent a run from continuing. */
async function savedRecipients({ notify: file }: RunFolder): Promise<NotifyOptions> {
  refuseForeign(file);
  try {
    return recipientsSchema.parse(JSON.parse(await readFile(file, 'utf8')));
  } catch {
    return {};
  }
}

/**
 * The choices of the run so far, together with the further ones. Tells the operator which earlier options
 * still hold. `--ignore` does not: whoever continues a run must decide to ignore a check, and the report
 * names that person.
 */
export async function continuedChoices(
  context: Pick<OperationContext, 'say' | 'warn'>,
  folder: RunFolder,
  state: Pick<RunState, 'options' | 'purpose'>,
  given: FurtherChoices,
): Promise<RunChoices> {
  const { ignoreNarrow = [], ignoreOperator, ...before } = state.options ?? defaultOptions(state);
  const ignore = ignoredKinds(given.ignore);
  const ended = [...before.ignore, ...ignoreNarrow, ...(ignoreOperator ? (['operator'] as const) : [])]
    .filter((kind) => !ignore.includes(kind))
    .map((kind) => `--ignore ${kind}`);
  const saved = await savedRecipients(folder);
  const soakMs = chosenSoakMs(given.soak);
  const givenUpDisks = [...new Set([...(before.givenUpDisks ?? []), ...(given.giveUpDisk ?? [])])];
  const kept = [
    ...(before.backup ? [] : ['--no-backup']),
    ...(before.allowTaskLoss === true ? ['--allow-task-loss'] : []),
    ...(before.clientsReady === true ? ['--clients-ready'] : []),
    ...(before.givenUpDisks ?? []).map((host) => `--give-up-disk ${host}`),
  ];
  const recipient = (kind: RunOptions['notify'][number], name: keyof NotifyOptions): string | undefined => {
    if (given[name] !== undefined || !before.notify.includes(kind)) return given[name];
    if (saved[name] !== undefined) kept.push(`--notify-${kind}`);
    else
      context.warn(
        `The run had --notify-${kind}, but its value can't be read from ${folder.notify}. To get notifications, give the option again.`,
      );
    return saved[name];
  };
  const notify = {
    notifyCommand: recipient('command', 'notifyCommand'),
    notifyUrl: recipient('url', 'notifyUrl'),
  };
  if (kept.length > 0) context.say(`These options of the run still hold: ${kept.join(', ')}.`);
  if (ended.length > 0)
    context.say(
      `The previous command had ${ended.join(' ')}. That applied only to it: add it again if you still need it.`,
    );
  return {
    ...before,
    ...(given.allowTaskLoss === true ? { allowTaskLoss: true } : {}),
    ...(given.clientsReady === true ? { clientsReady: true } : {}),
    ...(givenUpDisks.length > 0 && { givenUpDisks }),
    ...(soakMs === undefined ? {} : { soakMs }),
    ignore,
    notify,
  };
}

/** For a run of Succession 0.1.0, which did not record its options. */
function defaultOptions({ purpose }: Pick<RunState, 'purpose'>): RunOptions {
  const { clients, pauseMs } = purpose === 'rehearsal' ? usualRehearsal : productionLoad;
  return { backup: true, ignore: [], load: { clients, pauseMs }, notify: [] };
}
