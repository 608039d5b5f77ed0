// Reads the ZooKeeper servers of a host: their processes, their files, and what could have started them.

import * as z from 'zod';
import type { Address } from '../../../model/ensemble.js';
import { quote } from '../../../remote/quote.js';
import { askHost, byKey, type HostReach, printed, readHost, type SilentHost } from '../../hosts/ask-host.js';
import { serverFunctions } from '../../hosts/shell-report.js';
import { settingsIn } from '../server-list/properties.js';
import { findContainer, findFunctions } from './find-server.js';
import { starterOf } from './container-starter.js';
import { findBoot } from './after-reboot.js';
import { findStopped } from './find-stopped.js';
import { findWriter } from './settings-writer.js';

const latin1 = printed.text.transform((text) => Buffer.from(text, 'base64').toString('latin1'));

const processSchema = z.object({
  /** 0: the server does not run, and only its files are known. */
  pid: printed.count,
  /** Its account; empty: it is stopped. */
  user: printed.text,
  /** Its working folder. */
  folder: printed.text,
  /** Such as `0027`; empty: unknown, before kernel 4.7. */
  umask: printed.text,
  /** The regular file that has its standard output; empty: none. */
  output: printed.text,
  arguments: printed.words,
  /** `NAME=value`. */
  environment: printed.words,
  /** The text of `java.env` beside `zoo.cfg`; empty: there is none. `zkEnv.sh` reads it at each start. */
  javaEnv: printed.text,
  isContainer: printed.flag,
  /** The address of a container with a network of its own; empty: it has that of the host. */
  ownNetwork: printed.text,
  /** As `findContainer` prints it; empty: unknown. */
  container: printed.text,
  /** As `starterOf` prints it; empty: nothing creates or starts the container again. */
  containerStarter: printed.text,
  /** The path of `zoo.cfg`, or the port in `port dataDir`. */
  configuration: printed.text,
  /** `zoo.cfg` in Latin-1; empty: it can't be read. */
  text: latin1,
  /** From the name of the open jar, such as `3.8.0`; empty: unknown. */
  version: printed.text,
  /** The lines of `/proc/PID/cgroup`. */
  groups: printed.text,
  /** The main process of the systemd unit; 0: systemd does not know it. */
  mainPid: printed.text,
  /** `PID FOLDER COMMAND` of each process above the server. */
  ancestors: printed.texts,
  /** The `zkServer.sh` of its distribution. */
  zkServer: printed.text,
  /** Scripts in `/etc/init.d` that report a running ZooKeeper. */
  initScripts: printed.texts,
  /** What starts ZooKeeper after a reboot: enabled units and init scripts, crontabs and `rc.local`. */
  startsAtBoot: printed.texts,
  /** As `ListFacts` describes it. */
  beganAt: printed.text.transform(Number),
  /** The systemd unit, the script in `/etc/init.d` or `zkServer.sh`; empty: none of them. */
  serviceFile: printed.text,
  /** The command that installs the package with that file; empty: no package has it. */
  installer: printed.text,
});

type ProcessAnswer = Readonly<z.infer<typeof processSchema>>;

/** Files that `zoo.cfg` names. */
const filesSchema = z.object({
  /** The text of the file `dynamicName`. */
  dynamic: latin1,
  myid: printed.text,
  /** The owner of the data. */
  owner: printed.text,
  /** As `ListFacts` describes them. */
  renderer: printed.text,
  listChangedAt: printed.text.transform(Number),
  dataSince: printed.text.transform(Number),
});

/** A server on a host. `user` of a stopped one is the owner of its data. */
export interface ServerProcess extends ProcessAnswer, Readonly<Omit<z.infer<typeof filesSchema>, 'owner'>> {
  /** The path in `dynamicConfigFile`; empty: none. */
  readonly dynamicName: string;
  /** The file with the server list. */
  readonly listPath: string;
  /** The path in `dataDir`. */
  readonly data: string;
}

