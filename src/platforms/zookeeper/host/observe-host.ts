import * as z from 'zod';
import { serverIdIn } from '../../../clients/zookeeper/server-lines.js';
import type { Address } from '../../../model/ensemble.js';
import type { HostObservation, HostQuestions, HostUnknown } from '../../../engine/contract/observation.js';
import { quote } from '../../../remote/quote.js';
import { printed, readServer } from '../../hosts/ask-host.js';
import { type Cluster, type ClusterHosts, syncTimeMs } from '../cluster-file.js';
import { observersOf } from '../server-list/named-list.js';
import { settingsIn } from '../server-list/properties.js';
import { listFileOf, listOf, type ServerFiles, writesItsList } from '../server-list/server-files.js';
import { standaloneMember } from '../server-list/standalone.js';
import { hostFunctions, hostView, type HostView, outdatedName, removedMark, stampName } from './host-view.js';
import { secondFunctions } from './second-server.js';

/** A file in base64. Java reads a character for each byte, and a file that we write again must keep its bytes. */
const bytes = printed.text.transform((text) => Buffer.from(text, 'base64').toString('latin1'));

/** The values that the script prints. An empty one means that there is no such file or process. */
const answerSchema = z.object({
  /** `HostObservation.process`. */
  process: printed.text.pipe(z.string().regex(/^(?:[0-9a-f-]*\/\d+\/\d+)?$/)),
  /** Java options of the process for the admin server, as lines of `zoo.cfg`. */
  option: printed.texts,
  /** Empty: it was not read. */
  enabled: printed.text.pipe(z.enum(['yes', 'no', ''])),
  myid: printed.text,
  /** The text of `zoo.cfg`. */
  configuration: bytes,
  /** `dynamicConfigFile` as `zoo.cfg` names it, its path, and its text. */
  dynamicName: printed.text,
  dynamicPath: printed.text,
  dynamic: bytes,
  /** The process that was running when our last script changed `zoo.cfg` or `myid`. */
  outdated: printed.text,
  stamp: printed.text,
  data: printed.flag,
  /** Only if the host has the folder of a second server. */
  secondStamp: printed.text.optional(),
  secondRuns: printed.flag.optional(),
  secondEpoch: printed.text.optional(),
  /** Since the boot, and since the file with the server list changed. */
  upSeconds: printed.text.transform(Number),
  listSeconds: printed.text.transform(Number),
});

/** The observation with the files of the server; null: there is no `zoo.cfg`. */
export interface SeenHost extends HostObservation {
  readonly files: ServerFiles | null;
  /** Of `zoo.cfg` and of the running process. */
  readonly settings: ReadonlyMap<string, string>;
}

/** Reads the process and the files of a server. Read-only; never throws. */
export async function observeHost(
  hosts: ClusterHosts,
  address: Address,
  questions?: HostQuestions,
): Promise<SeenHost | HostUnknown> {
  const { cluster } = hosts;
  const host = hostView(cluster, address);
  if (host === undefined) {
    const reason = `the cluster file has no host ${address}`;
    return { kind: 'unknown', address, reason };
  }
  const read = (list: string | null) =>
    readServer(hosts, host, observeScript(host, list, questions), answerSchema);
  let answer = await read(null);
  if (answer.kind === 'unknown') return answer;
  const list = settingsIn(answer.configuration).get('dynamicConfigFile') ?? '';
  if (list !== answer.dynamicName) answer = await read(list);
  return answer.kind === 'unknown' ? answer : observationOf(cluster, host, answer);
}

function observationOf(cluster: Cluster, host: HostView, answer: z.infer<typeof answerSchema>): SeenHost {
  const { address } = host;
  const found = filesOf(host, answer);
  const file = found && listFileOf(cluster, address, found);
  const standalone = file === null || 'kind' in file ? null : standaloneMember(cluster, address, file);
  const files = found && standalone ? { ...found, serverId: standalone.id } : found;
  // `zoo.cfg` has priority: a server sets its other keys as Java options (`QuorumPeerConfig.parseProperties`).
  const settings = settingsIn([...answer.option, answer.configuration].join('\n'));
  const list = files === null ? null : listOf(cluster, address, files);
  return {
    kind: 'observed',
    address,
    running: answer.process !== '',
    process: answer.process === '' ? null : answer.process,
    ...(answer.process !== '' && answer.process === answer.outdated ? { isBehind: true } : {}),
    ...(settings.get('reconfigEnabled')?.toLowerCase() === 'true' ? {} : agesIn(answer)),
    enabled: answer.enabled === '' ? null : answer.enabled === 'yes',
    ...(answer.process === '' && serverIdIn(answer.myid) !== null ? { isStartable: true } : {}),
    ...(answer.process !== '' && answer.myid.includes(removedMark) ? { isStartable: false } : {}),
    serverId: standalone?.id ?? idIn(answer),
    ensemble: standalone !== null ? [standalone] : list?.kind === 'list' ? list.ensemble : null,
    observers: list?.kind === 'list' ? observersOf(list.servers) : [],
    ...(list?.kind === 'list' && list.groups !== undefined ? { groups: list.groups } : {}),
    ...(list?.kind === 'list'
      ? { listPlaces: new Map(list.servers.map(({ id, line }) => [id, `${list.path}:${line}`])) }
      : {}),
    listVersion:
      files?.dynamic != null && writesItsList(cluster, files) ? versionInName(files.dynamic.path) : null,
    syncTimeMs: syncTimeMs((key) => settings.get(key)),
    ...(acceptsListedHostsOnly(settings) ? { quorumKerberos: true } : {}),
    stamp: answer.stamp === '' ? null : answer.stamp,
    hasData: answer.data,
    ...secondServerIn(answer),
    files,
    settings,
  };
}

