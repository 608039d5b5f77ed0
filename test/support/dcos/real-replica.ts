import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The registry of a lab, as Mesos 1.4.3 has written it. It has a table from a restart, and later writes in a log. */
export function realReplica(): Map<string, Buffer> {
  // The thread for mutated inputs runs a bundle, which lies outside the checkout.
  const folder = join(process.cwd(), 'test/fixtures/mesos-replica');
  return new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))]));
}
