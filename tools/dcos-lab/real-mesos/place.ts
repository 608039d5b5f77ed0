/** The folder of real Mesos on each host. A lab with the stand-in does not have it. */
export const realMesosFolder = '/srv/real-mesos';

/** The folder `tasks/` on each host. An agent looks there for its helper programs: see unit.sh. */
export const mesosTasksFolder = '/srv/mesos-tasks';

/** On the bootstrap node: the hosts among which a framework looks for the leader. */
export const possibleMastersFile = '/etc/succession-lab/mesos-masters';
