// The ports of a master. DC/OS fixes all of them.

/** Of ZooKeeper. */
export const clientPort = 2181;

/** ZooKeeper: followers, elections. */
export const peerPorts: readonly number[] = [2888, 3888];

/** The ports between masters: those of ZooKeeper, and that of Mesos. */
export const masterPorts: readonly number[] = [clientPort, ...peerPorts, 5050];
