// The seed of a member that runs until it is rebuilt: a second server on its host, with other ports and folders.

import { bracketed, syntaxOf } from '../../../clients/zookeeper/server-value.js';
import type { FormerSeed } from '../../../engine/contract/former-action.js';
import { quote } from '../../../remote/quote.js';
import { type Cluster, syncTimeMs } from '../cluster-file.js';
import { asAccount, secondServerOption } from '../discover/find-server.js';
import { withFurther } from '../server-list/edit-settings.js';
import { javaTrim, propertyLines, settingsIn } from '../server-list/properties.js';
import { isListLine } from '../server-list/server-list.js';
import { execIn } from './container-files.js';
import { dialAddress, type HostView, portsAt, stampName } from './host-view.js';
import { receivedBytes } from './server-log.js';

/** In the data folder and in the log folder of the member, so that its files can be moved and need no copy. */
const folderName = 'succession.seed';

/**
 * Shell text after `hostFunctions`:
 * - `second`: the folder of the second server.
 * - `second_alive`: whether it runs. Sets `second_pid`.
 * - `second_epoch`: prints the epoch of its copy; 0 or nothing until that is complete. A learner writes the epoch after its snapshot
 *   (`Learner.syncWithLeader`).
 * - `second_stamp`: prints the stamp of the stage that started it.
 */
export const secondFunctions = `second=$data/${folderName}
second_alive() {
  [ -d "$second" ] || return 1
  # Joined to its option, the pattern is no argument of this grep or of another one.
  second_pid=$(grep -lszxF "-e${secondServerOption}$second" /proc/[0-9]*/cmdline | tr -dc '0-9\\n' | head -n 1)
  [ -n "$second_pid" ]
}
second_epoch() { cat "$second/version-2/currentEpoch" 2>/dev/null; }
second_stamp() { cat "$second/${stampName}" 2>/dev/null; }
`;

/**
 * Further shell functions for scripts that change the host. `end_second` removes the stamp first, so that an interrupted script leaves
 * no copy that counts. It sets `copied` if the copy is complete and has the stamp `$1`. `take_copy` then moves it to the empty disk, which
 * becomes that of any other seed.
 */
export const secondChanges = `${secondFunctions}end_second() {
  copied=
  [ -d "$second" ] || return 0
  own_stamp=$(second_stamp)
  rm -f "$second/${stampName}"
  n=0
  while second_alive; do
    [ "$n" -lt 300 ] || fail still-running "$second_pid"
    kill -9 "$second_pid" 2>/dev/null; n=$((n + 1)); sleep 0.1
  done
  case $(second_epoch) in '' | 0) ;; *) [ -z "$1" ] || [ "$own_stamp" != "$1" ] || copied=yes ;; esac
}
remove_second() { text=$(rm -rf "$second" "$log/${folderName}" 2>&1) || fail write "$text"; }
take_copy() {
  make_folder "$data/version-2" "$data_owner"
  make_folder "$log/version-2" "$log_owner"
  for folder in "$data" "$log"; do
    text=$(find "$folder/${folderName}/version-2" -type f -exec mv -t "$folder/version-2" {} + 2>&1) || fail write "$text"
  done
  text=$(mv "$second/myid" "$data/myid" 2>&1 && sync) || fail write "$text"
  say did "took over the data that the second server has copied"
}
`;

/** Ends the second server and deletes its files. Needs {@link secondChanges}. */
export const dropSecond = "end_second ''; remove_second";

/** Settings for ports and folders that the member uses, and for its role. */
const ownKeys =
  /^(?:data(?:Log)?Dir|dynamicConfigFile|peerType|(?:secureC|c)lientPort(?:Address)?|observerMasterPort|quorumListenOnAllIPs|(?:admin|metricsProvider|audit)\..*)$/;

