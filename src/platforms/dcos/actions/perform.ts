import type { Action } from '../../../engine/contract/action.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { DcosHosts } from '../cluster-file.js';
import { fenceMaster } from './fence.js';
import { installMaster } from './install.js';
import { rebootMaster } from './reboot.js';
import { restartMaster } from './restart.js';
import { startMaster } from './start.js';
import { stopMaster } from './stop.js';
import { switchMasterList } from './switch-list.js';

/** Takes one action on one master. Each action can be killed at any point and repeated. `freed`: see `keepDiskIfNeeded`. Never throws. */
export function performOnMaster(
  hosts: DcosHosts,
  action: Action,
  context: ActionContext,
  freed = '',
): Promise<Outcome> {
  switch (action.kind) {
    case 'stop':
    case 'retire':
      return stopMaster(hosts, action, context);
    case 'fence':
    case 'discard-seed': // DC/OS has no seeds, so there are no copied data to delete.
      return fenceMaster(hosts, action, context);
    case 'start':
      return startMaster(hosts, action, context);
    case 'install':
      return installMaster(hosts, action, context, freed);
    case 'switch-list':
      return switchMasterList(hosts, action, context);
    case 'restart':
    case 'upgrade':
      return restartMaster(hosts, action, context);
    case 'reboot':
      return rebootMaster(hosts, action, context);
    case 'seed':
    case 'seed-beside':
    case 'seed-moving':
    case 'move':
    case 'install-moved':
    case 'join':
    case 'write-list':
    case 'add-voter':
    case 'remove-voter':
    case 'change-observers':
      return Promise.resolve(
        failed(`DC/OS has a static server list, so '${action.kind}' is impossible`, 'make a new plan'),
      );
  }
}
