// Keys of the enterprise variant on a master. The lab's hosts load this file too, so it imports no package.

import { dcosVersion } from './versions.js';

interface Release {
  readonly dcos: { readonly version: string; readonly variant: 'open' | 'enterprise' };
}

/** The private key of the operator's certificate authority. */
export const authorityKeyPath = '/var/lib/dcos/pki/tls/CA/private/custom_ca.key';

/** The folder with the client certificate for Exhibitor. */
export const exhibitorArtifacts = '/var/lib/dcos/exhibitor-tls-artifacts';

/** The preshared key that a master must show to the bootstrap CA. */
export const presharedKeyPath = '/var/lib/dcos/.dcos-bootstrap-ca-psk';

/** Whether the operator can have a certificate authority of their own. */
export function mayHaveAuthority({ dcos }: Release): boolean {
  return dcos.variant === 'enterprise' && dcosVersion(dcos.version)?.customAuthority === true;
}

/** Whether Exhibitor can require client certificates. */
export function mayHaveExhibitorTls({ dcos }: Release): boolean {
  return dcos.variant === 'enterprise' && dcosVersion(dcos.version)?.exhibitorTls === true;
}

/** Whether the generator can run a bootstrap CA, which signs the certificates of Exhibitor. */
export function mayHaveBootstrapCa({ dcos }: Release): boolean {
  return dcos.variant === 'enterprise' && dcosVersion(dcos.version)?.bootstrapCa === true;
}
