// Commands with their purpose: for reports and for the dashboard.

import type { OfferedCommand } from '../../engine/contract/next-command.js';
import { capital } from '../../model/wording.js';
import type { FunctionComponent, JSX } from 'preact';

/** Shows a command. The one of the dashboard has a button that copies it. */
export type CommandElement = FunctionComponent<{ readonly text: string }>;

function PlainCommand({ text }: { readonly text: string }): JSX.Element {
  return <code>{text}</code>;
}

export function Commands({
  commands,
  Command = PlainCommand,
}: {
  readonly commands: readonly OfferedCommand[];
  readonly Command?: CommandElement | undefined;
}): JSX.Element {
  return (
    <dl class="commands">
      {commands.map(({ command, purpose }) => (
        <div key={command}>
          <dt>{capital(purpose)}</dt>
          <dd>
            <Command text={command} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