/** The servers on a host, or why they are not known. */
export type HostServers =
  | {
      readonly kind: 'read';
      readonly address: Address;
      /** The account that ran the script. */
      readonly account: string;
      /** Whether that account can run commands as root by `sudo` without a password. */
      readonly sudo: 'yes' | 'no' | 'needs-terminal';
      readonly servers: readonly ServerProcess[];
      /** The main class of a program that contains a ZooKeeper server, such as that of HBase or Pulsar. */
      readonly otherProgram?: string | undefined;
    }
  | { readonly kind: 'unknown'; readonly address: Address; readonly reason: string };

/** More servers on one host are a mistake. A machine for tests can have many. */
const maxServers = 50;
const timeoutMs = 15_000;

/**
 * Reads all servers that run, or only that with this `zoo.cfg`. If none runs, reads the files of a stopped one. Read-only, at most
 * 30 s. Never throws.
 */
export async function readServers(
  hosts: HostReach,
  address: Address,
  configuration?: string,
): Promise<HostServers> {
  const answer = await askHost(hosts, address, scriptFor(address, configuration ?? ''), { timeoutMs });
  if (answer.kind === 'unknown') return { kind: 'unknown', address, reason: answer.reason };
  const { lines, values } = answer;
  const starts = [...lines.entries()].filter(([, [key]]) => key === 'pid').map(([index]) => index);
  const servers: ServerProcess[] = [];
  for (const [order, start] of starts.entries()) {
    const parsed = processSchema.safeParse(byKey(lines.slice(start, starts[order + 1])));
    // A process can end while the script reads it.
    if (!parsed.success) continue;
    const server = await withFiles(hosts, address, parsed.data);
    if (server.kind === 'unknown') return { kind: 'unknown', address, reason: server.reason };
    servers.push(server);
  }
  const account = values.get('account') ?? '';
  const sudo = (['yes', 'needs-terminal'] as const).find((one) => one === values.get('sudo')) ?? 'no';
  return { kind: 'read', address, account, sudo, servers, otherProgram: values.get('otherProgram') };
}

/** Reads the files that `zoo.cfg` names. A relative path begins in the working folder of the server. */
async function withFiles(
  hosts: HostReach,
  address: Address,
  server: ProcessAnswer,
): Promise<(ServerProcess & { readonly kind: 'known' }) | SilentHost> {
  const settings = settingsIn(server.text);
  const pathIn = (key: string): string => {
    const path = settings.get(key) ?? '';
    return path === '' || path.startsWith('/') ? path : `${server.folder}/${path}`;
  };
  const [dynamicName, data] = [pathIn('dynamicConfigFile'), pathIn('dataDir')];
  const onHost = (path: string): string =>
    quote(`${server.isContainer ? `/proc/${server.pid}/root` : ''}${path}`);
  const listPath = dynamicName === '' ? server.configuration : dynamicName;
  const script = `${serverFunctions}${findWriter}${readBytes}bytes dynamic ${dynamicName === '' ? "''" : onHost(dynamicName)}
show myid ${onHost(`${data}/myid`)}
say owner "$(stat -L -c %U ${onHost(data)} 2>/dev/null)"
say renderer "$(renderer_of ${onHost(listPath)})"
say listChangedAt "$(date -r ${onHost(listPath)} +%s.%N 2>/dev/null)"
say dataSince "$(stat -c %Y ${onHost(`${data}/version-2`)}/* 2>/dev/null | sort -n | head -n 1)"
`;
  const files = await readHost(hosts, address, script, filesSchema, { timeoutMs });
  if (files.kind === 'unknown') return files;
  const { owner, ...known } = files;
  return { ...server, ...known, dynamicName, listPath, data, user: server.pid === 0 ? owner : server.user };
}

const readBytes = `bytes() { say "$1" "$(head -c 200000 "$2" 2>/dev/null | base64 | tr -d '\\n')"; }
`;

