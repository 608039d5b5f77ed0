// The first files of the bootstrap node: the generator and `genconf/`.

import { generatorScript } from './generator-script.js';
import type { LabFile, LabOrder } from './lab-order.js';

/** Paths are relative to `/root/dcos/`. */
export function bootstrapFiles(order: LabOrder): readonly LabFile[] {
  return [
    { path: generatorName(order.variant), mode: 0o755, content: generatorScript(order) },
    { path: 'genconf/config.yaml', mode: 0o644, content: configOf(order) },
    { path: 'genconf/ip-detect', mode: 0o755, content: ipDetect },
  ];
}

/** The file name of the vendor. */
export function generatorName(variant: LabOrder['variant']): string {
  return variant === 'enterprise' ? 'dcos_generate_config.ee.sh' : 'dcos_generate_config.sh';
}

/**
 * `genconf/config.yaml` of a static cluster as a typical operator writes it: the keys of the vendor's sample, with comments,
 * blank lines and an unsorted list.
 */
function configOf(order: LabOrder): string {
  const { bootstrap_url: url = `http://${order.bootstrap}:80`, ...further } = order.extra ?? {};
  return [
    '---',
    '# Managed by hand. Ask in #platform before you change the list of masters!',
    `bootstrap_url: ${url}`,
    'cluster_name: lab',
    '',
    '# The masters. Their order here means nothing: the generator sorts them.',
    'master_discovery: static',
    'exhibitor_storage_backend: static',
    ...list('master_list', order.masters),
    '',
    ...list('agent_list', order.privateAgents),
    ...list('public_agent_list', order.publicAgents),
    '',
    "# Upstream of the cluster's own DNS",
    ...list('resolvers', order.resolvers),
    ...(order.variant === 'enterprise' ? enterpriseKeys(order) : ["oauth_enabled: 'false'"]),
    "telemetry_enabled: 'false'",
    '',
    '# The sample of the manual for virtual networks',
    'dcos_overlay_network:',
    '  vtep_subnet: 44.128.0.0/20',
    '  vtep_mac_oui: 70:B3:D5:00:00:00',
    '  overlays:',
    '    - name: dcos',
    '      subnet: 9.0.0.0/8',
    '      prefix: 26',
    ...Object.entries(further).map(([key, value]) => `${key}: ${value}`),
    '',
  ].join('\n');
}

function list(key: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [`${key}:`, ...items.map((item) => `- ${item}`)];
}

function enterpriseKeys(order: LabOrder): readonly string[] {
  return ['', '# Enterprise', `security: ${order.security}`, 'superuser_username: bootstrapuser'];
}

const ipDetect = `#!/usr/bin/env bash
# Prints the address by which the other nodes of the cluster know this one.
set -o nounset -o errexit -o pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
ip -4 -o addr show scope global | awk 'NR == 1 { split($4, part, "/"); print part[1] }'
`;
