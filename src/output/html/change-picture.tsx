// The ensemble after a change, with its failure tolerance. New members are marked.

import type { JSX } from 'preact';
import { type Address, type Ensemble, idOf } from '../../model/ensemble.js';
import type { EnsemblePicture, PictureServer } from '../dashboard/ensemble-picture.js';
import { Quorum, Ring } from './ensemble-ring.js';

type ChangedMember = Pick<PictureServer, 'address' | 'id' | 'role' | 'missing'>;

/** `from`: the ensemble before the change. */
export function ChangePicture({
  from,
  members,
  picture,
  caption,
}: {
  readonly from: Ensemble;
  readonly members: readonly ChangedMember[];
  readonly picture: Pick<EnsemblePicture, 'leader' | 'health' | 'seenAt'>;
  readonly caption: string;
}): JSX.Element {
  const isThere = (address: Address): boolean => members.some((member) => member.address === address);
  const servers = members.map((member) => {
    const isNew = idOf(from, member.address) === undefined;
    const former = from.find(({ id, address }) => id === member.id && !isThere(address));
    return {
      ...member,
      busy: false,
      change: isNew ? ('new member' as const) : ('stays' as const),
      replaces: isNew ? former?.address : undefined,
    };
  });
  return (
    <figure>
      <div class="drawn">
        <Ring picture={{ servers, leader: picture.leader }} />
        <Quorum picture={picture} state={null} />
      </div>
      <figcaption>{caption}</figcaption>
    </figure>
  );
}
