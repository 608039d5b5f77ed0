// The model of an ensemble whose members come from one template. It has one more fault: a pod is evicted, and returns with the
// new server list before its step (docs/internals/proof-model.md).
//
// For the rest of the script, such a server is like one that has had the new list from the start. So each set of evicted servers
// has the usual model of a script with that start, and this file only adds the event that leads from one of them to the next.

import { count, has, membersOf, type ServerSet } from '../../model/bit-set.js';
import { fitsOneQuorum } from '../../model/ensemble.js';
import { at } from '../../model/invariant.js';
import { decoded, emptyEvent, setEvent } from '../explorer/protocol-model.js';
import { segmentsOf } from '../explorer/symmetry.js';
import type { CompiledSchedule } from './compiled-schedule.js';
import type { EnsembleEventKind } from './event.js';
import { enforceQuorum, type EnsembleModel } from './model.js';
import type { Script } from './script.js';
import { ensembleEncoding } from './state.js';

/** `modelOf`: the model without evictions. An outgoing member can't start with the new list, so its eviction is a crash. */
export function withEvictions(
  script: Script,
  faults: number,
  modelOf: (script: Script) => EnsembleModel,
): EnsembleModel {
  const first = modelOf(script);
  const { topology, points } = first.compiled;
  const isPublished = publishedAt(first.compiled);
  const models = new Map<ServerSet, EnsembleModel>([[0, first]]);
  let search: Parameters<EnsembleModel['reset']> = [[], false];
  const modelAfter = (evicted: ServerSet): EnsembleModel => {
    const known = models.get(evicted);
    if (known !== undefined) return known;
    const servers = script.servers.map((server) =>
      has(evicted, topology.addresses.indexOf(server.address)) ? { ...server, holds: 'to' as const } : server,
    );
    const model = modelOf({ ...script, servers });
    model.reset(...search);
    models.set(evicted, model);
    return model;
  };
  const event = emptyEvent<EnsembleEventKind>('gate');
  return {
    ...first,
    event,
    // An evicted server differs from the others, and the usual model does not know that.
    segments: segmentsOf(points, topology.addresses.length, () => () => false),
    reset: (...rules) => {
      search = rules;
      for (const model of models.values()) model.reset(...rules);
    },
    expand: (from, next, emit) => {
      const state = decoded(ensembleEncoding, from);
      const model = modelAfter(state.evicted);
      const broken = model.expand(from, next, () => {
        Object.assign(event, model.event);
        emit();
      });
      Object.assign(event, model.event);
      if (broken !== null || state.faults >= faults || !at(isPublished, state.point)) return broken;
      const { to, fenced } = at(model.compiled.points, state.point);
      for (const server of membersOf(topology.survivors & ~to & ~fenced)) {
        const bit = 1 << server;
        const after = {
          ...state,
          faults: state.faults + 1,
          evicted: state.evicted | bit,
          up: state.up & ~bit,
        };
        enforceQuorum(after, modelAfter(after.evicted).compiled);
        setEvent(event, 'evict', server);
        ensembleEncoding.encode(after, next);
        emit();
      }
      return null;
    },
  };
}

/**
 * For each point, whether the template can have the new list. It has it from the gate of the first step that needs it. A run also
 * accepts it earlier, once too few servers are left for two quorums.
 */
function publishedAt({ topology: { views }, points }: CompiledSchedule): readonly boolean[] {
  const needed = points.findIndex(({ kind }) => kind === 'install' || kind === 'update');
  return points.map(
    ({ due, revivable }, index) =>
      (needed >= 0 && index >= needed) ||
      fitsOneQuorum(count(due | revivable), views.from.size, views.to.size),
  );
}
