import * as z from 'zod';
import type { RunTasks, Task, TaskContext } from '../../../engine/contract/task.js';
import type { Backup } from '../../../engine/contract/task-data.js';
import type { Address } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { countWords } from '../../../model/wording.js';
import type { Plan } from '../../../planner/plan.js';
import { quote } from '../../../remote/quote.js';
import type { Transport } from '../../../remote/transport.js';
import { type HostReach, printed, readHost } from '../../hosts/ask-host.js';
import type { Cluster } from '../cluster-file.js';
import { hostFunctions, type HostView, hostView } from '../host/host-view.js';
import { dataFile, filesToKeep, freeSpace, lackOfSpace, megabytes } from './backup-files.js';

/** A folder in `dataDir` and in `dataLogDir`. Servers ignore it, and a wipe by a run leaves it. */
const folderName = 'succession-backup';
/** For a busy disk, and for each byte to copy: 10 MB/s. */
const timeoutMs = 60_000;
const copyMsPerByte = 1 / 10_000;

type Attempt =
  | { readonly kind: 'kept'; readonly backup: Backup; readonly evidence: string }
  | { readonly kind: 'failed'; readonly evidence: string };

/** Copies the snapshots and logs that each running member has before the run (docs/decisions/0014). */
export function backupTasks(
  cluster: Cluster,
  transport: Transport,
  { from, down }: Pick<Plan, 'from' | 'down'>,
): RunTasks {
  const members = from.map(({ address }) => address).filter((address) => !down.includes(address));
  let attempts: readonly Attempt[] | null = null;
  const task: Task = {
    id: 'backup',
    kind: 'backup',
    sentence: `copy the present snapshots and logs of ${countWords(members.length, 'member')}`,
    look: () => Promise.resolve(attempts === null ? { kind: 'to-do', evidence: [] } : judge(attempts)),
    perform: async (context) => {
      const { signal } = context;
      // One at a time: a copy can delay the writes of a member.
      const made: Attempt[] = [];
      for (const address of members) {
        context.progress({ kind: 'note', text: `copying the snapshots and logs of ${address}` });
        made.push(await keepFiles({ transport, signal }, viewOf(cluster, address), context));
      }
      attempts = made;
      return { kind: 'done', evidence: made.map(({ evidence }) => evidence) };
    },
  };
  return { beforeRun: () => [task], beforeStage: () => [], afterStage: () => [], afterRun: () => [] };
}

/** One backup is enough: it restores every member. */
function judge(attempts: readonly Attempt[]): Awaited<ReturnType<Task['look']>> {
  const evidence = attempts.map((one) => one.evidence);
  const backups = attempts.flatMap((one) => (one.kind === 'kept' ? [one.backup] : []));
  if (backups.length > 0) return { kind: 'done', evidence, outputs: { backups } };
  return {
    kind: 'refused',
    failure: {
      code: 'backup',
      responsible: 'operator',
      message: 'no member could keep its snapshots and logs',
      seen: evidence,
      expected: 'at least one member has a backup',
      next: ['correct the cause, or run without a backup: `succession apply --no-backup`'],
    },
  };
}

function viewOf(cluster: Cluster, address: Address): HostView {
  const host = hostView(cluster, address);
  invariant(host !== undefined, `${address} is a host of cluster ${cluster.name}`);
  return host;
}

const listSchema = z.object({ file: printed.texts, free: printed.texts });
const keptSchema = z.object({ folder: printed.text, logFolder: printed.text });

