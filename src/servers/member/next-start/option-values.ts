// A Java option as a name and a value, so that two spellings of one value are equal. Pure.

import { bareValue } from '../../../engine/contract/process-changes.js';
import { heapBytesOf } from '../heap-size.js';

export interface OptionValue {
  /** `heap`, `initial heap`, `-Djute.maxbuffer`, `-XX:UseG1GC`, `-javaagent:/opt/agent.jar`. */
  readonly name: string;
  readonly value: string;
}

export function optionValue(option: string): OptionValue {
  for (const [flag, name] of [['-Xmx', 'heap'] as const, ['-Xms', 'initial heap'] as const]) {
    if (!option.startsWith(flag)) continue;
    const bytes = heapBytesOf([option], flag);
    return { name, value: bytes === undefined ? option : `${bytes / 2 ** 20} MB` };
  }
  const [, sign, flag] = /^-XX:([+-])(\w+)$/.exec(option) ?? [];
  if (flag !== undefined) return { name: `-XX:${flag}`, value: sign === '+' ? 'on' : 'off' };
  const [, name = option, value = ''] = /^(-Xmn|-Xss|-Xlog.*|[^=]*)=?([^]*)$/.exec(option) ?? [];
  return { name, value: value === '' ? bareValue : value };
}

/** The options that count, by name. Java takes the last one. */
export function optionsInForce(options: readonly string[]): ReadonlyMap<string, string> {
  return new Map(options.map((option) => [optionValue(option).name, option]));
}

/** Whether `written` is the text of a file for this option. The text ends at a space, also within quotes. */
export function isSameOption(option: string, written: string): boolean {
  const [one, other] = [optionValue(option), optionValue(written)];
  return `${option} `.startsWith(`${written} `) || (one.name === other.name && one.value === other.value);
}
