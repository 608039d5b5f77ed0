// The panel for approvals.

import { spell } from '../../src/engine/contract/next-command.js';
import { capital } from '../../src/model/wording.js';
import type { JSX } from 'preact';
import { Blocks } from '../../src/output/html/blocks.js';
import { list } from '../../src/output/text/document.js';
import { useEffect, useState } from 'preact/hooks';
import type { ApprovalState } from '../../src/engine/journal/run-state.js';
import { isSoakRequest } from '../../src/engine/journal/soak-state.js';
import { untilWords } from '../../src/output/live/task-progress-text.js';
import { lasting } from '../clock.js';
import { CopyCommand } from '../copy.js';
import { request, type RunView } from '../run-feed.js';

const NAME_KEY = 'succession.name';

/** The panel, while an approval is pending. */
export function Approvals({
  pending,
  ...view
}: RunView & { readonly pending: readonly ApprovalState[] }): JSX.Element {
  return (
    <section class="panel now approvals" id="approvals" aria-label="Approvals">
      {pending.map((approval) => (
        <Approval key={approval.id} pending={approval} {...view} />
      ))}
    </section>
  );
}

function Approval({
  pending,
  presence,
  now,
  isStale,
}: RunView & { readonly pending: ApprovalState }): JSX.Element {
  const [name, setName] = useState(localStorage.getItem(NAME_KEY) ?? '');
  const [message, setMessage] = useState('');
  useEffect(() => {
    if (!isStale) setMessage('');
  }, [isStale]);
  const decide = async (approved: boolean): Promise<void> => {
    const by = name.trim();
    if (by === '') {
      setMessage('Enter your name first: the journal records it.');
      return;
    }
    localStorage.setItem(NAME_KEY, by);
    setMessage('Sending…');
    try {
      const answer = await request('api/approve', { id: pending.id, by, approved });
      const body: unknown = await answer.json();
      setMessage(answer.ok ? 'Sent. The run reads it within a second.' : errorIn(body));
    } catch {
      setMessage('No answer from the server. If the question stays, decide again.');
    }
  };
  return (
    <div class="approval">
      <h2>{capital(pending.question)}</h2>
      <Blocks blocks={[list(pending.about)]} />
      <p class="soft">
        {untilWords(pending.until, now) ??
          `Requested ${lasting(now - pending.requestedAt)} ago. The run changes nothing until you decide.`}
      </p>
      {presence.readOnly ? (
        <p>
          This page is read-only. In a terminal:{' '}
          <CopyCommand text={spell({ kind: 'approve', run: presence.run })} />
        </p>
      ) : (
        <form
          onSubmit={(event) => {
            event.preventDefault();
            void decide(true);
          }}
        >
          <label>
            Your name
            <input
              autoComplete="name"
              maxLength={100}
              value={name}
              onInput={(event) => setName(event.currentTarget.value)}
            />
          </label>
          <button type="submit" class="primary">
            {yesLabel(pending)}
          </button>
          <button type="button" onClick={() => void decide(false)}>
            {pending.until === undefined ? 'Decline' : 'Pause the run'}
          </button>
        </form>
      )}
      <p role="status">{message}</p>
    </div>
  );
}

function yesLabel(pending: ApprovalState): string {
  if (isSoakRequest(pending)) return 'End the soak';
  return pending.until === undefined ? 'Approve' : 'Continue now';
}

function errorIn(body: unknown): string {
  return typeof body === 'object' && body !== null && 'error' in body && typeof body.error === 'string'
    ? body.error
    : 'The server of the dashboard refused the request.';
}