/** The `zoo.cfg` of the second server, without its ports: the script finds free ones. `zooCfg`: that of the member. */
export function secondSettings(cluster: Cluster, host: HostView, zooCfg: string, seed: FormerSeed): string {
  const kept = propertyLines(zooCfg).filter(
    (line) => !isListLine(line) && !ownKeys.test(javaTrim(line.property?.key ?? '')),
  );
  const servers = seed.ensemble.map(({ id, address }) => {
    const [dial, { quorumPort, electionPort }] = [dialAddress(cluster, address), portsAt(cluster, address)];
    return [`server.${id}`, `${bracketed(dial)}:${quorumPort}:${electionPort}`] as const;
  });
  return withFurther(
    zooCfg,
    kept.map(({ text }) => text),
    [
      ['dataDir', `${host.dataDirectory}/${folderName}`],
      ['dataLogDir', `${host.dataLogDirectory}/${folderName}`],
      ['peerType', 'observer'],
      ['admin.enableServer', 'false'],
      ...servers,
    ],
  );
}

/** Java options that open a port, write a file of the member, or take all memory at the start. */
const ownOptions =
  '^-(javaagent|agent|Xrunjdwp|Xlog|Xms|XX:([+]AlwaysPreTouch|Initial(HeapSize|RAM)|OnOutOfMemoryError|[+]HeapDump|StartFlight)|D(com.sun.management|log4j|logback|zookeeper.(admin|audit|client|secureClient)))';

/** Warnings on the standard output, for ZooKeeper before 3.8 and from it on. */
const log4j = `log4j.rootLogger=WARN, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.SimpleLayout`;
const logback = `<configuration><appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%level - %msg%n</pattern></encoder></appender><root level="WARN"><appender-ref ref="out"/></root></configuration>`;

/** Time for an approval, beside the time for the copy. After it, a run that continues starts another second server. */
const lifetimeSeconds = 3600;

/**
 * Starts the second server with the Java, the options and the account of the member's process. Needs `scriptStart`, and the variables
 * `zoo_cfg`, `myid` and `stamp` in base64. A second server that receives data continues. `zooCfg`: that of the member.
 */
export function startSecond(cluster: Cluster, host: HostView, zooCfg: string): string {
  const settings = settingsIn(zooCfg);
  const seconds = lifetimeSeconds + Math.ceil((syncTimeMs((key) => settings.get(key)) ?? 0) / 1000);
  const run =
    host.container === null
      ? asAccount('"$(stat -c %U "/proc/$pid")"')
      : `owner=$(stat -c %u:%g "/proc/$pid"); ${execIn(host.container, '"$owner"')} sh`;
  // Only 3.4 needs a client port. Without one, the copy is as well protected as the data of the member.
  const clients =
    syntaxOf(cluster.zookeeper.version) === '3.4'
      ? `free_port; printf 'clientPort=%s\\nclientPortAddress=127.0.0.1\\n' "$port"`
      : '';
  return `${receivedBytes}alive || fail no-second 'the member has ended'
member=$pid
if second_alive && [ "$(second_stamp)" = "$(printf %s "$stamp" | base64 -d)" ]; then
  before=$(pid=$second_pid; received); sleep 2; after=$(pid=$second_pid; received)
  [ "$((\${after:-0} - \${before:-0}))" -lt 100000 ] || exit 0
fi
${dropSecond}
${checkMemory}
java=$(readlink "/proc/$pid/exe") || fail no-second "$(id -un) can't read the process of the member: set ssh.sudo"
words=$(tr '\\0' '\\n' <"/proc/$pid/cmdline" | sed -e 1d -e '/^${mainClass}$/q')
case $words in *${mainClass}) ;; *) fail no-second 'the member runs inside another program' ;; esac
port=$((20000 + $$ % 10000))
free_port() {
  port=$((port + 1))
  ! cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null | grep -q "$(printf ':%04X ' "$port")" || free_port
}
# Prints a command that writes the standard input to this file.
as_file() { printf 'printf %%s %s | base64 -d >%s || exit\\n' "'$(base64 | tr -d '\\n')'" "$1"; }
# The account of the server writes the files: it could redirect those of root with links.
text=$( {
  printf '%s\\n' ${quote(`${foldersOf(host)}umask 077; mkdir -p "$home/version-2" "$logs/version-2" && cd "$home" || exit`)}
  printf %s "$myid" | base64 -d | as_file myid
  { printf %s "$zoo_cfg" | base64 -d
    free_port; quorum=$port; free_port
    printf 'server.%s=127.0.0.1:%s:%s:observer\\n' "$(printf %s "$myid" | base64 -d)" "$quorum" "$port"
    ${clients}
  } | as_file zoo.cfg
  printf '%s\\n' ${quote(log4j)} | as_file log4j.properties
  printf '%s\\n' ${quote(logback)} | as_file logback.xml
  { printf '%s\\n' "$(readlink "/proc/$pid/cwd")" "$(awk '/^Umask:/ { print $2 }' "/proc/$pid/status")"
    printf '%s\\n' "\${java% (deleted)}" "${secondServerOption}$second"
    printf '%s\\n' "$words" | grep -vE ${quote(ownOptions)}
  } | as_file command
  ${neededVariables} | as_file environment
  printf '%s\\n' ${quote(supervisor(host, seconds))} | as_file run.sh
  printf %s "$stamp" | base64 -d | as_file ${stampName}
  echo '$(command -v setsid) sh "$home/run.sh" </dev/null >server.log 2>&1 &'
} | { ${run}; } 2>&1 9<&-) || fail no-second "$text"
n=0
until second_alive; do
  [ "$n" -lt 100 ] || fail no-second "$(log_end "$second/server.log" <"$second/server.log")"
  n=$((n + 1)); sleep 0.1
done
if ! (alive && [ "$pid" = "$member" ]) >/dev/null; then
  ${dropSecond}
  fail no-second 'commands.running of the cluster file must find only the member, and finds the second server too'
fi
say did "started a second server in $second, process $second_pid"
`;
}

