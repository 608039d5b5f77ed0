// Which writes a restore leaves out, because a client has written there since the plan. Pure.

import type { ZooKeeperErrorCode } from '../../clients/zookeeper/error.js';
import type { ClientWrite, RestoredZnodes } from '../../planner/restore/restore.js';
import { parentPath } from '../storage/formats/transaction-format.js';
import { type Batch, type BatchWrite, workOfWrite } from './plan-batches.js';
import type { ZnodeWork } from './plan-changes.js';
import type { NotedClientWrite, RestoreWrites } from './restore-files.js';
import { clientPath, storedPath } from './wanted-znodes.js';

export class ClientWrites {
  readonly all: NotedClientWrite[] = [];
  readonly #writes: RestoreWrites;
  /** By the path: the first transaction that leaves the znode alone, and the first that leaves its subtree alone. */
  readonly #znodes = new Map<string, number>();
  readonly #subtrees = new Map<string, number>();

  constructor(writes: RestoreWrites, noted: readonly NotedClientWrite[]) {
    this.#writes = writes;
    for (const one of noted) this.add(one);
  }

  add(noted: NotedClientWrite): void {
    const known = noted.kind === 'deleted' || noted.kind === 'closed' ? this.#subtrees : this.#znodes;
    if (known.has(storedPath(noted.path))) return;
    known.set(storedPath(noted.path), noted.batch);
    this.all.push(noted);
  }

  /** What is left of the transaction with this index. */
  remaining(batch: number): Batch {
    const planned = this.#writes.batches[batch] ?? [];
    return this.all.length === 0 ? planned : planned.filter((write) => !this.#isLeftOut(write, batch));
  }

  /** What the refusal of this write shows. Null: no write of a client explains it. */
  behind(write: BatchWrite, code: ZooKeeperErrorCode): ClientWrite | null {
    const { path } = workOfWrite(this.#writes.work, write);
    const parent = write.kind === 'create' ? parentPath(path) : path;
    if (code === 'NONODE') return { kind: 'deleted', path: clientPath(parent) };
    if (code === 'NODEEXISTS' && write.kind === 'create') return { kind: 'created', path };
    if (code === 'BADVERSION' && write.kind === 'set') return { kind: 'changed', path: clientPath(path) };
    // Any other missing right can be a fault of our login, which the operator can correct.
    const isClosed = code === 'NOCHILDRENFOREPHEMERALS' || (code === 'NOAUTH' && this.#znodes.has(parent));
    return isClosed ? { kind: 'closed', path: clientPath(parent) } : null;
  }

  /** Whether the run sets the access list of this znode. */
  getsAcl({ path, aclChange }: ZnodeWork): boolean {
    if (aclChange === undefined) return false;
    return !this.#isTaken(path, aclChange.when === 'first' ? 0 : Infinity, true);
  }

  /** After the last transaction. `values`, `acls`: the paths at which the run has replaced them. */
  result(): Pick<RestoredZnodes, 'created' | 'clientWrites'> &
    Record<'values' | 'acls', ReadonlySet<string>> {
    const { work, batches } = this.#writes;
    const written = batches.flatMap((_, batch) => this.remaining(batch));
    const set = written.filter(({ kind }) => kind === 'set').map((write) => workOfWrite(work, write));
    return {
      created: written.filter(({ kind }) => kind === 'create').length,
      acls: new Set(work.filter((one) => this.getsAcl(one)).map(({ path }) => path)),
      values: new Set(set.filter(({ present }) => present !== null).map(({ path }) => path)),
      clientWrites: this.all.map(({ path, kind }) => ({ path, kind })),
    };
  }

  /** The counter of a client's znode is still raised: its restored children need that. */
  #isLeftOut(write: BatchWrite, batch: number): boolean {
    return this.#isTaken(workOfWrite(this.#writes.work, write).path, batch, write.kind !== 'count');
  }

  #isTaken(path: string, batch: number, countsOwnZnode: boolean): boolean {
    const isDue = (since: number | undefined): boolean => since !== undefined && since <= batch;
    if (countsOwnZnode && isDue(this.#znodes.get(path))) return true;
    for (let above = path; ; above = parentPath(above)) {
      if (isDue(this.#subtrees.get(above))) return true;
      if (above === '') return false;
    }
  }
}
