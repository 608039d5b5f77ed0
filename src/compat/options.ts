// Options that release db89dd94 had under another name. Help does not list the former names.

import { Option } from 'commander';

/** The former name, by today's. */
const formerNames: ReadonlyMap<string | undefined, string> = new Map([
  ['--allow-rebuild', '--allow-cascade'],
  ['--ignore', '--waive <check>'],
]);

/** Stores its value where today's option does, so no command needs to know it. */
class FormerOption extends Option {
  readonly #present: Option;

  constructor(flags: string, present: Option) {
    super(flags, `former name of ${present.long ?? ''}`);
    this.#present = present;
    this.hidden = true;
    if (present.parseArg !== undefined) this.parseArg = present.parseArg;
    if (present.argChoices !== undefined) this.argChoices = present.argChoices;
  }

  override attributeName(): string {
    return this.#present.attributeName();
  }
}

/** The hidden options that a command with this option also accepts. */
export function formerNamesOf(option: Option): readonly Option[] {
  const flags = formerNames.get(option.long);
  return flags === undefined ? [] : [new FormerOption(flags, option)];
}
