// What a command line accepts, as lines that two releases can be compared by.

import type { Command } from 'commander';

/** One line for each command, option, short name, environment variable, default and allowed value. Hidden ones count too. */
export function optionLines(command: Command, path: string = command.name()): readonly string[] {
  const args = command.registeredArguments.flatMap(({ argChoices = [] }, index) => [
    `${path} argument ${index + 1}`,
    ...argChoices.map((choice) => `${path} argument ${index + 1} accepts ${choice}`),
  ]);
  const options = command.options.flatMap((option) => {
    const name = `${path} ${option.long ?? ''}`;
    const value: unknown = option.defaultValue;
    return [
      name,
      ...(option.required || option.optional ? [`${name} takes a value`] : []),
      ...(option.required ? [] : [`${name} needs no value`]),
      ...(option.short === undefined ? [] : [`${name} is also ${option.short}`]),
      ...(option.envVar === undefined ? [] : [`${name} is also ${option.envVar}`]),
      ...(typeof value === 'string' || typeof value === 'number' ? [`${name} defaults to ${value}`] : []),
      ...(option.argChoices ?? []).map((choice) => `${name} accepts ${choice}`),
    ];
  });
  const parts = command.commands.flatMap((part) => optionLines(part, `${path} ${part.name()}`));
  return [path, ...args, ...options, ...parts];
}
