// The checks of a checklist. Together they ask what the gate of a run asks: who runs, who serves, and with which list.

import { type Address, addressesIn, describeEnsemble, type Ensemble } from '../../../model/ensemble.js';
import type { HandCheck } from '../../contract/checklist.js';

/** What the ZooKeeper servers of a stage must answer. */
export interface Roles {
  readonly hosts: readonly Address[];
  readonly running: readonly Address[];
  readonly serving: readonly Address[];
}

const stopAndAsk = 'If it still differs, do not go on: the order is proved only from this state.';

/** The answer leaves out who leads: the proof holds for each leader under which these masters serve. */
export function rolesCheck(on: Address, { hosts, running, serving }: Roles): HandCheck {
  const answerOf = (host: Address): string =>
    serving.includes(host) ? 'serves' : running.includes(host) ? 'waits' : 'down';
  return {
    on,
    lines: `for m in ${hosts.join(' ')}; do
  case $(echo srvr | curl -s -m 3 telnet://$m:2181) in
    *Mode:*) echo "$m serves" ;; *"not currently"*) echo "$m waits" ;; *) echo "$m down" ;;
  esac
done`.split('\n'),
    expected: hosts.map((host) => `${host} ${answerOf(host)}`),
    otherwise: `Repeat it for up to 5 minutes. ${stopAndAsk} Read the journal of the unit dcos-exhibitor on the master that differs.`,
  };
}

export function leaderCheck(leader: Address, present: Ensemble, target: Ensemble): HandCheck {
  return {
    on: leader,
    lines: ['echo srvr | curl -s -m 3 telnet://localhost:2181 | grep Mode'],
    expected: ['Mode: leader'],
    otherwise: `The order depends on the leader. Find it with this command on the other masters. Then plan the rest again, with --current ${addressesIn(present).join()} --target ${addressesIn(target).join()} --leader LEADER`,
  };
}

/** Exhibitor writes `zoo.cfg` when it starts ZooKeeper, with a backslash before each colon. */
export function listCheck(on: Address, ensemble: Ensemble): HandCheck {
  return {
    on,
    lines: [
      "sudo sed -n 's/^server[.]\\([0-9]*\\)=\\([0-9.]*\\).*/\\1:\\2/p' /var/lib/dcos/exhibitor/conf/zoo.cfg | sort -n",
    ],
    expected: describeEnsemble(ensemble).split(','),
    otherwise: `Exhibitor starts ZooKeeper after 30 s, so repeat it for up to 2 minutes. ${stopAndAsk} Compare master_list with this checklist.`,
  };
}

/** Mesos escapes the slashes in the names of its metrics. */
export function mesosCheck(on: Address, masters: readonly Address[]): HandCheck {
  return {
    on,
    lines: [
      `for m in ${masters.join(' ')}; do`,
      '  curl -s -m 5 http://$m:5050/metrics/snapshot | grep -q \'registrar[^"]*log[^"]*recovered":1\' && echo "$m recovered"',
      'done',
    ],
    expected: masters.map((master) => `${master} recovered`),
    otherwise: `Repeat it for up to 5 minutes. ${stopAndAsk} Read the journal of the unit dcos-mesos-master on the master that is missing.`,
  };
}

export function stoppedCheck(on: Address): HandCheck {
  return {
    on,
    lines: [
      'systemctl is-active dcos-exhibitor dcos-mesos-master | grep -cvx -e inactive -e failed -e unknown',
    ],
    expected: ['0'],
    otherwise: 'A timer has started a unit again. Repeat the command.',
  };
}

export function fencedCheck(on: Address): HandCheck {
  return {
    on,
    lines: ["systemctl is-enabled dcos.target dcos-setup.service 2>&1 | grep -c '^enabled'"],
    expected: ['0'],
    otherwise: 'Switch this machine off, and keep it off.',
  };
}

export function emptyCheck(on: Address): HandCheck {
  return {
    on,
    lines: [
      'sudo ls -d /opt/mesosphere/active /var/lib/dcos/exhibitor /var/lib/dcos/mesos 2>/dev/null | wc -l',
    ],
    expected: ['0'],
    otherwise:
      'Give this host a new system with an empty disk, at the same address. With old data, it would vote with them.',
  };
}

export function downloadCheck(on: Address): HandCheck {
  return {
    on,
    lines: ['curl -fsS -o /dev/null "${URL%/upgrade/*}/dcos_install.sh" && echo reached'],
    expected: ['reached'],
    otherwise:
      'Set URL in this shell, or let this host reach the bootstrap node. No master has stopped in this stage yet.',
  };
}
