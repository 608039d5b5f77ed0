import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fillTemplate } from '../../../../../src/servers/host/cluster-spec.js';
import { addAttributes, attributesOf, hasAttributeTools } from '../../../../support/file-attributes.js';
import { serverProcess } from '../../../../support/zookeeper/server-process.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { commandsSchema } from '../../../../../src/platforms/zookeeper/cluster-file/host-keys.js';
import { readServers } from '../../../../../src/servers/member/discover/read-servers.js';
import {
  commandsFor,
  detectService,
  serviceManagers,
} from '../../../../../src/platforms/zookeeper/managers/registry.js';
import type { ServerProcess } from '../../../../../src/servers/member/discover/server-process.js';

function run(command: string): number | null {
  return spawnSync('sh', ['-c', command]).status;
}

test.each([
  ['the name of its program', '[program:zk]\nautostart=true\n', 'zk', 'zk'],
  ['a group of its own', '[program:zk]\nautostart=true\n[group:stores]\nprograms=zk\n', 'zk', 'stores'],
  ['a number', '[program:zk]\nautostart=true\nprocess_name=%(program_name)s_%(process_num)d\n', 'zk_0', 'zk'],
  [
    'a group and a number',
    '[group:stores]\nprograms=zk-ui, zk\n[program:zk-ui]\nautostart=true\n[program:zk]\nprocess_name=%(program_name)s_%(process_num)02d\n',
    'zk_00',
    'stores',
  ],
  [
    'a group and another name',
    '[program:ui]\n[program:zk]\nautostart=true\nprocess_name = server ; one\n[group:stores]\nprograms = ui,zk\n',
    'server',
    'stores',
  ],
])('supervisord does not start a disabled process after a reboot: %s', (_, text, program, group) => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-supervisor-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'supervisord.conf');
  writeFileSync(file, text);
  const attributes = hasAttributeTools ? addAttributes(file) : null;
  const server = serverProcess({
    ancestors: [`88 / /usr/bin/supervisord -c ${file} `],
    environment: [`SUPERVISOR_PROCESS_NAME=${program}`, `SUPERVISOR_GROUP_NAME=${group}`],
  });
  const commands = commandsFor(detectService(server), '/zoo.cfg');
  expect(commandsSchema.safeParse(commands).error).toBeUndefined();
  expect(run(commands.enabled)).toBe(0);
  expect(run(commands.disable)).toBe(0);
  expect(readFileSync(file, 'utf8')).toContain('[program:zk]\nautostart=false');
  expect(run(commands.enabled)).toBe(1);
  expect(run(commands.enable)).toBe(0);
  expect(readFileSync(file, 'utf8')).toBe(text);
  expect(hasAttributeTools ? attributesOf(file) : null).toBe(attributes);
});

const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

