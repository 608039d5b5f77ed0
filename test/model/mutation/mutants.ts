// Mistakes in the model that a test must detect. Each replaces a piece of source text.

/** `find` must occur exactly once in `file`. */
export interface Mutant {
  /** The mistake, as a sentence about the model. */
  readonly mistake: string;
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const ensemble = 'src/model/ensemble.ts';
const topology = 'src/proof/zookeeper/topology.ts';
const elections = 'src/proof/zookeeper/election/possible-elections.ts';
const hearing = 'src/proof/zookeeper/election/hearing.ts';
const model = 'src/proof/zookeeper/model.ts';
const compiled = 'src/proof/zookeeper/compiled-schedule.ts';
const tables = 'src/proof/zookeeper/point-tables.ts';

export function mutant(file: string, mistake: string, find: string, replace: string): Mutant {
  return { mistake, file, find, replace };
}

/**
 * Other mistakes change no reachable state, as the naive twin shows: that a crashed server returns (a cut does the
 * same), that a leader stalls (like its crash and return), how far votes for unknown ids spread, and which servers
 * count while a leader starts. The model has these rules because ZooKeeper has them, and for readable counterexamples.
 */
export const mutants: readonly Mutant[] = [
  mutant(ensemble, 'half is a majority', 'Math.floor(size / 2) + 1', 'Math.ceil(size / 2)'),
  mutant(ensemble, 'a majority is one more', 'Math.floor(size / 2) + 1', 'Math.floor(size / 2) + 2'),

  mutant(
    topology,
    'a list finds the others by the ids of its own kind',
    'addressOf(list, at(ids[other], index)) === addresses[index]',
    'addressOf(list, at(ids[name], index)) === addresses[index]',
  ),
  mutant(topology, 'a server hears the other one with its wrong list', 'list: lists[held],', 'list,'),
  mutant(
    topology,
    'up to 3.4.14 a server calls back every caller',
    "return family === '3.5.4' && idOf(lower.list, higher.address) !== undefined;",
    'return idOf(lower.list, higher.address) !== undefined;',
  ),
  mutant(
    topology,
    'from 3.5.4 on a server calls back by its own list',
    "return family === '3.5.4' && idOf(lower.list, higher.address) !== undefined;",
    'return false;',
  ),
  mutant(
    topology,
    'the lower id calls',
    'const [higher, lower] = a.id > b.id ? [a, b] : [b, a];',
    'const [higher, lower] = a.id < b.id ? [a, b] : [b, a];',
  ),
  mutant(
    topology,
    'votes of unknown ids are counted',
    'return self !== peer && addressOf(list, theirs.id) !== undefined && talk(own, theirs, rules.family);',
    'return self !== peer && talk(own, theirs, rules.family);',
  ),

  mutant(
    hearing,
    'acknowledgements of other servers than members count from 3.5.4',
    "return hearing.family === '3.5.4' ? at(hearing.knows, leader) | (1 << leader) : hearing.all;",
    'return hearing.all;',
  ),
  mutant(
    hearing,
    'a server joins a leader whose address is not in its list',
    ' && has(at(hearing.finds, server), leader) && ',
    ' && ',
  ),
  mutant(hearing, 'a server joins without hearing the leader', 'has(heard, leader) && ', ''),
  mutant(
    hearing,
    'a server joins without hearing a quorum',
    'isQuorumFor(hearing, server, heard)',
    'heard !== 0',
  ),
  mutant(
    elections,
    'a leader leads without hearing a quorum',
    ' || !seesQuorum(hearing, leader, voters)',
    '',
  ),
  mutant(
    elections,
    'every voter follows, even if its list does not find the leader',
    'has(at(hearing.finds, server), leader) && ',
    '',
  ),
  mutant(
    elections,
    'a voter can follow without a quorum of its own list',
    ' && seesQuorum(hearing, server, voters)',
    '',
  ),
  mutant(
    elections,
    'a voter always gets the votes of servers that do not know its id',
    'seesQuorum(hearing, server, knowing)',
    'seesQuorum(hearing, server, voters)',
  ),
  mutant(
    elections,
    'a leader begins without a quorum that follows',
    'return isQuorumFor(hearing, leader, group & counted) ? { leader, voters: voters | group, group } : null;',
    'return { leader, voters: voters | group, group };',
  ),
  mutant(
    elections,
    'every running server takes part in an election',
    'for (const others of subsetsBySize(looking & ~(1 << leader))) {',
    'for (const others of [looking & ~(1 << leader)]) {',
  ),

  mutant(
    tables,
    'an empty disk knows every write',
    'outcome.voterSets.push(voters & ~blank);',
    'outcome.voterSets.push(voters);',
  ),
  mutant(
    tables,
    'an empty server leads those that have data',
    'if (has(blank, leader) && (voters & ~blank) !== 0) continue;',
    '',
  ),
  mutant(
    model,
    'a write is on one more disk than a quorum',
    'return holders >= quorum;',
    'return holders > quorum;',
  ),
  mutant(
    tables,
    'acknowledgements of unknown servers are no disks up to 3.4.14',
    "counted: family === '3.5.4' ? knows.from | knows.to : all, quorum",
    'counted: knows.from | knows.to, quorum',
  ),
  mutant(
    tables,
    'acknowledgements of unknown servers are disks from 3.5.4 on',
    "counted: family === '3.5.4' ? knows.from | knows.to : all, quorum",
    'counted: all, quorum',
  ),
  mutant(
    model,
    'writes are held against the quorum of the other list',
    'const { counted, quorum } = table.lists[state.holdersList];',
    'const { counted, quorum } = table.lists[state.holdersList === 0 ? 1 : 0];',
  ),
  mutant(
    model,
    'an election leaves the quorum of the last leader',
    'after.holdersList = (point.to & (1 << leader)) === 0 ? 0 : 1;',
    '',
  ),
  mutant(
    model,
    'a stopped server loses its writes',
    '  after.group &= after.up;\n',
    '  after.group &= after.up;\n  after.holders &= after.up;\n',
  ),
  mutant(model, 'each elected leader serves', '  falseStarts(expansion, table);\n', ''),
  mutant(model, 'a joining server has no writes', '    after.holders |= 1 << server;\n', ''),
  mutant(model, 'a joining server stays without data', '    after.blank &= ~(1 << server);\n', ''),
  mutant(
    model,
    'an election leaves the writes where they were',
    '  after.holders = group;\n  after.holdersList',
    '  after.holdersList',
  ),
  mutant(
    model,
    'a gate does not look at who runs',
    'if (state.group !== point.serving || state.up !== point.due) return;',
    'if (state.group !== point.serving) return;',
  ),
  mutant(
    model,
    'a gate does not look at who serves',
    'if (state.group !== point.serving || state.up !== point.due) return;',
    'if (state.up !== point.due) return;',
  ),
  mutant(
    model,
    'a gate forgets that writes have arrived',
    'if (state.leader >= 0) after.holders = state.group;',
    '',
  ),
  mutant(model, 'an install leaves the disk as it was', '      after.blank |= target & ~seeded;\n', ''),
  mutant(
    model,
    'a server loses the data of its seed',
    'after.blank |= target & ~seeded;',
    'after.blank |= target;',
  ),
  mutant(
    model,
    'a server that a step starts stays in the group that it was in',
    '    after.group &= ~point.target;\n',
    '',
  ),
  mutant(
    model,
    'a stopped server never starts again',
    'let rest = table.point.revivable & ~state.up;',
    'let rest = 0;',
  ),
  mutant(
    model,
    'a leader keeps its office by the quorum of the other list',
    'const view = has(to, after.leader) ? topology.views.to : topology.views.from;',
    'const view = has(to, after.leader) ? topology.views.from : topology.views.to;',
  ),
  mutant(
    model,
    'two servers can claim one id',
    "if ((state.up & pair) === pair) return 'shared-id';",
    'if (pair === 0) break;',
  ),
  mutant(
    model,
    'a second leader is taken for a lost write',
    "misses ? (state.leader < 0 ? 'lost-write' : 'split-brain') : null;",
    "misses ? 'lost-write' : null;",
  ),
  mutant(model, 'no gate is ever stuck', "return options.canFinish(state) ? null : 'stuck';", 'return null;'),
  mutant(model, 'no server is ever cut off', '    after.group &= ~cut;\n', '    continue;\n'),

  mutant(
    tables,
    'one follower at a time is cut off',
    'for (let cut = followers; cut !== 0; cut = (cut - 1) & followers)',
    'for (let cut = followers & -followers; cut !== 0; cut = (cut << 1) & followers)',
  ),
  mutant(
    tables,
    'a cut leaves less than a quorum',
    'group & ~cut & countedBy(hearing, leader));',
    '(group & ~cut & countedBy(hearing, leader)) | (cut & -cut));',
  ),

  mutant(
    compiled,
    'a fence has no effect',
    "if (kind === 'fence') [due, revivable] = [due & ~target, revivable & ~target];",
    "if (kind === 'fence') due &= ~target;",
  ),
  mutant(
    compiled,
    'a restart brings the new list',
    "(kind === 'restart' && topology.restarts)) to |= target;",
    "kind === 'restart') to |= target;",
  ),
  mutant(
    compiled,
    'an update leaves the old list',
    "if (kind === 'install' || kind === 'update' ||",
    "if (kind === 'install' ||",
  ),
  mutant(
    compiled,
    'a server has the new list before its step',
    "points.push({ ...base, phase: 'gate', to, due }",
    "points.push({ ...base, phase: 'gate', to: to | target, due }",
  ),
  mutant(
    compiled,
    'an installed server that never synced has a memory',
    'blank: empty | unsynced,',
    'blank: empty,',
  ),
];
