// Finds out whether a request of `rehearse` is about a recovery: with `recover`, or with the plan file of one.

import { parseAddress } from '../../model/address.js';
import { addressesIn } from '../../model/ensemble.js';
import { allOf } from '../../model/fault.js';
import { recoveryOf, replacementsIn } from '../../planner/recovery/recovery-plan.js';
import { type ChangeRequest, currentEnsemble, namesChange } from '../planning/change-request.js';
import { type Input, inputName, planIn, readInput } from '../planning/plan-file.js';
import { badInput, valueOf } from '../problem.js';
import { lostHostsOf } from './recovery-fields.js';
import type { RecoveryScene } from './rehearse-recovery.js';

interface RehearsalRequest extends ChangeRequest {
  readonly plan?: Input | undefined;
  readonly recover: boolean;
  readonly simulate: boolean;
  readonly tickMs: number;
}

/** Null if the request is about another change. Throws bad input for options that a recovery does not have. */
export async function requestedScene(request: RehearsalRequest): Promise<RecoveryScene | null> {
  const scene =
    request.plan === undefined ? sceneOfOptions(request) : await sceneOfFile(request, request.plan);
  if (scene !== null && request.simulate)
    throw badInput(
      "A recovery can't be simulated: it works on the files of real servers.",
      '  Leave out --simulate.',
    );
  return scene;
}

function sceneOfOptions(request: RehearsalRequest): RecoveryScene | null {
  if (!request.recover) return null;
  if (namesChange({ ...request, replace: [] }))
    throw badInput(
      '--recover takes only --gone and --replace.',
      '  Rehearse other changes without --recover.',
    );
  const { tickMs, reconfig, zookeeper = null } = request;
  // Only plain ensembles have a recovery.
  const ensemble = currentEnsemble({ ...request, platform: 'zookeeper' });
  return {
    ...lostHostsOf(request, { servers: addressesIn(ensemble), spares: [] }),
    ensemble,
    observers: [],
    idPolicy: 'explicit',
    zookeeper,
    tickMs,
    reconfig,
  };
}

async function sceneOfFile(request: RehearsalRequest, input: Input): Promise<RecoveryScene | null> {
  const text = await readInput(input, 'Name a plan file from `succession plan --output json`.');
  const plan = planIn(text, inputName(input));
  const recovery = recoveryOf(plan);
  if (recovery === null && request.recover)
    throw badInput(
      `${inputName(input)} is not the plan of a recovery.`,
      '  Write one with `succession recover --dry-run --output json`.',
    );
  if (recovery === null) return null;
  const { from: ensemble, idPolicy } = plan;
  const observers = plan.observers?.from ?? [];
  // The addresses of a file reach zoo.cfg as they are.
  const servers = valueOf(
    allOf(
      addressesIn(ensemble, observers).map((address) =>
        parseAddress(address, 'ip-or-host-name', inputName(input)),
      ),
    ),
  );
  const lost = lostHostsOf({
    gone: recovery.gone.filter((address) => servers.includes(address)),
    replace: replacementsIn(plan).map(({ lost: old, added }) => `${old}=${added}`),
  });
  const { tickMs, reconfig, zookeeper = plan.zookeeper } = request;
  return { ...lost, ensemble, observers, idPolicy, zookeeper, tickMs, reconfig };
}