/** An installation whose server is a process that only waits. */
function installation(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'succession-by-hand-')));
  const write = (name: string, text: string): void =>
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  for (const name of ['bin', 'libs', 'config']) mkdirSync(join(folder, name));
  write('config/zoo.cfg', 'dataDir=data\nserver.1=localhost:2888:3888\n');
  write('libs/zookeeper-3.8.4.jar', '');
  write('bin/java', `#!${process.execPath}\nsetInterval(() => {}, 1000);\n`);
  const command = `bin/java -Dzookeeper.log.dir=logs -cp "${folder}/bin/../libs/zookeeper-3.8.4.jar" \\
    ${mainClass}`;
  write(
    'bin/zkServer.sh',
    `#!/bin/sh\n[ "$1" = stop ] || { cd ${folder}; setsid ${command} "$ZOOCFGDIR/$2" >/dev/null 2>&1 & }\n`,
  );
  onTestFinished(async () => {
    for (const { pid } of await serversOf(folder)) process.kill(pid);
    rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}

async function serversOf(folder: string): Promise<readonly ServerProcess[]> {
  const hosts = { transport: localTransport(), signal: new AbortController().signal };
  const found = await readServers(hosts, 'localhost', serviceManagers, join(folder, 'config/zoo.cfg'));
  if (found.kind !== 'read') throw new Error(found.reason);
  return found.servers.filter(({ pid }) => pid !== 0);
}

test.each([
  ['zkServer.sh', null, 'ZOOCFGDIR=config bin/zkServer.sh start zoo.cfg'],
  [
    'its command line',
    'server.out',
    `KAFKA_OPTS="it's {id}" bin/java -Dpattern={address} -Xlog:gc:file=logs/gc.log:time -cp 'bin/../libs/*:config' \\
      ${mainClass} config/zoo.cfg >>server.out 2>&1 &`,
  ],
])('a server that was started by hand starts again as it was: %s', async (_, output, command) => {
  const folder = installation();
  run(`cd ${folder}; umask 027; ${command}`);
  const [before] = await serversOf(folder);
  if (before === undefined) throw new Error('it does not run');
  expect(before.output).toBe(output === null ? '' : join(folder, output));
  const commands = commandsFor(detectService(before), before.configuration);
  expect(commandsSchema.safeParse(commands).error).toBeUndefined();
  const runFilled = (text = ''): number | null =>
    run(fillTemplate({ directory: '/data', dial: 'zk1' }, text));
  expect(runFilled(commands.ready)).toBe(0);
  expect(runFilled(commands.stop)).toBe(0);
  expect(await serversOf(folder)).toEqual([]);
  expect(runFilled(commands.start)).toBe(0);
  const [after] = await serversOf(folder);
  expect(after?.pid).not.toBe(before.pid);
  const { user, configuration } = before;
  expect(after).toMatchObject({ umask: '0027', folder, user, output: before.output, configuration });
  expect(after?.arguments.slice(0, -1)).toEqual(before.arguments.slice(0, -1));
  expect(after?.environment).toEqual(
    expect.arrayContaining(before.environment.filter((text) => text.startsWith('KAFKA'))),
  );
});

test('a server that starts by its command line ignores no signal', async () => {
  const folder = installation();
  // Node would reset the signals.
  writeFileSync(join(folder, 'bin/java'), '#!/bin/sh\ngrep SigIgn /proc/self/status\nread -r line <stay\n');
  run(`mkfifo ${folder}/stay`);
  const configuration = join(folder, 'config/zoo.cfg');
  const output = join(folder, 'server.out');
  const words = ['bin/java', mainClass, configuration];
  const server = serverProcess({ folder, output, user: userInfo().username, arguments: words });
  expect(run(commandsFor(detectService(server), configuration).start)).toBe(0);
  await expect.poll(() => readFileSync(output, 'utf8')).toMatch(/^SigIgn:\s+0+$/m);
});

/** What `ready` prints. */
function lackingFor(server: ServerProcess): string {
  const { ready = '' } = commandsFor(detectService(server), server.configuration);
  return spawnSync('sh', ['-c', ready], { encoding: 'utf8' }).stdout;
}

test('a new member needs the program and the jars of a command line', () => {
  const folder = installation();
  const words = ['bin/java', '-cp', 'libs/zookeeper-3.8.4.jar:libs/*:absent', mainClass, 'config/zoo.cfg'];
  const server = serverProcess({ folder, arguments: words, environment: ['PATH=/usr/bin'] });
  const answer = (): string => lackingFor(server);
  expect(answer()).toBe('');
  rmSync(join(folder, 'libs/zookeeper-3.8.4.jar'));
  expect(answer()).toBe(`there is no ${folder}/libs/zookeeper-3.8.4.jar|copy it from another member`);
  rmSync(join(folder, 'libs'), { recursive: true });
  expect(answer()).toBe(`there is no ${folder}/libs|copy it from another member`);
  rmSync(folder, { recursive: true });
  mkdirSync(join(folder, 'bin'), { recursive: true });
  expect(answer()).toBe(`there is no ${folder}/bin/java|install the Java of the other members`);
  const systemJava = { ...server, arguments: ['sh', ...words.slice(1)] };
  rmSync(folder, { recursive: true });
  expect(lackingFor(systemJava)).toBe(`there is no ${folder}|copy it from another member`);
});

test('a server that was started by hand and ignores its stop gets SIGKILL', async () => {
  const folder = installation();
  run(`cd ${folder}; ZOOCFGDIR=config bin/zkServer.sh start zoo.cfg`);
  const [server] = await serversOf(folder);
  if (server === undefined) throw new Error('it does not run');
  process.kill(server.pid, 'SIGSTOP');
  const { stop } = commandsFor(detectService(server), server.configuration);
  // The first pause stands for all up to the limit.
  expect(run(`sleep() { [ "$n" -ge 149 ] || n=149; command sleep "$1"; }\n${stop}`)).toBe(0);
  expect(await serversOf(folder)).toEqual([]);
});
