import type { Task } from '../../../engine/contract/task.js';
import { notReady } from '../../../engine/contract/host-fault.js';
import type { ListedPlan } from '../agents/agent-rounds.js';
import { lookForBootstrapAuthority } from '../certificates/bootstrap-authority.js';
import type { DcosHosts } from '../cluster-file.js';
import type { MesosAccess } from '../services/mesos-access.js';
import { checkGenconf } from './check-genconf.js';
import { checkEnsemble } from './check-ensemble.js';
import { checkHosts } from './check-hosts.js';
import { checkNetwork } from './check-network.js';
import { checkStores } from './check-stores.js';
import { checkAuthorityKey, checkIdentity, checkTlsPort } from './check-certificates.js';
import { type Findings, type Preflight, preflightOf } from './check-subject.js';

const checks: readonly ((preflight: Preflight) => Promise<Findings>)[] = [
  // First: the log shows the first notes, and these name the agents that are down.
  checkHosts,
  checkEnsemble,
  checkNetwork,
  checkIdentity,
  checkStores,
  checkAuthorityKey,
  lookForBootstrapAuthority,
  checkGenconf,
  checkTlsPort,
];

/** Checks every master, agent and new member before the run, and reports all faults at once. Read-only. */
export function preflightTask(hosts: DcosHosts, access: MesosAccess, plan: ListedPlan): Task {
  return {
    id: 'preflight',
    kind: 'preflight',
    sentence: 'check every master, agent and new member',
    look: async (context) => {
      const preflight = preflightOf(hosts, plan, context, access);
      const findings = await Promise.all(checks.map((check) => check(preflight)));
      const faults = findings.flatMap((one) => one.faults);
      if (faults.length === 0) {
        const agentsLeft = findings.flatMap((one) => one.agentsLeft ?? []);
        const knownAgents = findings.flatMap((one) => one.knownAgents ?? []);
        return {
          kind: 'done',
          evidence: findings.flatMap((one) => one.notes),
          outputs: { agentsLeft, knownAgents },
        };
      }
      const expected = 'every master, agent and new member is as the plan assumes';
      return { kind: 'refused', failure: notReady(faults, expected) };
    },
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
}
