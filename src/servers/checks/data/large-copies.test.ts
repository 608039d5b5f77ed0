import { expect, test } from 'vitest';
import type { CheckedMember } from '../../member/read-server.js';
import { largeCopyFindings } from './large-copies.js';

test.each([
  { copies: [10, 15], free: 50, device: '1', isFound: false },
  { copies: [10, 16], free: 50, device: '1', isFound: true },
  { copies: [10], free: 9, device: '1', isFound: true },
  { copies: [90], free: 5, device: '2', isFound: false },
  { copies: [], free: 0, device: '1', isFound: false },
])('copies of $copies on the device $device, with $free of 100 free', ({ copies, free, device, isFound }) => {
  const disk = [{ folder: '/data/version-2', device: '1', freeBytes: free, totalBytes: 100 }];
  const member = { address: 'zk1', host: { disk } } as unknown as CheckedMember;
  const sizes = copies.map((ownBytes) => ({
    name: 'r',
    device,
    changedAt: 0,
    bytes: 99,
    ownBytes,
    hasOtherFiles: false,
  }));
  const commands = largeCopyFindings(member, sizes).flatMap((finding) => finding.commands ?? []);
  expect(commands.map(({ command }) => command)).toEqual(
    isFound ? ['succession backups', 'succession backups delete NAME'] : [],
  );
});
