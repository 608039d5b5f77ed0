// The remedies for a server on a host, with or without DC/OS. Pure.

import type { Remedy } from '../../engine/contract/member-checks.js';
import { offer } from '../../engine/contract/next-command.js';
import { purgeAdvice } from '../../model/data-advice.js';
import { formatList } from '../../model/wording.js';
import { quote } from '../../remote/quote.js';
import type { RemedyKind } from '../member/remedy-kind.js';
import { spaceRemedy } from '../host/free-space.js';
import { largeTransactionRemedy } from './data/large-transactions.js';
import { type CheckedMember, restartRemedy } from '../member/read-server.js';
import { openPeerPorts } from '../host/blocked-ports.js';

export function hostRemedy(remedyKind: RemedyKind, member: CheckedMember): Remedy {
  const { address, host, paths, settings } = member;
  switch (remedyKind.kind) {
    case 'give-data': {
      const folders = quote(...new Set([paths.data, paths.log]));
      return `run sudo chown -R ${remedyKind.account} ${folders} && sudo chmod -R u+rwX ${folders}, and check that the disk is not mounted read-only`;
    }
    case 'free-space':
      return `${spaceRemedy(remedyKind.folder, host.backups)}. ${purgeAdvice}`;
    case 'open-ports':
      return `${openPeerPorts(remedyKind.ports)}, and check that the names lead to the right hosts`;
    case 'restore-store':
      return `restore ${remedyKind.path}, or correct its owner, mode or password`;
    case 'raise-buffer':
      return largeTransactionRemedy(remedyKind.bytes);
    case 'upgrade':
      return `upgrade to ${remedyKind.version}`;
    case 'set-up-like':
      return `set it up like ${formatList(remedyKind.members)}`;
    case 'restart-together': {
      const purpose = 'stop all servers and start them again. Writes pause for some seconds';
      return { repair: 'other', commands: [offer({ kind: 'restart', allowsOutage: true }, purpose)] };
    }
    case 'known-error':
      return remedyKind.onHost;
    case 'restore-file':
    case 'change-setting':
    case 'correct-address':
      return remedyKind.edit;
    case 'correct-name':
      return 'correct the name in DNS or /etc/hosts';
    case 'start-peers':
      return 'start those servers, but only if they still have their data. If they run, compare these ports with their own server lines';
    case 'reach-peers':
      return 'check that these addresses are right, that the hosts run, and that the network lets this member reach them';
    case 'raise-connections':
      return `read its log, and count its connections with \`ss -tn\`. A server refuses more than maxClientCnxns=${settings.get('maxClientCnxns') ?? '60'} from one address, and more than maxCnxns in all. Close some, or raise the limit in ${paths.configuration}`;
    case 'move-data':
      return `move dataDir and dataLogDir to a permanent folder${paths.data.startsWith('/var/lib/') ? ' on a disk' : ', such as /var/lib/zookeeper'}`;
    case 'odd-voters':
      return 'add or remove one member';
    case 'continue-process':
      return `continue its process with the signal CONT: sudo kill -CONT ${host.pid ?? 'PID'}`;
    case 'read-log':
      return `read the whole log of the server on ${address}`;
    case 'start-server':
      return restartRemedy(address, 'unless somebody has stopped it on purpose, start it');
  }
}
