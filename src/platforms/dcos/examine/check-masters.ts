// The checks of the members, for the ZooKeeper of DC/OS masters. Exhibitor writes its settings and starts it, so
// only the checks of its data apply.

import type { CheckRequest, MemberChecks } from '../../../engine/contract/member-checks.js';
import type { HostUnknown } from '../../../engine/contract/observation.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import { checkMembers, type MemberSource } from '../../../servers/examine/check-members.js';
import {
  type CheckedMember,
  effectiveSettings,
  serverSchema,
  serverScript,
  troubleScript,
} from '../../../servers/examine/read-server.js';
import { type HostReach, type KnownHost, readServer } from '../../../servers/host/run-script.js';
import { masterLibrary } from '../shell-libraries.js';
import { logErrorsLibrary } from '../../../servers/host/shell-report.js';

const readLogFile = shellFile(new URL('../shell/master/read-log.sh', import.meta.url));

/** As in shell/lib/master.sh. */
const paths = {
  data: '/var/lib/dcos/exhibitor/zookeeper/snapshot',
  log: '/var/lib/dcos/exhibitor/zookeeper/transactions',
  configuration: '/var/lib/dcos/exhibitor/conf/zoo.cfg',
};
const start = [masterLibrary, 'find_zookeeper; pid=$zookeeper_pid'];

export function checkMasters(
  source: Omit<MemberSource<CheckedMember>, 'readMember' | 'ownFindings' | 'newerDataRemedy'>,
  request: CheckRequest,
): Promise<MemberChecks> {
  return checkMembers(
    {
      ...source,
      readMember: (service) => readMaster(source, service),
      ownFindings: () => [],
      newerDataRemedy,
    },
    request,
  );
}

function newerDataRemedy(master: string): string {
  return `do not restart or wipe ${master}, and read docs/how-to/lost-quorum-on-dcos.md`;
}

async function readMaster(
  hosts: HostReach,
  service: ServiceObservation,
): Promise<KnownHost<CheckedMember> | HostUnknown> {
  const { address } = service;
  const trouble = service.mode === null ? [logErrorsLibrary, readLogFile({}), troubleScript] : [];
  const script = shellScript(start, serverScript(paths.data, paths.log, []), trouble);
  const host = await readServer(hosts, { address, dial: address }, script, serverSchema);
  if (host.kind === 'unknown') return host;
  return {
    kind: 'known',
    address,
    service,
    host,
    settings: effectiveSettings(host.options, []),
    paths,
    ports: { clientPort: 2181, electionPort: 3888 },
    shell: { script: (...parts) => shellScript(start, ...parts), dial: address },
  };
}
