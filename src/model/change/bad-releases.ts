// Releases of ZooKeeper with a fault that only they have, and that is a reason to avoid them.
//
// Nearly every release has some rare race that can lose a write, so these are not listed. The sources are the
// commits that name each issue in apache/zookeeper.

interface BadRelease {
  /** Follows "ZooKeeper 3.9.3" in a sentence. */
  readonly fault: string;
  /** The release to use instead. */
  readonly instead: string;
}

const badReleases: ReadonlyMap<string, BadRelease> = new Map([
  [
    '3.4.7',
    {
      fault: 'can deadlock when it stops serving (ZOOKEEPER-2347, fixed in 3.4.8)',
      instead: '3.4.8 or later',
    },
  ],
  [
    '3.4.11',
    {
      fault: 'confuses dataDir and dataLogDir, and can start without its data (ZOOKEEPER-2960)',
      instead: '3.4.12 or later',
    },
  ],
  [
    '3.6.0',
    {
      fault: "can't join a leader that does not answer a ping (ZOOKEEPER-3758, fixed in 3.6.1)",
      instead: '3.6.4 or later',
    },
  ],
  [
    '3.9.3',
    {
      fault: 'can lose writes when a member that has caught up becomes the leader (ZOOKEEPER-4925)',
      instead: '3.9.4 or later',
    },
  ],
]);

/** What is wrong with exactly this release, or undefined. */
export function badRelease(version: string): BadRelease | undefined {
  return badReleases.get(version);
}
