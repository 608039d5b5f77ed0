// Explains the failure of each task of `succession recover`. Text in simple Markdown.

import type { FailureEntry } from '../contract/failure.js';

const resume = 'Correct the cause, and resume.';
const another =
  'If a further host is lost, run the printed `succession recover`. It replaces the stopped recovery.';

export const recoveryFailures = {
  'claim-hosts': {
    meaning:
      'A recovery does not begin: a gone host answers, or another recovery has marked a host. No server was stopped.',
    cause:
      'A host of `--gone` still runs, or a colleague recovers the same ensemble, or an earlier recovery has not ended.',
    responsible: 'operator',
    evidence: 'Who has reached the gone host, or the name of the other recovery.',
    remedy: [
      'Include a host that answers in the recovery, or switch it off.',
      'Let the other recovery finish. If it will not continue, add `--take-over RUN`.',
    ],
  },
  'install-masters': {
    meaning:
      'A recovery has not installed DC/OS on a new machine. No master was stopped, and no data were changed.',
    cause: 'The machine or the bootstrap node does not answer, or `dcos_install.sh` has failed.',
    responsible: 'cluster',
    evidence: 'The end of the output of `dcos_install.sh`.',
    remedy: [
      'Correct the cause, and resume. ZooKeeper and Mesos stay down on that machine until it has the data.',
    ],
  },
  'stop-all': {
    meaning: 'A recovery has not stopped all surviving servers. No data were changed.',
    cause: 'A stop command has failed, a host is lost, a gone host is back, or a quorum serves again.',
    responsible: 'cluster',
    evidence: 'What the script has done on each host.',
    remedy: [resume, another],
  },
  'keep-disks': {
    meaning:
      'A survivor could not keep the files of its disk. All servers are stopped, and no data were changed.',
    cause:
      'No space or no permission in `dataDir` or `dataLogDir`, or something has started the server again. On DC/OS also: a log of Mesos is unreadable, or has lost entries since you confirmed.',
    responsible: 'cluster',
    evidence: 'The output of the script on each host.',
    remedy: [resume, another],
  },
  'compare-disks': {
    meaning: 'It is not clear which data a recovery must keep. No data were changed.',
    cause:
      'A quorum serves, no disk has data, the source is not intact, a disk with logs is not mounted, the disks have two histories, or they have changed since you confirmed the recovery.',
    responsible: 'operator',
    evidence:
      'The epoch and the size of each disk, up to which transaction it is intact, and what is missing.',
    remedy: [
      'Choose the data with `--from-disk HOST`, `--from-backup RUN`, `--from-file FILE` or `--from-folder PATH`. The message has the commands.',
      'If no source is intact, `--allow-damaged-source` keeps the transactions before the damage.',
    ],
  },
  'copy-data': {
    meaning: 'The data of a recovery have not reached every host. No server has lost its own data.',
    cause: 'A connection has broken, a disk is full, or a copy has another checksum than its source.',
    responsible: 'cluster',
    evidence: 'The host, and the output of its script.',
    remedy: ['Correct the cause, and resume. The run copies all files again.', another],
  },
  'replace-data': {
    meaning: 'A server has not got the data or the server list of a recovery. All servers stay stopped.',
    cause: "A host is lost, a file can't be written, or something has started a server.",
    responsible: 'cluster',
    evidence: 'What the script has done on each host.',
    remedy: ['Correct the cause, and resume. Do not start a server by hand.', another],
  },
  'start-all': {
    meaning:
      'A server did not start after a recovery. All servers have the same data, and the others can serve.',
    cause: 'Its start command has failed, or its host is lost.',
    responsible: 'cluster',
    evidence: 'The output of the start command, or the end of the log of the server.',
    remedy: [resume, another],
  },
  'compare-data': {
    meaning:
      'After a recovery, a server has other data than the rest or than the source has recorded, or not the new epoch.',
    cause:
      'Its `zoo.cfg` or its container uses other folders than the cluster file names, or the source has lost transactions without a trace.',
    responsible: 'cluster',
    evidence: 'The digests or the numbers of znodes, or the epoch of the leader.',
    remedy: [
      'Correct the folders in the cluster file or choose another source, and run the printed `succession recover`.',
      'To keep the data that are served, resume with `--ignore compare-data`. The report then says that they are in doubt.',
    ],
  },
  'release-hosts': {
    meaning:
      'The recovered ensemble serves, but a host still has the file `succession.recovery` in its `dataDir`.',
    cause: 'The host does not answer.',
    responsible: 'cluster',
    evidence: 'The host, and why its script has failed.',
    remedy: [resume],
  },
} as const satisfies Readonly<Record<string, FailureEntry>>;