function scriptFor(address: Address, configuration: string): string {
  return `${serverFunctions}${findFunctions}${findContainer}${starterOf}${findWriter}${findBoot}${findStopped}only=${quote(configuration)}
asked=${quote(address)}
${readBytes}say account "$(id -un)"
refusal=
if [ "$(id -u)" != 0 ] && refusal=$(LC_ALL=C sudo -n true 2>&1 </dev/null); then say sudo yes
else case $refusal in *'must have a tty'*) say sudo needs-terminal ;; *) say sudo no ;; esac
fi
[ -r /proc/1/cmdline ] || fail 'this account does not see the processes of others (hidepid)'
all=$(servers | head -n ${maxServers})
# A machine for tests can have many servers. The files of the right one contain its address.
near=
own=
exact=
for id in $all; do
  file=$(setting_file "$id")
  set -- "$file" "$(sed -n 's/^dynamicConfigFile=//p' "$file" 2>/dev/null)"
  if grep -qiF -- "$asked" "$@" 2>/dev/null; then near="$near $id"; else continue; fi
  myid=; read -r myid 2>/dev/null <"$(sed -n 's/^dataDir=//p' "$file")/myid"
  line=$(grep -h -- "^server[.]$myid=" "$@" 2>/dev/null)
  case $line in *"=$asked:"*) exact=yes ;; esac
  if [ -z "$line" ] || printf %s "$line" | grep -qiF -- "$asked"; then own="$own $id"; fi
done
# If the address is in the own line of a server, those with another address there take only time.
[ -z "$exact" ] || [ -n "$only" ] || near=$own
describe() {
  id=$1
  file=$2
  root=
  folder=
  if [ "$id" = 0 ]; then [ -z "$unit" ] || folder=$(systemctl show -p WorkingDirectory "$unit" 2>/dev/null | sed 's/^[^=]*=!*//')
  else
    folder=$(readlink "/proc/$id/cwd")
    if in_container "$id"; then root=/proc/$id/root; fi
  fi
  [ -z "$only" ] || [ "$root$file" -ef "$only" ] || return 0
  say pid "$id"
  say folder "$folder"
  say umask "$(sed -n 's/^Umask:[[:space:]]*//p' "/proc/$id/status" 2>/dev/null)"
  say output "$([ ! -f "/proc/$id/fd/1" ] || readlink "/proc/$id/fd/1" | sed 's/ (deleted)$//')"
  head -c 200000 "/proc/$id/cmdline" | say64 arguments
  cat "/proc/$id/environ" 2>/dev/null | say64 environment
  starter=
  if [ -n "$root" ]; then
    container=$(container_of "/proc/$id/cgroup")
    starter=$(starter_of "$container")
    say isContainer yes; say container "$container"
  else say isContainer no; say container ''
  fi
  say containerStarter "$starter"
  if [ -z "$root" ] || [ "/proc/$id/ns/net" -ef /proc/self/ns/net ]; then say ownNetwork ''
  else say ownNetwork "$(awk '/32 host LOCAL/ && last !~ /^127/ { print last; exit } { last = $2 }' "/proc/$id/net/fib_trie")"
  fi
  # Without 'bin/../', if that leads to the same file.
  short=$(cd "$root$(dirname "$file")" 2>/dev/null && pwd)/$(basename "$file")
  if [ "$short" -ef "$root$file" ]; then say configuration "\${short#"$root"}"; else say configuration "$file"; fi
  bytes text "$root$file"
  head -c 200000 "$root$(dirname "$file")/java.env" 2>/dev/null | say64 javaEnv
  say user "$([ "$id" = 0 ] || stat -c %U "/proc/$id" 2>/dev/null)"
  # Only root and the server's account see its open files. Debian's zookeeper.jar has its version in the name of a link beside it.
  say version "$({
    if [ "$id" = 0 ]; then likely_jars "$unit_file" "$file"
    else readlink "/proc/$id/fd/"* 2>/dev/null; tr '\\0:' '\\n\\n' <"/proc/$id/cmdline"
    fi
  } | while IFS= read -r name; do
    case $name in
      */zookeeper.jar) ls "$root\${name%.jar}"-3.*.jar 2>/dev/null ;;
      */\\*) ls -d "$root\${name%\\*}"*zookeeper-3.*.jar 2>/dev/null ;;
      *) printf '%s\\n' "$name" ;;
    esac
  done | sed -nE 's#.*/(org\\.apache\\.zookeeper[.-])?zookeeper-(3\\.[0-9]+\\.[0-9]+)[^/]*\\.jar$#\\2#p' | head -n 1)"
  if [ "$id" = 0 ]; then say groups "/$unit"
  else
    say groups "$(cat "/proc/$id/cgroup" 2>/dev/null)"
    unit=$(sed -n 's|.*/\\([^/]*\\.service\\).*|\\1|p' "/proc/$id/cgroup" 2>/dev/null | head -n 1)
    case $starter in 'unit '*) unit=\${starter#* } ;; esac
  fi
  main=
  origin=
  if [ -n "$unit" ] && command -v systemctl >/dev/null 2>&1; then
    main=$(systemctl show -p MainPID "$unit" 2>/dev/null)
    origin=$(systemctl show -p FragmentPath "$unit" 2>/dev/null)
  fi
  say mainPid "\${main#MainPID=}"
  above=$id
  while above=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$above/status" 2>/dev/null) && [ "\${above:-0}" -gt 1 ]; do
    say ancestors "$above $(readlink "/proc/$above/cwd") $(head -c 300 "/proc/$above/cmdline" | tr '\\0' ' ')"
  done
  name=$(tr '\\0:' '\\n\\n' 2>/dev/null <"/proc/$id/cmdline" | sed -n 's|^\\(/.*/bin\\)/\\.\\./.*|\\1/zkServer.sh|p' | head -n 1)
  for name in "$name" /usr/share/zookeeper/bin/zkServer.sh ''; do [ ! -x "$root$name" ] || [ -d "$root$name" ] || break; done
  say zkServer "$name"
  script=$name
  # Where systemd runs, it also runs these scripts, as units.
  [ -d /run/systemd/system ] || for name in $(grep -lsi zookeeper /etc/init.d/*); do
    if [ "$id" = 0 ]; then case $name in */zookeeper*) ;; *) continue ;; esac
    else timeout 5 sh -c '"$1" status' sh "$name" >/dev/null 2>&1 </dev/null || continue
    fi
    say initScripts "$name"
    origin=\${origin#FragmentPath=}
    [ -n "$origin" ] || origin=$name
  done
  for name in $(boot_services "$root$file"; boot_files); do
    say startsAtBoot "$name"
  done
  origin=\${origin#FragmentPath=}
  [ -n "$origin" ] || origin=$script
  # A unit that systemd made from a script or from a file of Podman.
  case $origin in /run/*) origin=$(systemctl show -p SourcePath "$unit"); origin=\${origin#SourcePath=} ;; esac
  say serviceFile "$origin"
  # A new container has new files.
  if [ "$id" = 0 ] || [ -n "$root" ]; then say beganAt ''; else say beganAt "$(began_at "$id" "$unit")"; fi
  name=
  if [ -n "$origin" ] && [ -d /var/lib/dpkg/info ]; then
    # 'dpkg -S' needs ten times as long.
    name=$(grep -lsxF -- "$origin" /var/lib/dpkg/info/*.list | sed -n '1 { s|.*/||; s/\\.list$//; s/:.*//; p; }')
    say installer "\${name:+apt-get install $name}"
  elif [ -n "$origin" ]; then
    name=$(rpm -qf --qf '%{NAME}' "$origin" 2>/dev/null) || name=
    say installer "\${name:+yum install $name}"
  else say installer ''
  fi
}
for id in \${near:-$all}; do describe "$id" "$(setting_file "$id")"; done
other=
[ -n "$all" ] || other=$(other_programs | head -n 1)
if [ -n "$other" ]; then say otherProgram "$other"
elif [ -z "$all" ]; then
  unit_file=$(stopped_unit)
  unit=\${unit_file##*/}
  { if [ ! -f "$only" ]; then stopped_files "$unit_file"; else echo "$only"; fi; } | while IFS= read -r file; do describe 0 "$file"; done
fi
`;
}
