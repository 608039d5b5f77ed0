// Options of the commands that run a plan.

import { type Command, Option } from 'commander';
import { type TaskKind, taskKinds, taskTraits } from '../../engine/contract/task-kinds.js';
import type { NotifySettings } from '../../platforms/cluster-keys.js';
import type { Recipient } from '../../remote/deliver.js';
import { badInput } from '../exit-status.js';
import { repeatable } from './change-options.js';

/** What `withNotifyOptions` adds. */
export interface NotifyOptions {
  readonly notifyCommand?: string | undefined;
  readonly notifyUrl?: string | undefined;
}

/** Adds `--notify-command` and `--notify-url`. */
export function withNotifyOptions<C extends Command>(command: C): C {
  return command
    .option('--notify-command <command>', 'shell command that gets notifications as JSON on standard input')
    .option(
      '--notify-url <url>',
      'URL that gets notifications as JSON; keep a secret URL in SUCCESSION_NOTIFY_URL',
      webAddress,
    );
}

/** An option overrides the same key of the cluster file. */
export function recipientsOf(options: NotifyOptions, file: NotifySettings | null): readonly Recipient[] {
  const command = options.notifyCommand ?? file?.command;
  const url = options.notifyUrl ?? file?.url;
  return [
    ...(command === undefined ? [] : [{ kind: 'command', command } as const]),
    ...(url === undefined ? [] : [{ kind: 'url', url } as const]),
  ];
}

/** The URL can hold a secret, and commander would print it. */
function webAddress(text: string): string {
  if (URL.canParse(text) && /^https?:$/.test(new URL(text).protocol)) return text;
  throw badInput('--notify-url takes a URL that begins with http:// or https://.');
}

const ignorable = taskKinds.filter((kind) => taskTraits[kind].ignorable);

/** `--ignore CHECK`. */
export function ignoreOption(): Option {
  const option = repeatable('--ignore <check>', 'ignore failures of this check');
  // For help and completion. `choices()` would replace the parser.
  option.argChoices = [...ignorable];
  return option;
}

/** Throws bad input for a check that can't be ignored. */
export function ignoredKinds(names: readonly string[]): readonly TaskKind[] {
  return names.map((name) => {
    const kind = ignorable.find((known) => known === name);
    if (kind === undefined)
      throw badInput(`--ignore: '${name}' can't be ignored.`, `  Only ${ignorable.join(', ')} can be.`);
    return kind;
  });
}
