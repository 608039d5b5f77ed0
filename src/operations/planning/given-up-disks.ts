import { type Address, addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { badInput } from '../problem.js';
import { addresses } from './typed-hosts.js';
import { emptyHostsOf } from '../../planner/work/stage-work.js';

/** The hosts of `--give-up-disk`, with their full names. Throws bad input for one that has no server in the plan. */
export function givenUpDisksIn(
  { from, observers, stages }: Plan,
  typed: readonly string[] = [],
): readonly Address[] {
  const servers = [
    ...new Set([
      ...addressesIn(from, observers?.from ?? [], ...stages.map(({ ensemble }) => ensemble)),
      ...stages.flatMap(emptyHostsOf),
    ]),
  ];
  const hosts = addresses(typed, 'ip-or-host-name', '--give-up-disk', servers);
  const unknown = hosts.find((host) => !servers.includes(host));
  if (unknown === undefined) return hosts;
  throw badInput(
    `--give-up-disk names ${unknown}, which is no server of this ensemble.`,
    `  The servers are ${formatList(servers)}.`,
  );
}
