import { describe, expect, test } from 'vitest';
import { testCluster } from '../../../../../test/support/dcos/task-context.js';
import { cockroachRemedy } from './remedies.js';
import { etcdFindings, etcdView } from './etcd-reading.js';
import { cockroachReading, leftoversOf } from './leftovers.js';

/** What `node status --all --format=csv` prints. */
function status(
  nodes: readonly (readonly [id: number, address: string, under: number, gone?: boolean])[],
): string {
  const header =
    'id,address,build,updated_at,started_at,replicas_leaders,replicas_leaseholders,ranges,ranges_unavailable,ranges_underreplicated,is_live,gossiped_replicas,is_decommissioning,is_draining';
  const rows = nodes.map(([id, address, under, gone = false]) =>
    [
      id,
      `${address}:26257`,
      'v2.0.7',
      '2026-01-01 00:00:00',
      '2026-01-01 00:00:00',
      7,
      7,
      20,
      0,
      under,
      !gone,
      20,
      gone,
      gone,
    ].join(),
  );
  return `${[header, ...rows].join('\n')}\n`;
}

const departure = {
  left: ['10.0.0.1'],
  masters: ['10.0.0.2', '10.0.0.3', '10.0.0.4'],
  fresh: ['10.0.0.4'],
  down: [],
  late: [],
};

describe('nodes of CockroachDB', () => {
  test.each([
    [false, [1]],
    [true, []],
  ])('lists a node that left until it is decommissioned: %s', (gone, expected) => {
    const nodes = status([
      [1, '10.0.0.1', 9, gone],
      [2, '10.0.0.2', 0],
      [3, '10.0.0.3', 2],
      [4, '10.0.0.4', 0],
    ]);
    expect(leftoversOf({ cockroach: cockroachReading(nodes), etcd: null }, departure, testCluster)).toEqual({
      cockroachNodes: expected,
      etcdOutgoingMembers: [],
      etcdUnstarted: [],
      isEtcdOff: false,
      // The last report of the node that left does not count.
      faults: [
        {
          kind: 'fault',
          host: 'CockroachDB',
          seen: expect.stringMatching(/^2 .*under-replicated/) as string,
          remedy: cockroachRemedy(testCluster),
        },
      ],
      notes: [],
    });
  });

  test('lists the earlier id of a rebuilt host', () => {
    const nodes = status([
      [1, '10.0.0.1', 0],
      [2, '10.0.0.2', 0],
      [5, '10.0.0.1', 0],
    ]);
    const rebuilt = { left: [], masters: ['10.0.0.1', '10.0.0.2'], fresh: ['10.0.0.1'], down: [], late: [] };
    const found = leftoversOf({ cockroach: cockroachReading(nodes), etcd: null }, rebuilt, testCluster);
    expect(found).toMatchObject({ cockroachNodes: [1], faults: [] });
  });

  test('reports a master without a node, and an invalid answer', () => {
    const found = leftoversOf(
      { cockroach: cockroachReading(status([[2, '10.0.0.2', 0]])), etcd: null },
      departure,
      testCluster,
    );
    expect(found.faults).toEqual([
      {
        kind: 'fault',
        host: 'CockroachDB',
        seen: expect.stringContaining('10.0.0.3, 10.0.0.4') as string,
        remedy: cockroachRemedy(testCluster),
      },
    ]);
    for (const text of ['', 'Error: cannot dial server', status([])])
      expect(cockroachReading(text)).toMatchObject({ kind: 'unknown' });
  });

  test('while a master is down, accepts under-replicated ranges and reports unavailable ones', () => {
    const down = { left: [], masters: ['10.0.0.1', '10.0.0.2'], fresh: [], down: ['10.0.0.1'], late: [] };
    const text = status([[2, '10.0.0.2', 2]]).replace('20,0,2,', '20,3,2,');
    expect(leftoversOf({ cockroach: cockroachReading(text), etcd: null }, down, testCluster)).toMatchObject({
      faults: [{ seen: expect.stringMatching(/^3 .*unavailable/) as string }],
      notes: [expect.stringMatching(/^CockroachDB: 2 .*under-replicated .*10\.0\.0\.1/)],
    });
  });

  test('requires the ranges only of a node that is alive', () => {
    const gone = status([[2, '10.0.0.2', 0]])
      .replace('10.0.0.2:26257', 'NULL')
      .replace('20,0,0,', 'NULL,NULL,NULL,');
    const [, row = ''] = status([[3, '10.0.0.3', 0]]).split('\n');
    const unchanged = { left: [], masters: ['10.0.0.3'], fresh: [], down: [], late: [] };
    const faults = (text: string): readonly string[] =>
      leftoversOf({ cockroach: cockroachReading(text), etcd: null }, unchanged, testCluster).faults.map(
        (one) => one.seen,
      );
    expect(faults(`${gone}${row}\n`)).toEqual([]);
    expect(faults(`${gone}${row.replace('20,0,0,', '20,NULL,NULL,')}\n`)).toEqual([
      expect.stringMatching(/10\.0\.0\.3 .*ranges/),
    ]);
  });
});

/** Ids have 64 bits. */
function memberId(number: number): string {
  return String(0x8e9e05c521646000n + BigInt(number));
}

/** What `dcos-etcdctl diagnostic` prints. */
function diagnostic(self: number, members: readonly (readonly [id: number, address: string])[]): string {
  const list = members
    .map(
      ([number, address]) =>
        `{"ID":${memberId(number)},"name":"etcd-${address}","peerURLs":["https://${address}:2380"],"clientURLs":[]}`,
    )
    .join();
  return `cmd \`endpoint health\`, exit status: \`0\`, stdout: \`http://10.0.0.${self}:2379 is healthy: successfully committed proposal: took = 2ms\`, stderr: \`None\`

cmd \`member list -w json\`, exit status: \`0\`, stdout: \`{"header":{"cluster_id":1,"member_id":${memberId(self)},"raft_term":2},"members":[${list}]}\`, stderr: \`None\`
`;
}

