// How bad a message of a log is.

/** The worst first. `unclear`: something has failed, and the cause is in other lines. */
export const messageSeverities = ['error', 'refusal', 'warning', 'unclear', 'harmless'] as const;

export type MessageSeverity = (typeof messageSeverities)[number];
