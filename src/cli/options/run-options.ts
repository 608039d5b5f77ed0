// Options of the commands that run a plan.

import { type Command, Option } from 'commander';
import { badInput } from '../../operations/problem.js';
import { ignorableKinds, isWebAddress } from '../../operations/run/run-choices.js';
import { repeatable } from './change-options.js';

export function withNotifyOptions<C extends Command>(command: C): C {
  return command
    .option('--notify-command <command>', 'shell command that gets notifications as JSON on standard input')
    .option(
      '--notify-url <url>',
      'URL that gets notifications as JSON; keep a secret URL in SUCCESSION_NOTIFY_URL',
      webAddress,
    );
}

/** The URL can hold a secret, and commander would print it. */
function webAddress(text: string): string {
  if (isWebAddress(text)) return text;
  throw badInput('--notify-url takes a URL that begins with http:// or https://.');
}

export function ignoreOption(): Option {
  const option = repeatable('--ignore <check>', 'check to ignore');
  // For help and completion. `choices()` would replace the parser.
  option.argChoices = [...ignorableKinds];
  return option;
}

export function soakOption(): Option {
  return new Option(
    '--soak <duration>',
    'time to watch the ensemble at the end, such as 0, 15m or 1h; default: 1h on DC/OS, otherwise 0',
  );
}

export function taskLossOption(): Option {
  return new Option(
    '--allow-task-loss',
    'end Mesos tasks of frameworks that do not checkpoint when their agent restarts; --yes does not include this',
  );
}

export function clientsReadyOption(): Option {
  return new Option('--clients-ready', 'do not wait until clients know the new members; not part of --yes');
}

export function giveUpDiskOption(): Option {
  return repeatable('--give-up-disk <A>', 'give up writes that only A has');
}
