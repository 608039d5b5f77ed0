/** The first five are faults, the next four happen at any time, the last ones belong to the script. */
export type EnsembleEventKind =
  /** A process ends. It can restart later or never. */
  | 'crash'
  /** `servers` lose the leader, which keeps a quorum. */
  | 'cut'
  /** The leader stalls or loses its quorum. */
  | 'dissolve'
  /** A server that was stopped but not fenced starts after a reboot. */
  | 'revive'
  /** A pod ends, and the next one has the new server list. */
  | 'evict'
  | 'restart'
  | 'join'
  | 'elect'
  /** `server` is elected and never serves, but the blank server in `servers` gets its data. */
  | 'false-start'
  | 'gate'
  | 'stop'
  | 'fence'
  | 'wipe-and-start'
  /** The same with the data that the server copied as an observer. */
  | 'start-seeded'
  | 'go-down'
  | 'come-up';
