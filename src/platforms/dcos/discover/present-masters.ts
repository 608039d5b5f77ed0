// The manual procedure begins with an edit of config.yaml. So that file can list the future masters, and `init` asks the masters.

import type { Address } from '../../../model/ensemble.js';
import { parseAddress } from '../../../model/address.js';
import { type HostClient, textAt } from '../../../servers/host/run-script.js';
import { masterListIn } from '../tasks/agents/agent-host.js';
import { listInWords, sameAddresses } from '../tasks/configuration/config-yaml.js';
import { optionsOfEdit } from '../tasks/configuration/master-list.js';

/** The masters for the cluster file, and what the operator must know about them. */
interface PresentMasters {
  readonly masters: readonly Address[];
  readonly warnings: readonly string[];
}

/** The list that the hosts of config.yaml run with. `listed` stays if they disagree, or none answers. */
export async function presentMasters(hosts: HostClient, listed: readonly Address[]): Promise<PresentMasters> {
  const readings = await Promise.all(listed.map((host) => listOn(hosts, host)));
  const known = readings.filter((reading) => reading.kind === 'known');
  const [first] = known;
  const check =
    '  Check that `masters` in the cluster file has the present masters, and not those after a change.';
  if (first === undefined) {
    const reason = readings.find((reading) => reading.kind === 'unknown')?.reason ?? 'it is empty';
    return {
      masters: listed,
      warnings: [`The list in config.yaml was not compared with that of a master: ${reason}`, check],
    };
  }
  const { masters } = first;
  if (known.some((other) => !sameAddresses(other.masters, masters))) {
    const lists = known.map((one) => `  ${one.host}: ${listInWords(one.masters)}`);
    return {
      masters: listed,
      warnings: ['The masters run with different lists, so a change has begun:', ...lists, check],
    };
  }
  if (sameAddresses(masters, listed)) return { masters: listed, warnings: [] };
  const options = optionsOfEdit(masters, listed);
  return {
    masters,
    warnings: [
      `config.yaml lists ${listInWords(listed)}, but the masters run with ${listInWords(masters)}. The cluster file has the running masters.`,
      ...(options === ''
        ? []
        : [
            `  If you have edited config.yaml for a change, leave it so, and give plan and apply: ${options}`,
          ]),
      '  If it is a typing error, correct config.yaml.',
    ],
  };
}

type ListReading =
  | { readonly kind: 'known'; readonly host: Address; readonly masters: readonly Address[] }
  | { readonly kind: 'unknown'; readonly reason: string };

async function listOn(hosts: HostClient, host: Address): Promise<ListReading> {
  const path = '/opt/mesosphere/etc/master_list';
  const file = await textAt(hosts, host, path);
  if (file.kind === 'unknown') return file;
  const masters = masterListIn(file.text);
  // After a typing error, the host can be an agent of another cluster.
  return masters.includes(host) && masters.every((master) => parseAddress(master, 'ipv4', path).ok)
    ? { kind: 'known', host, masters }
    : { kind: 'unknown', reason: `${host}: ${path} is no list of addresses that has this host` };
}
