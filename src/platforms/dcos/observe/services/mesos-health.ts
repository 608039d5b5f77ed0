// The one judgement of the Mesos masters, for gates, shortcuts, the preflight and `status`. Pure.

import type { HttpAnswer } from '../../../../clients/http.js';
import {
  mesosRole,
  stuckWords,
  type MesosMasterReading,
  type UnseenWrite,
} from '../../../../clients/mesos.js';
import { compact } from '../../../../model/compact.js';
import type { Address } from '../../../../model/ensemble.js';

export type MesosAnswers = ReadonlyMap<Address, HttpAnswer<MesosMasterReading>>;

/** Only with `leads` does Mesos work. `seen` is a clause. */
type MesosElection = { readonly seen: string } & (
  { readonly kind: 'leads' | 'stuck'; readonly master: Address } | { readonly kind: 'none' | 'several' }
);

export interface MesosFault {
  readonly host: Address;
  /** `stopped`: the host refuses the connection. `unread`: nothing is known. `log`: a replica does not vote. */
  readonly kind: 'stopped' | 'unread' | 'log';
  readonly seen: string;
}

/** A leader of which it is unknown whether its writes hang. */
interface UncheckedLeader {
  readonly kind: UnseenWrite['kind'];
  readonly host: Address;
  readonly seen: string;
  readonly remedy: string;
}

export interface MesosHealth {
  readonly election: MesosElection;
  /** The masters whose replica of the registrar's log votes. */
  readonly voters: readonly Address[];
  readonly faults: readonly MesosFault[];
  readonly unchecked: readonly UncheckedLeader[];
}

export function mesosHealth(answers: MesosAnswers): MesosHealth {
  const read = [...answers].flatMap(([host, answer]) =>
    answer.kind === 'answered' ? [{ ...answer.value, host }] : [],
  );
  // Without an overlay network no master has its log.
  const hasOverlay = read.some(({ overlay }) => overlay !== null);
  const faults = [...answers].flatMap(([host, answer]): readonly MesosFault[] => {
    if (answer.kind !== 'answered')
      return [{ host, kind: answer.kind === 'refused' ? 'stopped' : 'unread', seen: answer.reason }];
    const { registrar, overlay } = answer.value;
    return compact([
      !registrar.recovered && 'registrar',
      hasOverlay && overlay?.recovered !== true && 'overlay',
    ]).map((log) => ({ host, kind: 'log', seen: `${log} log has not recovered` }));
  });
  const voters = read.filter(({ registrar }) => registrar.recovered).map(({ host }) => host);
  const unchecked = read.flatMap(({ host, unseenWrite }) =>
    unseenWrite === undefined ? [] : [uncheckedLeader(host, unseenWrite)],
  );
  return { election: electionOf(read), voters, faults, unchecked };
}

function uncheckedLeader(host: Address, { kind, reason }: UnseenWrite): UncheckedLeader {
  return {
    kind,
    host,
    seen: `the last write of the Mesos leader was not read from its journal (${reason})`,
    remedy: `check that \`sudo journalctl -n 20000 -u dcos-mesos-master\` on ${host} prints the log of Mesos within seconds: only that log shows a write that hangs`,
  };
}

function electionOf(masters: readonly (MesosMasterReading & { readonly host: Address })[]): MesosElection {
  const elected = masters.flatMap((reading) => {
    const kind = mesosRole(reading);
    const fault = reading.hasRegistry ? "is elected, but can't write to its registry" : stuckWords;
    const seen = `the Mesos master on ${reading.host} ${kind === 'leads' ? 'leads' : fault}`;
    return kind === 'standby' ? [] : [{ kind, master: reading.host, seen }];
  });
  const [one] = elected;
  if (one === undefined) return { kind: 'none', seen: 'no Mesos master is elected' };
  const names = elected.map(({ master }) => master).join(', ');
  return elected.length === 1
    ? one
    : { kind: 'several', seen: `several Mesos masters are elected: ${names}` };
}

/** A clause that names Mesos. */
export function mesosFaultWords({ kind, seen }: MesosFault): string {
  return kind === 'log' ? `Mesos' ${seen}` : `Mesos does not answer: ${seen}`;
}

export function mesosLogRemedy(where: string): string {
  return `read \`journalctl -u dcos-mesos-master\` on ${where}. If the unit is installed but stopped, run \`systemctl start dcos-mesos-master\`. Its logs recover once a quorum of Mesos masters runs`;
}

export const replicaRemedy =
  'let Mesos run on each master, and on no other host. The znodes in /mesos/log_replicas name the hosts, and outlive them by 10 s';

export function electionRemedy(election: MesosElection): string {
  return election.kind === 'stuck'
    ? `if that lasts although a quorum of replicas has recovered, run \`systemctl restart dcos-mesos-master\` on ${election.master}: a leader asks them only once`
    : 'an election takes up to 15 s. If that lasts, read `journalctl -u dcos-mesos-master` on the masters';
}