/** Prints the variables of the process `pid` that a server needs, without {@link ownOptions}. */
const neededVariables = `tr '\\0' '\\n' <"/proc/$pid/environ" | awk -v own=${quote(ownOptions)} '
  /^(CLASSPATH|LD_LIBRARY_PATH|KRB5[A-Z_]*|LANG)=/
  /^(JAVA_TOOL_OPTIONS|_JAVA_OPTIONS|JDK_JAVA_OPTIONS)=/ {
    text = substr($0, 1, index($0, "=")); $0 = substr($0, length(text) + 1)
    for (i = 1; i <= NF; i++) if ($i !~ own) text = text " " $i
    print text
  }'`;

const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

/**
 * Data need about three times the size of their snapshot in memory. Kernels before 3.14 do not report what is available. The limit of a
 * container is not read: see {@link supervisor}.
 */
const checkMemory = `size=$(find "$data/version-2/" -name 'snapshot.*' -exec stat -c %s {} + 2>/dev/null | sort -n | tail -n 1)
needed=$((\${size:-0} * 3 / 1048576 + 128))
free=$(awk '/^MemAvailable:/ { printf "%d", $2 / 1024 }' /proc/meminfo)
[ "\${free:-$needed}" -ge "$needed" ] || fail no-second "it needs $needed MiB of memory, and $free MiB are available"`;

/** Sets `home` and `logs` to the folders of the second server, with the paths that the server sees. */
function foldersOf({ dataDirectory, dataLogDirectory }: HostView): string {
  return `home=${quote(`${dataDirectory}/${folderName}`)} logs=${quote(`${dataLogDirectory}/${folderName}`)}\n`;
}

/**
 * The script that runs the second server. If memory runs out, the kernel ends this server first. After `seconds`, the script ends the
 * server and deletes its files, because a killed run can stay unfinished. It also ends when its folder is deleted.
 */
function supervisor(host: HostView, seconds: number): string {
  return `${foldersOf(host)}trap '' HUP
echo 1000 >/proc/self/oom_score_adj
: >"$home/supervisor.$$"
while IFS= read -r line; do export "$line"; done <"$home/environment"
{ read -r folder; read -r mask; read -r java; while IFS= read -r word; do set -- "$@" "$word"; done; } <"$home/command"
rm "$home/environment" "$home/command"
cd "$folder" || cd /
[ -z "$mask" ] || umask "$mask"
"$java" "-Dlog4j.configuration=file:$home/log4j.properties" "-Dlogback.configurationFile=$home/logback.xml" "$@" "$home/zoo.cfg" &
server=$! n=0
while [ "$n" -lt ${seconds} ] && [ -e "$home/supervisor.$$" ]; do
  sleep 1; n=$((n + 1))
  kill -0 "$server" 2>/dev/null || server=
done
[ -z "$server" ] || kill -9 "$server"
[ "$n" -lt ${seconds} ] || rm -rf "$home/${stampName}" "$home" "$logs"`;
}