describe("etcd's members", () => {
  const three = [
    [1, '10.0.0.1'],
    [2, '10.0.0.2'],
    [3, '10.0.0.3'],
  ] as const;
  const unchanged = { left: [], masters: three.map(([, address]) => address), down: [], late: [] };
  const views = (members: Parameters<typeof diagnostic>[1]) =>
    three.map(([self, address]) => etcdView(address, 0, diagnostic(self, members)));

  test.each<[string, Parameters<typeof diagnostic>[1], readonly string[]]>([
    ['are the masters', three, []],
    [
      'are all but one',
      three.slice(0, 2),
      ['no member at 10.0.0.3', '10.0.0.3 answers as the member of no address'],
    ],
    ['include another host', [...three, [9, '10.9.9.9']], ['the member at 10.9.9.9 is not a master']],
    ['include an earlier member of a master', [...three, [9, '10.0.0.3']], ['2 members at 10.0.0.3']],
    [
      'are only another host',
      [[9, '10.9.9.9']],
      [
        'no member at 10.0.0.1, 10.0.0.2, 10.0.0.3',
        'the member at 10.9.9.9 is not a master',
        ...three.map(([, address]) => `${address} answers as the member of no address`),
      ],
    ],
  ])('%s', (_, members, expected) => {
    expect(etcdFindings(views(members), unchanged)).toMatchObject({ outgoingMembers: [], faults: expected });
  });

  test('are removed by their id when they never started, and reported with it at a master', () => {
    // Seen with etcd 3.4.16: such a member has no name, and etcd adds no other member while it exists.
    const text = diagnostic(1, three).replace('"name":"etcd-10.0.0.3",', '');
    const view = [etcdView('10.0.0.1', 0, text)];
    const id = BigInt(memberId(3)).toString(16);
    expect(etcdFindings(view, unchanged).faults).toEqual([expect.stringMatching(`10.0.0.3 .*${id}$`)]);
    expect(etcdFindings(view, { ...unchanged, down: ['10.0.0.3'] }).faults).toEqual([]);
    const gone = { ...unchanged, left: ['10.0.0.3'], masters: ['10.0.0.1', '10.0.0.2'] };
    expect(etcdFindings(view, gone)).toEqual({ outgoingMembers: ['10.0.0.3'], unstarted: [id], faults: [] });
  });

  test('differ between two masters', () => {
    const [first, second] = views(three);
    const apart = etcdView('10.0.0.3', 0, diagnostic(3, [[3, '10.0.0.3']]));
    if (first === undefined || second === undefined) throw new Error('three views');
    expect(etcdFindings([first, second, apart], unchanged).faults).toEqual([
      expect.stringMatching(/^10\.0\.0\.3 .*list .*10\.0\.0\.1$/),
    ]);
  });

  test('must not include masters that left, and a silent master is a fault unless it can not join yet', () => {
    const ill = etcdView('10.0.0.3', 1, 'http://10.0.0.3:2379 is unhealthy\nError: unhealthy cluster\n');
    const [first, second] = views(three.slice(0, 2));
    if (first === undefined || second === undefined) throw new Error('two views');
    const gone = { ...unchanged, left: ['10.0.0.1'], masters: ['10.0.0.2', '10.0.0.3'] };
    expect(etcdFindings([second, ill], gone)).toEqual({
      outgoingMembers: ['10.0.0.1'],
      unstarted: [],
      faults: [
        expect.stringMatching(/^on 10\.0\.0\.3: .*status 1.*http:\/\/10\.0\.0\.3:2379 is unhealthy\n/),
        expect.stringContaining('10.0.0.3'),
      ],
    });
    expect(etcdFindings([first, second, ill], { ...unchanged, late: ['10.0.0.3'] }).faults).toEqual([]);
    expect(etcdFindings([ill], unchanged).faults[0]).toContain('no master');
    expect(etcdView('10.0.0.1', 0, 'usage: dcos-etcdctl')).toMatchObject({ kind: 'unknown' });
  });
});

const node = (id: number, address: string, live = true) =>
  ({ id, address, live, underReplicated: 0, unavailable: 0, decommissioned: false }) as const;

describe('dead nodes of CockroachDB', () => {
  const found = (nodes: readonly ReturnType<typeof node>[], down: readonly string[] = []) =>
    leftoversOf({ cockroach: { kind: 'known', nodes }, etcd: null }, { ...departure, down }, testCluster);
  const two = [node(2, '10.0.0.2'), node(3, '10.0.0.3')];

  test('one without an address is decommissioned if each master has a living node', () => {
    expect(found([node(1, '', false), ...two, node(4, '10.0.0.4')])).toMatchObject({
      cockroachNodes: [1],
      faults: [],
    });
  });

  test('one without an address can be that of a master which is down, so it is only named', () => {
    expect(found([node(1, '', false), ...two], ['10.0.0.4'])).toMatchObject({
      cockroachNodes: [],
      notes: [expect.stringMatching(/node 1 is dead and has no address/)],
    });
  });

  test('that of a running master is a fault, also if no range lacks a replica', () => {
    const { faults, cockroachNodes } = found([node(1, '', false), ...two, node(4, '10.0.0.4', false)]);
    expect(faults.map(({ seen }) => seen)).toEqual(['the node at 10.0.0.4 is not live']);
    expect(cockroachNodes).toEqual([]);
  });
});
