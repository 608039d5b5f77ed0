// The code of each check of the members, and what its finding means.

/**
 * What a finding means, the worst first.
 *
 * - `other-data`: the member has other data than the rest.
 * - `no-election`: the member would not survive the next election, and would not start again.
 * - `no-vote`: the member serves, but can't take part in an election before its next start.
 * - `no-start`: the member would not start again, or would start without a part of its data.
 * - `no-run`: the member is healthy, but Succession can't change or observe it.
 * - `cause`: why a member does not serve.
 * - `advice`: it works today, and can cause trouble later.
 * - `unchecked`: the check could not be made, so its result is unknown.
 */
export const checkEffects = [
  'other-data',
  'no-election',
  'no-vote',
  'no-start',
  'no-run',
  'cause',
  'advice',
  'unchecked',
] as const;

export type CheckEffect = (typeof checkEffects)[number];

/** The code of each check is stable. `../failures/check-pages.ts` explains them. */
export const effectOfCode = {
  'newer-data': 'other-data',
  'former-data': 'other-data',
  'data-differ': 'other-data',
  'own-ensemble': 'other-data',
  'data-unwritable': 'no-election',
  'disk-full': 'no-election',
  'peer-unreachable': 'no-election',
  'election-port-closed': 'no-vote',
  'no-rejoin': 'no-vote',
  'no-handshake': 'no-vote',
  'old-address': 'no-vote',
  'not-in-list': 'no-vote',
  'stays-observer': 'no-vote',
  'entry-without-pod': 'no-vote',
  'empty-pod': 'no-vote',
  'stale-list': 'no-start',
  'options-fail': 'no-start',
  'program-missing': 'no-start',
  'files-differ': 'no-start',
  'start-variables': 'no-start',
  'key-store': 'no-start',
  'epoch-files': 'no-start',
  'damaged-data': 'no-start',
  'large-transaction': 'no-start',
  'no-snapshot': 'no-start',
  'own-address': 'no-start',
  'deleted-claim': 'no-start',
  'no-right': 'no-run',
  'no-answer': 'no-run',
  'unsupported-setting': 'no-run',
  'operator-owned': 'no-run',
  'no-claim': 'no-run',
  'no-shell': 'no-run',
  'other-list': 'no-run',
  rollout: 'no-run',
  'not-serving': 'cause',
  'pod-down': 'cause',
  'pod-held': 'cause',
  'no-data': 'cause',
  'waits-for-others': 'cause',
  'cause-unknown': 'cause',
  'client-port-closed': 'advice',
  'no-access': 'advice',
  'ready-not-serving': 'advice',
  'new-template': 'advice',
  'leftover-claim': 'advice',
  'bad-release': 'advice',
  'certificate-ends': 'advice',
  'disk-low': 'advice',
  'large-backups': 'advice',
  'no-autopurge': 'advice',
  'data-in-tmp': 'advice',
  'unnamed-volume': 'advice',
  'container-variables': 'advice',
  'small-heap': 'advice',
  'large-session': 'advice',
  'program-changed': 'advice',
  'options-changed': 'advice',
  'ignored-setting': 'advice',
  'other-owner': 'advice',
  'names-cached': 'advice',
  'members-differ': 'advice',
  'even-voters': 'advice',
  'not-read': 'unchecked',
} as const satisfies Readonly<Record<string, CheckEffect>>;

export type CheckCode = keyof typeof effectOfCode;

/** The faults of a dynamic server list on Kubernetes. */
export const listCodes: readonly CheckCode[] = [
  'own-ensemble',
  'not-in-list',
  'stays-observer',
  'entry-without-pod',
  'stale-list',
  'empty-pod',
];

export function isCheckCode(code: string): code is CheckCode {
  return Object.hasOwn(effectOfCode, code);
}

export const checkCodes: readonly CheckCode[] = Object.keys(effectOfCode).filter(isCheckCode);