async function keepFiles(hosts: HostReach, host: HostView, { run }: TaskContext): Promise<Attempt> {
  const { address, dial } = host;
  const fail = (reason: string): Attempt => ({
    kind: 'failed',
    evidence: `${address}: no backup: ${reason}`,
  });
  const listed = await readHost(hosts, dial, listScript(host), listSchema, { timeoutMs });
  if (listed.kind === 'unknown') return fail(listed.reason);
  const files = filesToKeep(listed.file.map(dataFile));
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  if (files.length === 0) return fail(`no data in ${host.dataDirectory}/version-2`);
  const full = lackOfSpace(files, listed.free.map(freeSpace));
  if (full !== null) return fail(full);
  const stdin = files.map(({ name }) => `${name}\n`).join('');
  const kept = await readHost(hosts, dial, keepScript(host, run), keptSchema, {
    timeoutMs: timeoutMs + bytes * copyMsPerByte,
    stdin,
  });
  if (kept.kind === 'unknown') return fail(kept.reason);
  return {
    kind: 'kept',
    backup: {
      host: address,
      folder: kept.folder,
      ...(kept.logFolder === kept.folder ? {} : { logFolder: kept.logFolder }),
      bytes,
    },
    evidence: `${address}: ${megabytes(bytes)} in ${folderName}`,
  };
}

/** Prints `file=DISK BYTES NAME` and `free=DISK KIB FOLDER`. `DISK` is the number of the file system. */
function listScript(host: HostView): string {
  return `${hostFunctions(host)}list() {
  files=$(find "$1/version-2/" -maxdepth 1 -type f -name "$2.*" -exec stat -c '%s %n' {} + 2>&1) || fail files "$files"
  disk=$(stat -c %d "$1")
  [ -z "$files" ] || printf '%s\\n' "$files" | sed "s|^|file=$disk |; s| /.*/| |"
  say free "$disk $(df -Pk "$1" | awk 'NR == 2 { print $4 }') $1"
}
list "$data" snapshot
list "$log" log
`;
}

/**
 * Reads file names, snapshots first: the logs must contain all transactions that a snapshot contains. A repetition starts with an
 * empty folder. Keeps one earlier backup: after a faulty run, it is the better one. Names of runs begin with their time.
 *
 * The server writes to its newest log meanwhile. A copy can have later bytes without earlier ones, and ZooKeeper does not start on
 * such a log. `cmp` finds the first missing byte, and the copy ends there. ZooKeeper accepts a log that ends at any byte.
 *
 * A complete snapshot ends with the string `/` (`FileSnap.isValidSnapshot`).
 */
function keepScript(host: HostView, run: string): string {
  return `${hostFunctions(host)}run=${quote(run)}
snapshots=0
complete=0
discard() { rm -rf "$data/${folderName}/$run" "$log/${folderName}/$run"; }
command -v cmp >/dev/null || fail 'the program cmp is not installed'
text=$(umask 077; discard && mkdir -p "$data/${folderName}/$run/version-2" "$log/${folderName}/$run/version-2" 2>&1) || fail write "$text"
while read -r name; do
  place=$data
  case $name in log.*) place=$log ;; esac
  file=$place/version-2/$name
  copy=$place/${folderName}/$run/version-2/$name
  text=$(cp -p "$file" "$copy" 2>&1) || { discard; fail copy "$text"; }
  case $name in
    log.*)
      missing=$(cmp -l "$copy" "$file" 2>/dev/null | awk '{ print $1; exit }')
      [ -z "$missing" ] || text=$(truncate -s "$((missing - 1))" "$copy" 2>&1) || { discard; fail copy "$text"; }
      continue
      ;;
    snapshot.*.*) complete=$((complete + 1)) ;;
    snapshot.*) [ "$(tail -c 5 "$copy" | base64)" != AAAAAS8= ] || complete=$((complete + 1)) ;;
  esac
  snapshots=$((snapshots + 1))
done
[ "$snapshots" = 0 ] || [ "$complete" != 0 ] || { discard; fail 'no snapshot is complete'; }
for place in "$data" "$log"; do
  find "$place/${folderName}" -mindepth 1 -maxdepth 1 | sort | head -n -2 | while read -r old; do rm -rf "$old"; done
done
say folder "$data/${folderName}/$run"
say logFolder "$log/${folderName}/$run"
`;
}
