import * as z from 'zod';
import { quote } from '../../../remote/quote.js';
import type { HostUnknown } from '../../../engine/contract/observation.js';
import { type HostReach, type KnownHost, printed, readServer } from '../../hosts/ask-host.js';
import { shellScript } from '../../../remote/shell-file.js';
import { hostFunctions, type HostView } from '../host/host-view.js';
import { bootLibrary } from '../managers/by-hand.js';
import { systemdUnit } from '../managers/systemd.js';
import { formatList } from '../../../model/wording.js';
import type { HostFault } from '../../../engine/contract/host-fault.js';

const names = printed.text.transform((text) => text.split('|').filter((name) => name !== ''));

const placeSchema = printed.text
  .pipe(z.string().regex(/^(?:yes|no) (?:yes|no) (?:yes|no) \S+ \d+ \//))
  .transform((text) => {
    const [exists, isWritable, isOpen, owner = '', free] = text.split(' ');
    return {
      /** The nearest folder that exists. */
      folder: text.slice(text.indexOf('/')),
      /** Whether that is the folder itself. Otherwise the run creates the rest. */
      exists: exists === 'yes',
      /** By the account that runs our commands. */
      isWritable: isWritable === 'yes',
      /** By the account of the other members' servers; true when it is not known. */
      isOpen: isOpen === 'yes',
      owner,
      freeBytes: Number(free) * 1024,
    };
  });

/** The folder that holds a file or folder, or will hold it. */
export type Place = Readonly<z.infer<typeof placeSchema>>;

const answerSchema = z.object({
  /** The account that runs our commands. */
  user: printed.text,
  configuration: placeSchema,
  data: placeSchema,
  log: placeSchema,
  /** Programs that our scripts or the service commands need, and the host lacks. */
  missing: names,
  /** What the host lacks to start the service, and the remedy; empty: nothing. */
  unready: names,
  /** Service commands that `sudo` does not allow without a password. */
  denied: names,
  /** The account of the running server; empty when none runs. */
  account: printed.text,
  /** Whether the account of the other members' servers exists; true when it is not known. */
  hasAccount: printed.flag,
  /** Whether the host has a Java for the server. */
  hasJava: printed.flag,
  /** `FILE:LINE` in cron and `rc.local` that starts a server again after the run has stopped it. */
  restarts: names,
  /** Units, scripts and files that start a server after a reboot; empty: none, or a service manager does. */
  boots: names,
  /** The size of the largest snapshot. */
  snapshotBytes: printed.count,
});

/** The answer of a host. */
export type HostReading = KnownHost<Readonly<z.infer<typeof answerSchema>>>;

/** Reads the host. `account`: the account of the other members' servers; empty when it is not known. */
export function readResources(
  hosts: HostReach,
  host: HostView,
  account: string,
): Promise<HostReading | HostUnknown> {
  return readServer(hosts, host, script(host, account), answerSchema);
}

/** The first word of a command, as shell text; undefined when only a shell can find it. */
function programOf(command: string): string | undefined {
  return /^\s*((?:'[^']*'|\\'|[\w./@%+,:-])+)(?=\s|$)/.exec(command)?.[1];
}

/** The command after `sudo`; undefined when only a shell can find it. */
function afterSudo(command: string): string | undefined {
  return /^\s*sudo\s([\w./@%+,:=\s-]+)$/.exec(command)?.[1]?.trim();
}

const accountAndJava = `java=
if alive; then
  say account "$(stat -c %U "/proc/$pid" 2>/dev/null)"
  java=$(readlink "/proc/$pid/exe" 2>/dev/null)
else
  say account ''
fi
say hasAccount "$(yes_if test -z "$account" -o -n "$(id -u "$account" 2>/dev/null)")"
case $java in
  */java) ;;
  *) java=$(command -v java || ls -d "\${JAVA_HOME:-/none}/bin/java" /usr/lib/jvm/*/bin/java /usr/java/*/bin/java /opt/*/bin/java 2>/dev/null | head -n 1) ;;
esac
say hasJava "$(yes_if test -x "$java")"`;

/** The image of a container has the account and the Java. */
const inImage = `say account ''
say hasAccount yes
say hasJava yes`;

function script(host: HostView, account: string): string {
  const { start, stop, running, enable, disable, enabled, ready } = host.commands;
  const commands = [start, stop, running, enable, disable, enabled];
  const programs = [...new Set(commands.flatMap((command) => programOf(command) ?? []))];
  const units = ready === undefined ? new Set(commands.flatMap((command) => systemdUnit(command) ?? [])) : [];
  const asRoot = [...new Set(commands.flatMap((command) => afterSudo(command) ?? []))];
  return `${hostFunctions(host)}account=${quote(account)}
yes_if() { if "$@" >/dev/null 2>&1; then echo yes; else echo no; fi; }
# Whether the account of the server could write into a folder, by its owner, group and mode.
opens() {
  [ -n "$account" ] && [ "$account" != root ] || return 0
  mode=$(stat -L -c %a "$1")
  case $mode in *[2367]) return 0 ;; esac
  [ "$(stat -L -c %U "$1")" != "$account" ] || return 0
  case $mode in *[2367]?) ;; *) return 1 ;; esac
  id -Gn "$account" 2>/dev/null | tr ' ' '\\n' | grep -qxF "$(stat -L -c %G "$1")"
}
place() {
  folder=$2; exists=yes
  until [ -e "$folder" ]; do folder=$(dirname "$folder"); exists=no; done
  say "$1" "$exists $(yes_if test -d "$folder" -a -w "$folder") $(yes_if opens "$folder") $(stat -L -c %U "$folder") $(df -Pk "$folder" | awk 'NR == 2 { print $4 }') $folder"
}
say user "$(id -un)"
place configuration "$(dirname "$(readlink -f "$configuration" || echo "$configuration")")"
place data "$data"
place log "$log"
missing=
for program in base64 mktemp readlink stat ${programs.join(' ')}; do
  command -v "$program" >/dev/null 2>&1 || missing="$missing|$program"
done
for unit in ${[...units].join(' ')}; do
  systemctl cat "$unit" >/dev/null 2>&1 || missing="$missing|$unit"
done
say missing "$missing"
unready=$(sh -c ${quote(ready ?? ':')} 2>&1 </dev/null) && unready=
say unready "$unready"
# Lists the command instead of running it; fails where it is forbidden or needs a password.
denied=
${asRoot.map((command) => `sudo -n -l ${command} >/dev/null 2>&1 </dev/null || denied="$denied|sudo ${command}"`).join('\n')}
say denied "$denied"
${host.container === null ? accountAndJava : inImage}
${shellScript(bootLibrary)}say restarts "$(boot_lines | tr '\\n' '|')"
${host.commands.isByHand === true ? `say boots "$({ boot_services "$configuration"; boot_files; } | tr '\\n' '|')"` : "say boots ''"}
say snapshotBytes "$(find "$data/version-2/" -name 'snapshot.*' -exec stat -c %s {} + 2>/dev/null | sort -n | tail -n 1 | grep . || echo 0)"
`;
}

// Finds what a run lacks on a host: folders, space, commands, accounts. Pure.

const MiB = 1024 ** 2;
/** ZooKeeper allocates each transaction log in blocks of this size (`preAllocSize`, 64 MB). */
const logBytes = 64 * MiB;

/** The faults of a host that the run changes. `zoo.cfg`, `myid` and their copies need a few KiB. */
export function hostFaults(reading: HostReading): readonly HostFault[] {
  const { address: host, user, missing, denied, configuration, data } = reading;
  const faults = [configuration, data].flatMap((place) => placeFaults(reading, place, MiB));
  if (missing.length > 0)
    faults.push({
      host,
      seen: `${user} finds no ${missing.join(', no ')} there`,
      remedy: 'install what is missing, or correct `commands` in the cluster file',
    });
  if (denied.length > 0)
    faults.push({
      host,
      seen: `${user} can't run '${denied.join("', '")}' without a password`,
      remedy: 'allow it in sudoers with NOPASSWD, or set ssh.sudo in the cluster file',
    });
  return faults;
}

/** The faults of a member that must stay down. */
export function outgoingFaults({ address: host, restarts }: HostReading): readonly HostFault[] {
  if (restarts.length === 0) return [];
  const seen = `${restarts.join(' and ')} would start ZooKeeper again after the run has stopped it`;
  return [{ host, seen, remedy: 'remove the line that starts ZooKeeper' }];
}

/** What an operator must add on a new member that no service manager starts. */
export function rebootHints(
  { address: host, boots }: HostReading,
  members: readonly HostReading[],
): readonly HostFault[] {
  const model = members.find((member) => member.boots.length > 0);
  if (model === undefined || boots.length > 0) return [];
  const seen = `does not start ZooKeeper after a reboot, but ${formatList(model.boots)} on ${model.address} does`;
  return [{ host, seen, remedy: 'add the same there', isHint: true }];
}

/** The further faults of a new member. `members`: those that run; `ports`: its own ports that are in use. */
export function newMemberFaults(
  reading: HostReading,
  members: readonly HostReading[],
  ports: readonly number[],
): readonly HostFault[] {
  const { address: host, data, log } = reading;
  const snapshotBytes = Math.max(0, ...members.map((member) => member.snapshotBytes));
  const faults = [
    // It receives a snapshot, and writes its own first one.
    ...spaceFaults(reading, data, 2 * snapshotBytes + logBytes),
    ...(log.folder === data.folder ? [] : placeFaults(reading, log, logBytes)),
  ];
  const add = (seen: string, remedy: string): void => void faults.push({ host, seen, remedy });
  const [lacks, remedy = 'install it'] = reading.unready;
  if (lacks !== undefined) add(lacks, remedy);
  if (ports.length > 0)
    add(
      `another program listens on port ${ports.join(', ')}`,
      'use another host, or stop that program if nothing needs it',
    );
  if (members.some((member) => member.hasJava) && !reading.hasJava)
    add('there is no Java', 'install the Java version of the other members');
  const account = accountOf(members);
  const closed = [data, log].find((place) => place.exists && !place.isOpen);
  if (account !== '' && !reading.hasAccount)
    add(`there is no account ${account}, which runs the other members`, `create the account ${account}`);
  else if (account !== '' && closed !== undefined)
    add(
      `${account}, which runs the other members, can't write to ${closed.folder} of ${closed.owner}`,
      `change the owner: chown ${account} ${closed.folder}`,
    );
  return faults;
}

/** The account that runs the servers of all these members; empty when they differ or none runs. */
export function accountOf(members: readonly HostReading[]): string {
  const accounts = new Set(members.map((member) => member.account).filter((account) => account !== ''));
  const [account = ''] = accounts;
  return accounts.size === 1 ? account : '';
}

function placeFaults(reading: HostReading, place: Place, minBytes: number): HostFault[] {
  if (place.isWritable) return spaceFaults(reading, place, minBytes);
  const seen = `${reading.user} can't create files in ${place.folder}, which belongs to ${place.owner}`;
  const remedy = 'let the account of ssh.user write there, or set ssh.sudo in the cluster file';
  return [{ host: reading.address, seen, remedy }];
}

function spaceFaults({ address }: HostReading, { folder, freeBytes }: Place, minBytes: number): HostFault[] {
  if (freeBytes >= minBytes) return [];
  const [free, least] = [freeBytes, minBytes].map((size) => Math.floor(size / MiB));
  const seen = `${folder} has ${free} MiB free, and needs ${least} MiB`;
  return [{ host: address, seen, remedy: `free space in ${folder}` }];
}
