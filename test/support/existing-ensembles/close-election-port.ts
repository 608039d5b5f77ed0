/**
 * A command for the host of a running server of ZooKeeper 3.4. It destroys the listening socket until the server gives up its
 * election port, which takes three errors. Open connections stay.
 */
export const closeElectionPort = `while [ -n "$(/usr/bin/ss -KHltn sport = :3888)" ]; do sleep 2.5; done`;
