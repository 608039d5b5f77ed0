// What helps against a finding, where that depends on the platform: `chown` and an edit of zoo.cfg end with a pod.

import type { CheckCode } from '../../engine/contract/check-codes.js';
import { memberFinding, type MemberFinding } from '../../engine/contract/member-checks.js';
import type { Address } from '../../model/ensemble.js';
import type { CheckedMember } from '../read/read-server.js';
import type { KnownMessage } from './known-messages.js';

export type Cure =
  | { readonly kind: 'give-data'; readonly account: string }
  | { readonly kind: 'free-space'; readonly folder: string }
  | { readonly kind: 'open-ports'; readonly ports: readonly number[] }
  | { readonly kind: 'restore-store'; readonly path: string }
  | { readonly kind: 'raise-buffer'; readonly bytes: number }
  | { readonly kind: 'upgrade'; readonly version: string }
  | { readonly kind: 'set-up-like'; readonly members: readonly Address[] }
  | { readonly kind: 'known-error'; readonly message: KnownMessage }
  /** `edit`: the change of the file. `restore-file`: the server has started with other content. */
  | { readonly kind: 'restore-file' | 'change-setting' | 'correct-address'; readonly edit: string }
  | { readonly kind: 'correct-name' | 'start-peers' | 'reach-peers' | 'raise-connections' | 'move-data' }
  | { readonly kind: 'odd-voters' | 'continue-process' | 'read-log' | 'start-server' };

/** What the check `code` has found on this member, with the remedy of its platform. */
export function foundOn(
  member: CheckedMember,
  code: CheckCode,
  seen: string,
  cure: Cure,
  log: readonly string[] = [],
): MemberFinding {
  return memberFinding(code, member.address, seen, member.remedy(cure, member), log);
}
