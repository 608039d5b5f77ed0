// The preflight's check that Exhibitor on each new master can talk to the present ones.

import { checked, type CheckResult } from '../../../../engine/contract/host-check.js';
import { exhibitorArtifacts, mayHaveExhibitorTls } from '../../enterprise-places.js';
import { oneFault, type Preflight } from '../../examine/check-subject.js';
import { addressList, exhibitorProspects, type Prospect } from './exhibitor-prospects.js';
import { hasCertificates, readExhibitorTls } from './exhibitor-tls-hosts.js';

/** Compares the new members with the present masters, and asks the bootstrap CA from each. Read-only. */
export async function checkBootstrapAuthority(preflight: Preflight): Promise<CheckResult> {
  const { cluster, masters, fresh } = preflight;
  if (!mayHaveExhibitorTls(cluster) || fresh.length === 0) return checked();
  // Other checks report silent hosts.
  const present = (await readExhibitorTls(preflight, masters)).filter((host) => host.kind === 'known');
  if (present.length === 0) return checked();
  const secured = present.filter(hasCertificates);
  // A master without certificates gets them when the run rebuilds it.
  const lacking = present.filter((host) => !hasCertificates(host) && !fresh.includes(host.address));
  if (secured.length > 0 && lacking.length > 0)
    return oneFault(
      'the masters',
      `Exhibitor has certificates on ${addressList(secured)}, but not on ${addressList(lacking)}`,
      `copy certificates to ${exhibitorArtifacts} on ${addressList(lacking)}, and restart dcos-exhibitor there`,
    );
  const prospects = await exhibitorProspects(preflight, present, fresh);
  return checked(
    prospects.flatMap((prospect) => (prospect.kind === 'fault' ? [prospect.problem] : [])),
    secured.length === 0 ? [] : prospects.flatMap(notesOf),
  );
}

function notesOf(prospect: Prospect): readonly string[] {
  switch (prospect.kind) {
    case 'ready':
      return [`${prospect.address} ${prospect.note}`];
    case 'needs-key':
      return [`${prospect.address} ${prospect.note}; the run copies that key`];
    // A dead host that will be rebuilt does not have to respond yet.
    case 'silent':
      return [`${prospect.address} did not answer: Exhibitor's certificates are checked before its stage`];
    case 'fault':
      return [];
  }
}
