// Observers: servers without a vote.

import * as z from 'zod';

/** An observer in a server list. */
export const listedObserverSchema = z.object({
  id: z.int().min(0),
  address: z.string().min(1),
});

export type ListedObserver = Readonly<z.infer<typeof listedObserverSchema>>;

/** An observer as the run found it at its start. */
export const knownObserverSchema = listedObserverSchema.extend({
  /** Whether it served. An observer that the cluster file does not list under `hosts` is not asked. */
  served: z.boolean(),
});

export type KnownObserver = Readonly<z.infer<typeof knownObserverSchema>>;
