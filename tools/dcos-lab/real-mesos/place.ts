/** The folder of real Mesos on each host. A lab with the stand-in does not have it. */
export const realMesosFolder = '/srv/real-mesos';
