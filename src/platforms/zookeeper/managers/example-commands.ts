// The key `commands` that an operator can paste, for a stopped server whose start nothing tells.

import { basename, dirname } from 'node:path';
import { shellWord } from '../../../model/shell-word.js';
import type { ServerProcess } from '../../../servers/member/discover/server-process.js';

/** One line of YAML, which starts the server with the script of its distribution, as the owner of its data. */
export function exampleCommands({ zkServer, kafkaScript, configuration, data, user }: ServerProcess): string {
  const script =
    kafkaScript === ''
      ? [zkServer === '' ? '/PATH/TO/zkServer.sh' : zkServer, 'start']
      : [kafkaScript, '-daemon'];
  const account = user === '' || user === 'root' ? [] : ['runuser', '-u', user, '--'];
  const find = `-f ${shellWord(processPattern(configuration))}`;
  const commands = {
    // The script writes its log into the working folder.
    start: `cd ${shellWord(data)} && ${[...account, ...script, configuration].map(shellWord).join(' ')} && sleep 1`,
    stop: `pkill ${find}; while pgrep ${find}; do sleep 1; done`,
    running: `pgrep ${find}`,
    enable: 'true',
    disable: 'true',
    enabled: 'false',
  };
  const keys = Object.entries(commands).map(([key, command]) => `${key}: ${JSON.stringify(command)}`);
  return `commands: {${keys.join(', ')}}`;
}

/** Matches only Java with this `zoo.cfg`, which zkServer.sh writes as `/opt/zookeeper/bin/../conf/zoo.cfg`. */
function processPattern(configuration: string): string {
  const folder = dirname(configuration);
  const home = literal(dirname(folder).replace(/\/$/, ''));
  return `^[^ ]*java .*Main ${home}/(bin/../)?${literal(`${basename(folder)}/${basename(configuration)}`)}$`;
}

function literal(text: string): string {
  return text.replaceAll(/[$()*+.?[{|}]/g, '[$&]');
}
