// The folder of a lab that release db89dd94 started. Its daemon takes the same orders as today's.

/** The former name of `daemon.json`. */
export const earlierDaemonFile = 'keeper.json';
