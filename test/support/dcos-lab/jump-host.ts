// Puts the operator of a lab of hosts behind a jump host.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HostsLab } from './hosts-lab.js';

/** Rewrites the lab's `ssh_config`, so that all other hosts are reached through `jump`. */
export function jumpThrough(lab: HostsLab, jump: string): void {
  const file = join(lab.folder, 'ssh_config');
  writeFileSync(file, `Host * !${jump}\n  ProxyJump ${jump}\n${readFileSync(file, 'utf8')}`);
}

/**
 * Sets the firewall of the operator's machine. `rules` are those of nftables for the packets that it sends to the hosts.
 * Without rules, all packets pass.
 */
export async function operatorFirewall(lab: HostsLab, ...rules: readonly string[]): Promise<void> {
  const file = join(lab.home, 'operator.nft');
  writeFileSync(
    file,
    `table inet operator {}
delete table inet operator
table inet operator {
  chain output {
    type filter hook output priority 0;
    oif lo accept
    ${rules.join('\n')}
  }
}
`,
  );
  await lab.order('run', '--', 'nft', '-f', file);
}

/** The rules that let only SSH to the jump host pass. */
export function onlyTo(jump: string, others: 'drop' | 'reject' = 'drop'): readonly string[] {
  return [`ip daddr ${jump} tcp dport 22 accept`, others];
}
