import type { MemberFinding } from '../../src/engine/contract/member-checks.js';
import type { MemberStatus, ClusterStatus } from '../../src/output/status/status-schema.js';
import { withChecks } from '../../src/output/status/status.js';

/** Three members that serve, with these findings. `first` changes the row of zk1. */
export function sampleStatus(
  findings: readonly MemberFinding[] = [],
  first: Partial<MemberStatus> = {},
  more: Partial<ClusterStatus> = {},
): ClusterStatus {
  const row = {
    epoch: 1,
    zxid: '0x100000001',
    version: '3.8.0',
    running: true,
    enabled: true,
    noAnswer: null,
  };
  const members = [
    { ...row, id: 1, address: 'zk1', mode: 'follower', ...first },
    { ...row, id: 2, address: 'zk2', mode: 'follower' },
    { ...row, id: 3, address: 'zk3', mode: 'leader' },
  ];
  const status = {
    schema: 'succession.status/1',
    cluster: 'west',
    leader: 'zk3',
    failureTolerance: 1,
    writes: 'yes',
    conflicts: [],
    run: null,
  } as const;
  return withChecks({ ...status, members, ...more }, { isDeep: false, dataCompared: 'digests', findings });
}
