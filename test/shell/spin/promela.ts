// A script as a Promela model, written from docs/internals/proof-model.md. It is independent of src/proof.
//
// It has no rule `stuck`. Elections range over all groups and cuts over all subsets, and no servers are
// interchangeable. The document counts ids and this model counts running servers. So scripts that start with two
// servers with one id are excluded. Otherwise two such servers break a rule, which ends the search.

import type { Address } from '../../../src/model/ensemble.js';
import type { Script, ScriptStep } from '../../../src/proof/zookeeper/script.js';
import { bitsOf, claimOf, majorityOf, regardOf, serversOf, type Bits } from './lists.js';
import { modelText, preamble } from './model-text.js';

/** `pan` reports a violated assertion for each broken rule. Throws for more than 15 servers. */
export function promelaOf(script: Script, faults: number): string {
  const servers = serversOf(script);
  if (servers.length > 15) throw new Error(`${servers.length} servers do not fit into a short`);
  return [
    `/* ${servers.map((address, index) => `${index}: ${address}`).join(', ')} */`,
    ...constants(script, servers, faults),
    preamble,
    ...start(script, servers),
    ...readLists(script, servers),
    modelText(servers.length, stepOptions(script, servers)),
  ].join('\n');
}

function constants(script: Script, servers: readonly Address[], faults: number): readonly string[] {
  const all = 2 ** servers.length - 1;
  const counted = (list: 'from' | 'to'): string => {
    if (script.family !== '3.5.4') return `${all}`;
    const claims = (theirs: 'from' | 'to'): Bits =>
      bitsOf(
        servers,
        servers.filter((one) => script[list].some(({ id }) => id === claimOf(script[theirs], one))),
      );
    return mixed(claims('to'), claims('from'));
  };
  return [
    `#define SET ${servers.length > 8 ? 'short' : 'byte'}`,
    `#define N ${servers.length}`,
    `#define ALL ${all}`,
    `#define MAX_FAULTS ${faults}`,
    `#define COUNT(s) (${servers.map((_, index) => `(((s) >> ${index}) & 1)`).join(' + ')})`,
    `#define COUNTED (list_to -> ${counted('to')} : ${counted('from')})`,
    `#define LAST_QUORUM (list_to -> ${majorityOf(script.to)} : ${majorityOf(script.from)})`,
    `#define CLASH (${clashes(script, servers).join(' || ') || 'false'})`,
    `#define ACKS(i) ${script.family === '3.5.4' ? 'knows[i]' : 'ALL'}`,
    `#define ELECTORS(i) ${script.family === '3.4.6' ? 'ALL' : 'knows[i]'}`,
    `#define FALSE_STARTS ${script.family === '3.5.4' ? 'true' : 'false'}`,
    `#define ADOPTS(i, l) ${script.family === '3.4.6' ? 'true' : 'HAS(knows[i], l)'}`,
  ];
}

/** Whether two running servers have one id at the start. They count once, which this model does not support. */
export function beginsWithTwins(script: Script): boolean {
  const ids = script.servers
    .filter(({ running, holds }) => running && holds !== 'nothing')
    .map(({ address, holds }) => claimOf(holds === 'to' ? script.to : script.from, address))
    .filter((id) => id !== undefined);
  return new Set(ids).size < ids.length;
}

/** Conditions for two running servers with one id: one has the list `from`, the other `to`. */
function clashes(script: Script, servers: readonly Address[]): readonly string[] {
  return servers.flatMap((old, i) =>
    servers.flatMap((renewed, j) => {
      const claim = claimOf(script.from, old);
      if (i === j || claim === undefined || claim !== claimOf(script.to, renewed)) return [];
      return [`(HAS(up & ~renewed, ${i}) && HAS(up & renewed, ${j}))`];
    }),
  );
}

function sameLists({ from, to }: Script): boolean {
  return from.length === to.length && from.every(({ id, address }) => claimOf(to, address) === id);
}

