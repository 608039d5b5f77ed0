// What a recovery on DC/OS does with the replicated logs of Mesos.

import * as z from 'zod';

/** `registry`: agents, quotas, weights and maintenance. `overlay`: the subnet of each agent. */
export const mesosLogNames = ['registry', 'overlay'] as const;
export type MesosLogName = (typeof mesosLogNames)[number];

/** Of the last write. 0: there is none. */
const position = z.int().min(0);
const common = {
  log: z.enum(mesosLogNames),
  /** The masters whose replica can't be used. The run keeps its files, and removes it. */
  unusable: z.array(z.object({ host: z.string().min(1), reason: z.string() })).readonly(),
};

export const mesosLogFateSchema = z.discriminatedUnion('kind', [
  /** A quorum of replicas has the last write, so Mesos needs no help. */
  z.object({ kind: z.literal('stays'), ...common, position, voters: z.array(z.string().min(1)).readonly() }),
  /** All masters get the replica of `host`, or that in its `backup`. */
  z.object({
    kind: z.literal('copied'),
    ...common,
    host: z.string().min(1),
    backup: z.string().min(1).optional(),
    position,
  }),
  /** No replica has survived. */
  z.object({ kind: z.literal('begins-empty'), ...common }),
]);
export type MesosLogFate = Readonly<z.infer<typeof mesosLogFateSchema>>;
