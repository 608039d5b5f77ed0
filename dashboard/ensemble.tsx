// The panels of the ensemble: its picture with the writes of clients, and a table of the servers.

import type { JSX } from 'preact';
import { moment } from '../src/model/wording.js';
import type { EnsemblePicture } from '../src/output/dashboard/ensemble-picture.js';
import { Blocks } from '../src/output/html/blocks.js';
import { Quorum, Ring } from '../src/output/html/ensemble-ring.js';
import { serverTable } from '../src/output/live/server-table.js';
import { WritesBeside } from './availability.js';
import { lasting } from './clock.js';
import type { RunView } from './run-feed.js';

/** Newer observations count as the present state, in ms. */
const FRESH_MS = 5000;

/** The picture. */
export function EnsemblePanel({
  picture,
  ...view
}: RunView & { readonly picture: EnsemblePicture }): JSX.Element {
  const { state, live, presence, now, isStale } = view;
  const seenAt = picture.seenAt ?? (live === null ? (presence.members?.at ?? null) : live.servicesAt);
  const ageMs = seenAt === null ? 0 : now - seenAt;
  const isPast = picture.basis !== 'seen' && picture.health !== null;
  const when =
    isPast || isStale
      ? `at ${moment(new Date(seenAt ?? now).toISOString())}`
      : ageMs < FRESH_MS
        ? 'now'
        : `${lasting(ageMs)} ago`;
  const asOf = picture.health === null ? 'not observed yet' : `as seen ${when}`;
  return (
    <section class="panel ensemble" aria-labelledby="ensemble-title">
      <h2 id="ensemble-title">
        Ensemble <small>{asOf}</small>
      </h2>
      <div class="drawn">
        <Ring picture={picture} />
        <div class="beside">
          <Quorum picture={isStale ? { ...picture, seenAt } : picture} state={state} />
          <WritesBeside {...view} />
        </div>
      </div>
    </section>
  );
}

/** The table. */
export function ServersPanel({ picture }: { readonly picture: EnsemblePicture }): JSX.Element {
  return (
    <section class="panel wide" aria-labelledby="servers-title">
      <h2 id="servers-title">Servers</h2>
      <Blocks blocks={[serverTable(picture)]} />
    </section>
  );
}