function start(script: Script, servers: readonly Address[]): readonly string[] {
  const those = (wanted: (server: Script['servers'][number]) => boolean): Bits =>
    bitsOf(
      servers,
      script.servers.filter(wanted).map(({ address }) => address),
    );
  const serving = bitsOf(servers, script.serving);
  const both = bitsOf(
    servers,
    servers.filter((one) => claimOf(script.from, one) !== undefined && claimOf(script.to, one) !== undefined),
  );
  // If the lists are equal, it is not visible which one a server has.
  const renewed = those(({ holds }) => holds === 'to' || sameLists(script));
  const leader = script.leader === null ? -1 : servers.indexOf(script.leader);
  const running = those((server) => server.running);
  const blank = those(
    ({ address, installed, seed }) =>
      (!installed && seed !== 'started' && claimOf(script.from, address) === undefined) ||
      (script.fresh.includes(address) && installed && !script.serving.includes(address)),
  );
  return [
    'byte point = 0;',
    'byte faults = 0;',
    `SET up = ${running};`,
    `SET group = ${serving};`,
    `byte leader = ${leader === -1 ? 'NONE' : leader};`,
    `SET holders = ${serving === 0 ? both : serving};`,
    `bit list_to = ${leader === -1 ? 0 : (renewed >> leader) & 1};`,
    `SET blank = ${blank};`,
    '/* these follow from point */',
    `SET due = ${running};`,
    `SET stopped = ${those((one) => !one.running && !one.fenced && one.holds !== 'nothing')};`,
    `SET renewed = ${renewed};`,
  ];
}

/** Members of `to` with the new list, and members of `from` with the old one. */
function mixed(to: Bits, from: Bits): string {
  return `((renewed & ${to}) | (~renewed & ${from}))`;
}

function readLists(script: Script, servers: readonly Address[]): readonly string[] {
  const read = servers.flatMap((me, i) => {
    const [toTo, toFrom] = [regardOf(script, me, 'to', 'to'), regardOf(script, me, 'to', 'from')];
    const [fromTo, fromFrom] = [regardOf(script, me, 'from', 'to'), regardOf(script, me, 'from', 'from')];
    const line = (what: 'knows' | 'finds' | 'hears'): string =>
      `  ${what}[${i}] = (HAS(renewed, ${i}) -> ${mixed(toTo[what], toFrom[what])} : ${mixed(fromTo[what], fromFrom[what])});`;
    return [
      line('knows'),
      line('finds'),
      line('hears'),
      `  quorum[${i}] = (HAS(renewed, ${i}) -> ${majorityOf(script.to)} : ${majorityOf(script.from)});`,
    ];
  });
  return ['inline read_lists() {', ...read, '  unread = false', '}'];
}

/** The events of a step. The last one continues the script before the next gate. */
function transitionsOf(script: Script, step: ScriptStep, bit: Bits, seeded: Bits): readonly string[] {
  const end = `end_process(${bit})`;
  const begin = `begin_process(${bit})`;
  const leave = `group = group & ~${bit}; leader = (HAS(${bit}, leader) -> NONE : leader)`;
  switch (step.kind) {
    case 'stop':
      return [`${end}; stopped = stopped | ${bit}`];
    case 'fence':
      return [`due = due & ~${bit}; stopped = stopped & ~${bit}`];
    case 'install':
      return [`${end}; ${leave}; renewed = renewed | ${bit}; blank = blank | ${bit & ~seeded}; ${begin}`];
    case 'start':
      return [begin];
    case 'restart':
      // If a revival has started it, it restarts. It gets the old list.
      return [end, `${leave}; renewed = renewed & ~${sameLists(script) ? 0 : bit}; ${begin}`];
    case 'update':
      return [end, `${leave}; renewed = renewed | ${bit}; ${begin}`];
    case 'move':
    case 'join':
    case 'add':
    case 'remove':
      throw new Error('no such step');
  }
}

function stepOptions(script: Script, servers: readonly Address[]): string {
  let point = 0;
  let expected = script.serving;
  const options: string[] = [];
  const seeded = bitsOf(
    servers,
    script.servers.filter((one) => one.seed === 'started').map(({ address }) => address),
  );
  for (const step of script.steps) {
    options.push(`    /* ${step.kind} ${step.host} */`);
    options.push(`    :: GATE(${point}, ${bitsOf(servers, expected)}) -> pass_gate()`);
    point += 1;
    for (const transition of transitionsOf(script, step, bitsOf(servers, [step.host]), seeded)) {
      options.push(`    :: point == ${point} -> d_step { ${transition}; unread = true; point++ }`);
      point += 1;
    }
    expected = step.serving;
  }
  options.push('    /* all is done */', `    :: GATE(${point}, ${bitsOf(servers, expected)}) -> pass_gate()`);
  return options.join('\n');
}
