import { countWords, formatList } from '../../model/wording.js';
import type { ConfirmedRisk } from '../../planner/confirmed-risks.js';

/** What the operator accepts with the name of the cluster. */
export function confirmedRiskText(risk: ConfirmedRisk): string {
  switch (risk.kind) {
    case 'gone':
      return `The plan assumes that ${formatList(risk.addresses)} never ${risk.addresses.length === 1 ? 'returns with its old disk' : 'return with their old disks'}. Otherwise two servers can have one id.`;
    case 'outage':
      return `The service stops during ${countWords(risk.steps, 'step')} of this plan.`;
    case 'full-stop':
      return 'This plan lets the run stop every server at once.';
    case 'recovery':
      return 'This recovery stops every server and replaces its data. Acknowledged writes can be lost.';
    case 'restore':
      return 'This restore writes znodes that applications use, and they can react at once.';
    case 'no-faults':
      return 'This plan was proved for 0 faults: if a server fails during the run, writes can be lost.';
  }
}
