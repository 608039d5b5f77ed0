import { deadline } from '../../../src/operations/cluster/cluster.js';
import { CommandError, exitStatus } from '../../../src/cli/exit-status.js';
import { duration } from '../../../src/model/duration.js';
import { installDcos } from './install-dcos.js';
import { type HostsFile, readHostsFile } from './lab-file.js';
import { startHosts } from './lab.js';
import { prepareDcos } from './prepare-dcos.js';

const upLimitMs = 30 * 60_000;

/** Throws a `CommandError` if the file is not valid. */
export async function labFileAt(path: string): Promise<HostsFile> {
  const read = await readHostsFile(path);
  if (!read.ok)
    throw new CommandError(
      exitStatus.badInput,
      read.faults.flatMap((fault) => [`${fault.place}: ${fault.message}`, `  ${fault.remedy}`]),
    );
  return read.value;
}

/**
 * Boots the hosts of a file and installs DC/OS on them. Returns the error if the installation fails. Throws a
 * `CommandError` if the hosts do not start.
 */
export async function bringUp(
  directory: string,
  file: HostsFile,
  contents: 'dcos' | 'bare',
): Promise<string | undefined> {
  const dcos = contents === 'bare' ? null : await prepareDcos(file);
  if (dcos?.kind === 'missing') throw refusal(dcos);
  const shared = [...file.shared, ...(dcos?.shared ?? [])];
  const started = await startHosts({ directory, file, shared, onProgress }, deadline(upLimitMs));
  if (started.kind === 'refused') throw refusal(started);
  return dcos === null ? undefined : installDcos({ directory, file, ...dcos, onProgress });
}

function onProgress(part: string, tookMs: number | null): void {
  process.stderr.write(tookMs === null ? `${part} …\n` : `${part}: ${duration(tookMs)}\n`);
}

function refusal({ reason, remedy }: { readonly reason: string; readonly remedy: string }): CommandError {
  return new CommandError(exitStatus.notAsExpected, [`No lab: ${reason}.`, `  ${remedy}`]);
}
