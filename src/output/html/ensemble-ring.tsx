// The picture of an ensemble, for files and the dashboard: its servers on a ring, the quorum and the failure tolerance.

import type { JSX } from 'preact';
import type { Address } from '../../model/ensemble.js';
import { type RunState, stepUnderWay } from '../../engine/journal/run-state.js';
import { servingWords, failureToleranceWords, tolerates } from '../status/health-wording.js';
import type { EnsemblePicture, PictureServer } from '../dashboard/ensemble-picture.js';

/** A mark for each member, and a line behind the quorum. */
export function Quorum({
  picture,
  state,
}: {
  readonly picture: Pick<EnsemblePicture, 'health' | 'seenAt'>;
  readonly state: RunState | null;
}): JSX.Element {
  const { health } = picture;
  const step = state?.status === 'running' ? stepUnderWay(state) : null;
  if (health === null) return <div class="quorum calm">Not observed yet.</div>;
  const { votes, quorum, list, failureTolerance, writes } = health;
  const words = failureToleranceWords(writes, failureTolerance);
  // A past state has no colour.
  const isPast = picture.seenAt !== null;
  const tone = isPast ? 'calm' : words.tone;
  const isLess = failureTolerance !== null && step !== null && failureTolerance < step.step.failureTolerance;
  return (
    <div class={`quorum ${tone}`}>
      <p class="tolerance">
        <strong aria-hidden="true">{failureTolerance ?? (writes === 'no' ? '×' : '?')}</strong>
        <span>
          {isPast && <small>At that time: </small>}
          {words.text}
        </span>
      </p>
      <div class="pips" aria-hidden="true">
        {list.map(({ id }, index) => (
          <span
            key={id}
            class={`pip ${index < votes ? 'on' : 'off'} ${index === quorum - 1 ? 'last' : ''}`}
          />
        ))}
      </div>
      <p class="soft">{servingWords(health)}.</p>
      {step !== null && (
        <p class={isLess ? 'bad' : 'soft'}>
          {isLess ? 'Worse than planned. ' : ''}Planned for this step:{' '}
          {step.step.failureTolerance < 0 ? 'no service' : tolerates(step.step.failureTolerance)}.
        </p>
      )}
    </div>
  );
}

const CENTRE = { x: 200, y: 124 };

export interface RingServer extends Pick<
  PictureServer,
  'address' | 'id' | 'role' | 'change' | 'busy' | 'missing'
> {
  /** The former member whose id it has. */
  readonly replaces?: Address | undefined;
}

/** The members on a ring. The table has the same facts for screen readers. */
export function Ring({
  picture,
}: {
  readonly picture: { readonly servers: readonly RingServer[]; readonly leader: Address | null };
}): JSX.Element {
  const { servers } = picture;
  const places = servers.map((_, index) => place(index, servers.length));
  const lead = servers.findIndex((server) => server.address === picture.leader);
  const from = places[lead];
  return (
    <svg class="ring" viewBox="0 0 400 280" aria-hidden="true" focusable="false">
      {from !== undefined &&
        servers.map((server, index) => {
          const to = places[index];
          if (to === undefined || (server.role !== 'follower' && server.role !== 'observer')) return null;
          return (
            <line
              key={server.address}
              class={`link ${server.role}`}
              x1={from.x}
              y1={from.y}
              x2={to.x}
              y2={to.y}
            />
          );
        })}
      {servers.map((server, index) => (
        <ServerMark key={server.address} server={server} at={places[index] ?? CENTRE} />
      ))}
    </svg>
  );
}

interface Place {
  readonly x: number;
  readonly y: number;
}

/** Clockwise from the top, in the order of ids. */
function place(index: number, count: number): Place {
  const turn = (2 * Math.PI * index) / Math.max(1, count) - Math.PI / 2;
  return { x: CENTRE.x + 142 * Math.cos(turn), y: CENTRE.y + 92 * Math.sin(turn) };
}

/** A missing server has `!` instead. */
const badges = { 'new member': '+', outgoing: '−', rebuilt: '↻', moves: '→', stays: '' } as const;

function ServerMark({ server, at }: { readonly server: RingServer; readonly at: Place }): JSX.Element {
  const badge = server.missing ? '!' : badges[server.change];
  return (
    <g
      class={`server ${server.role} ${server.missing ? 'missing' : ''}`}
      transform={`translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})`}
    >
      {server.busy && <circle class="busy" r="30" />}
      <circle class="body" r="23" />
      {server.role === 'silent' && <path class="cross" d="M-16 16 L16 -16" />}
      <text class="id" y="7">
        {server.id}
      </text>
      {server.role === 'leader' && (
        <path class="crown" d="M-11 -28 L-13 -38 L-6 -33 L0 -41 L6 -33 L13 -38 L11 -28 Z" />
      )}
      {badge !== '' && (
        <g transform="translate(20 -16)">
          <circle class="change" r="9" />
          <text class="change-text" y="4.5">
            {badge}
          </text>
        </g>
      )}
      <text class="address" y="39">
        {server.address}
      </text>
      {server.replaces !== undefined && (
        <text class="former" y="54">
          for {server.replaces}
        </text>
      )}
    </g>
  );
}
