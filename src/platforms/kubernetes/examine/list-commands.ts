// The command lines that repair a dynamic server list by hand. None of them deletes a snapshot or a log. Pure.

import { dirname, isAbsolute, join } from 'node:path/posix';
import { renewingWrites } from '../../../clients/zookeeper/renew-log.js';
import type { Address } from '../../../model/ensemble.js';
import { typedCommand } from '../../../model/shell-word.js';
import { type ServerProcess, variableIn } from '../../../servers/member/discover/server-process.js';
import { plainListPath } from '../actions/list-file.js';
import { secondPodName, secondPodRunning } from '../actions/second-pod.js';
import { kubectlLine } from '../api/kubectl.js';
import type { Pod } from '../api/objects.js';
import type { PodServers, SetCluster } from '../cluster-file.js';
import { entryLine, type ListEntry } from '../observe/dynamic-list.js';

/** The part of a server's process that starts ZooKeeper's own client beside it. */
export type JavaProcess = Pick<ServerProcess, 'pid' | 'arguments' | 'environment' | 'folder'>;

export function execLine({ kubernetes, found }: SetCluster, pod: Address, ...words: string[]): string {
  return kubectlLine(kubernetes, 'exec', pod, '-c', found.container, '--', ...words);
}

/** Not each image has `zkCli.sh`, but the class path of the server has that client. */
export function javaClientCommand(server: JavaProcess, port: number): readonly string[] {
  const [java = 'java', ...words] = server.arguments;
  const option = words.findIndex((word) => ['-cp', '-classpath', '--class-path'].includes(word));
  const path = (option < 0 ? variableIn(server.environment, 'CLASSPATH') : words[option + 1]) ?? '';
  // `zkServer.sh` names about 40 jars.
  const entries = path
    .split(':')
    .filter((entry) => entry !== '')
    .map((entry) => (entry.endsWith('.jar') ? `${dirname(entry)}/*` : entry))
    .map((entry) => (isAbsolute(entry) ? entry : join(server.folder, entry)));
  const main = ['org.apache.zookeeper.ZooKeeperMain', '-server', `localhost:${port}`];
  return [java, '-Xmx64m', '-cp', [...new Set(entries)].join(':'), ...main];
}

/** Does by hand what `renewRecentTransactions` does in a run. */
export function renewLogScript(client: readonly string[]): string {
  const words = client.map((word) => inScript(word)).join(' ');
  const writes = `awk -v line="set ${renewingWrites.path} 0" "BEGIN { while (n++ < ${renewingWrites.count}) print line }"`;
  return `${writes} | ${words} 2>&1 | grep -c "Node does not exist"`;
}

/** The words of a shell that gives a pod this list. `zoo.cfg` names the new file, and the former one stays. */
export function writeListScript(servers: PodServers, entries: readonly ListEntry[]): string {
  const path = plainListPath(servers);
  const edit = `s|^dynamicConfigFile=.*|dynamicConfigFile=${path.replaceAll(/[|&\\]/g, '\\$&')}|`;
  return [
    `printf "%s\\n" ${entries.map((entry) => inScript(entryLine(entry))).join(' ')} >${inScript(path)}`,
    `sed -i ${inScript(edit)} ${inScript(servers.configuration)}`,
  ].join(' && ');
}

/**
 * A server that was apart can have other transactions under the zxids of the ensemble, and a leader sends only those that follow.
 * So the server starts empty, and its files stay under another name.
 */
export function setAsideScript({ dataDirectory, dataLogDirectory }: PodServers): string {
  return [...new Set([dataDirectory, dataLogDirectory])]
    .map((folder) => inScript(`${folder}/version-2`))
    .map((folder) => `{ [ ! -e ${folder} ] || mv ${folder} ${folder}.$(date +%s); }`)
    .join(' && ');
}

/** A script is one word in single quotes, in which further ones would be hard to read. */
function inScript(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `"${word.replaceAll(/["$`\\]/g, '\\$&')}"`;
}

/** Runs `script` on the claims of a pod whose container does not run. A repetition replaces what an earlier attempt has left. */
export function secondPodLines(cluster: SetCluster, pod: Pod, script: string): readonly string[] {
  const { kubernetes: place } = cluster;
  const second = `pod/${secondPodName(pod.metadata.name)}`;
  const manifest = JSON.stringify(secondPodRunning(cluster, pod, 'keep', ['sh', '-c', script]));
  return [
    `${typedCommand(['printf', '%s', manifest])} | ${kubectlLine(place, 'replace', '--force', '--filename=-')}`,
    [
      kubectlLine(place, 'wait', second, '--for=jsonpath={.status.phase}=Succeeded', '--timeout=5m'),
      kubectlLine(place, 'delete', second),
    ].join(' && '),
  ];
}
