// Asks the Mesos masters of a run for their metrics: for its gates, and for the watch that goes on between them.

import type { HttpAnswer } from '../../../../clients/http.js';
import { type MesosMasterReading, queryMesosMaster, mesosRole } from '../../../../clients/mesos.js';
import type { DependentState } from '../../../../engine/contract/dependent.js';
import type { Address } from '../../../../model/ensemble.js';
import type { DcosVersion } from '../../versions.js';
import type { MesosAccess } from './mesos-access.js';

type Answer = HttpAnswer<MesosMasterReading>;

/** `through`: as in `MesosAccess`. */
export interface MesosMasters {
  read(
    address: Address,
    through: readonly Address[],
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<Answer>;
  /** Takes an answer of the last half second, if there is one: a master answers only two requests a second. */
  state(address: Address, through: readonly Address[], signal: AbortSignal): Promise<DependentState>;
}

const recentMs = 500;
const stateLimitMs = 3000;

export function mesosMasters(version: DcosVersion, access: MesosAccess): MesosMasters {
  const recent = new Map<Address, { readonly answer: Answer; readonly askedAtMs: number }>();
  const read: MesosMasters['read'] = async (address, through, timeoutMs, signal) => {
    const askedAtMs = performance.now();
    const answer = await queryMesosMaster(address, version, {
      timeoutMs,
      signal,
      ask: access.clientThrough(through),
    });
    recent.set(address, { answer, askedAtMs });
    return answer;
  };
  return {
    read,
    state: async (address, through, signal) => {
      const known = recent.get(address);
      const isRecent = known !== undefined && performance.now() - known.askedAtMs < recentMs;
      return mesosState(isRecent ? known.answer : await read(address, through, stateLimitMs, signal));
    },
  };
}

/** On a host that refuses the connection, no master runs. */
export function mesosState(answer: Answer): DependentState {
  if (answer.kind !== 'answered') return answer.kind === 'refused' ? 'stopped' : 'unknown';
  return mesosRole(answer.value) === 'leads' ? 'leads' : 'runs';
}