function secondServerIn({
  secondStamp: stamp = '',
  secondRuns: running = false,
  secondEpoch,
}: z.infer<typeof answerSchema>): Pick<HostObservation, 'secondServer'> {
  return stamp === '' ? {} : { secondServer: { stamp, running, isComplete: Number(secondEpoch) > 0 } };
}

/** The name of a process ends with its start, in ticks of 10 ms since the boot. */
function agesIn({
  process,
  upSeconds,
  listSeconds,
}: z.infer<typeof answerSchema>): Pick<HostObservation, 'ages'> {
  const ticks = process.slice(process.lastIndexOf('/') + 1);
  return ticks === '' ? {} : { ages: { processSeconds: upSeconds - Number(ticks) / 100, listSeconds } };
}

/**
 * Whether a server refuses hosts that are not on the list that it started with (`SaslQuorumServerCallbackHandler` in 3.4.10 to 3.9).
 * Only Kerberos has a principal for each host. If SASL is not required, the server keeps the connection (`SaslQuorumAuthServer`).
 */
export function acceptsListedHostsOnly(settings: ReadonlyMap<string, string>): boolean {
  const isOn = (key: string): boolean => settings.get(`quorum.auth.${key}`)?.toLowerCase() === 'true';
  return (
    isOn('enableSasl') && isOn('serverRequireSasl') && settings.has('quorum.auth.kerberos.servicePrincipal')
  );
}

/** Also of a server that must stay down. */
function idIn({ myid }: z.infer<typeof answerSchema>): number | null {
  return serverIdIn(myid.replace(removedMark, ''));
}

function filesOf(host: HostView, answer: z.infer<typeof answerSchema>): ServerFiles | null {
  const { configuration: text, dynamicName, dynamicPath: path, dynamic } = answer;
  if (text === '') return null;
  // The line can change between two readings.
  const isNamed = dynamicName === settingsIn(text).get('dynamicConfigFile');
  return {
    zooCfg: { path: host.configurationPath, text },
    dynamic: isNamed && dynamic !== '' ? { path, text: dynamic } : null,
    serverId: idIn(answer),
  };
}

/** The servers name the file by the zxid of its list: `zoo.cfg.dynamic.100000003`. */
function versionInName(name: string): string | null {
  const version = /\.dynamic\.([0-9a-f]{1,16})$/.exec(name)?.[1];
  return version === undefined ? null : `0x${version}`;
}

/** `list`: the value of `dynamicConfigFile`. Null: the script reads it, but not from a continued line or with all escapes. */
function observeScript(host: HostView, list: string | null, questions?: HostQuestions): string {
  const { workingDirectory: folder } = host;
  const name =
    list === null
      ? `$(sed -n '/^[[:space:]]*dynamicConfigFile/{s///; s/^[[:space:]]*[=:]*[[:space:]]*//; s/\\\\//g; s/[[:space:]]*$//; h;}
\${x; p;}' "$configuration" 2>/dev/null)`
      : quote(list);
  return `${hostFunctions(host)}bytes() {
  text=
  if [ -e "$2" ]; then text=$(base64 "$2" 2>&1) || fail "$1" "$text"; fi
  # Without quotes, so that the lines are joined.
  printf '%s=' "$1"; printf %s $text; echo
}
# Each command of docker takes as long as the rest of this script.
case $found_pid in '') ;; 0) running='exit 1' ;; *) running="echo $found_pid" ;; esac
if alive; then
  say process "$(process_name "$pid")"
  tr '\\0' '\\n' 2>/dev/null <"/proc/$pid/cmdline" | sed -n 's/^-Dzookeeper\\.admin\\./option=admin./p'
else say process ''
fi
${questions?.boot === true ? '' : '[ -n "$pid" ] && say enabled \'\' || '}{
  answer=$(sh -c ${quote(host.commands.enabled)} 2>&1 </dev/null)
  case $? in
    0) say enabled yes ;;
    1) say enabled no ;;
    *) fail enabled "$answer" ;;
  esac
}
show myid "$data/myid"
show outdated "$data/${outdatedName}"
show stamp "$data/${stampName}"
bytes configuration "$configuration"
dynamic=${name}
say dynamicName "$dynamic"
case $dynamic in /*) ;; ?*) dynamic=${folder === null ? '' : `${quote(folder)}/"$dynamic"`} ;; esac
say dynamicPath "$dynamic"
${list === null ? '[ ! -d "$dynamic" ] || dynamic=\n' : ''}bytes dynamic "$dynamic"
if has_data; then say data yes; else say data no; fi
${secondFunctions}if [ -d "$second" ]; then
  if second_alive; then say secondRuns yes; else say secondRuns no; fi
  say secondEpoch "$(second_epoch)"
  say secondStamp "$(second_stamp)"
fi
say upSeconds "$(cut -d . -f 1 /proc/uptime)"
[ -f "$dynamic" ] || dynamic=$configuration
changed=$(stat -L -c %Y "$dynamic" 2>/dev/null) || changed=0
say listSeconds "$(($(date +%s) - changed))"
`;
}
