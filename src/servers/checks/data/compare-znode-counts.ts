// Compares the numbers of nodes of two members while clients write, from many answers to `srvr`. Pure.
//
// One answer proves nothing: `srvr` reads the zxid and the count one after the other, and a transaction can come between.

export interface CountSample {
  readonly zxid: bigint;
  readonly nodeCount: number;
}

export type CountRelation = 'equal' | 'differ' | 'unknown';

/** So many transactions must show the same difference, and they must be three quarters of those that both have shown. */
const enoughCommonZxids = 5;
/** So many answers must fit one pattern, without an exception. */
const enoughNeighbours = 30;

/** The answers of each member are in the order of their time. */
export function relateCounts(a: readonly CountSample[], b: readonly CountSample[]): CountRelation {
  const atZxid = new Map(a.map(({ zxid, nodeCount }) => [zxid, nodeCount]));
  const differences = [...new Map(b.map(({ zxid, nodeCount }) => [zxid, nodeCount]))].flatMap(
    ([zxid, nodeCount]) => (atZxid.has(zxid) ? [(atZxid.get(zxid) ?? 0) - nodeCount] : []),
  );
  const usual = differences.toSorted((x, y) => x - y)[Math.floor(differences.length / 2)];
  const votes = differences.filter((difference) => difference === usual).length;
  if (votes >= enoughCommonZxids && 4 * votes >= 3 * differences.length)
    return usual === 0 ? 'equal' : 'differ';

  const sides = [...sidesOf(a, b), ...sidesOf(b, a).map((side) => -side)];
  if (sides.length < enoughNeighbours || new Set(sides).size > 1) return 'unknown';
  if (sides[0] !== 0) return 'differ';
  // Between two different counts, there is room for a small difference.
  return new Set([...a, ...b].map(({ nodeCount }) => nodeCount)).size === 1 ? 'equal' : 'unknown';
}

/** For each answer between two of the other member: whether its count is above both (1), below both (-1), or neither (0). */
function sidesOf(own: readonly CountSample[], other: readonly CountSample[]): readonly number[] {
  // The same answer twice is no further evidence.
  return [...new Map(own.map((sample) => [sample.zxid, sample])).values()].flatMap(({ zxid, nodeCount }) => {
    const next = other.findIndex((sample) => sample.zxid > zxid);
    const [before, after] = [other[next - 1]?.nodeCount, other[next]?.nodeCount];
    if (before === undefined || after === undefined) return [];
    return [Number(nodeCount > Math.max(before, after)) - Number(nodeCount < Math.min(before, after))];
  });
}
