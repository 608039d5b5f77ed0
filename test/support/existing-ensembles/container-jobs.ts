// The jobs that an ensemble in containers must get through, one after the other.

import { expect } from 'vitest';
import { offeredIn } from '../commands/offered.js';
import {
  type ContainerEnsemble,
  containerEnsemble,
  type ContainerSetUp,
  hosts,
  recreate,
  versions,
} from './container-ensemble.js';
import { waitServing } from './ensemble.js';
import { heapMiB } from './images.js';

const [first, second, third, spare] = hosts;
const members = [first, second, third];
const replaced = [first, spare, third];
const consent = ['--yes', '--confirm', 'zk'];
const emptyDisk = `find /var/lib/docker/volumes /var/lib/containers/storage/volumes -path '*/version-2/*' ! -path '*/succession*' -delete || :`;

async function ends(
  zk: ContainerEnsemble,
  expected: number,
  command: string,
  ...args: readonly string[]
): Promise<string> {
  const { status, out, err } = await zk.cli(command, ...args);
  expect(status, out + err).toBe(expected);
  return out + err;
}

const apply = (zk: ContainerEnsemble, ...args: readonly string[]) =>
  ends(zk, 0, 'apply', ...args, ...consent);

async function resume(zk: ContainerEnsemble, output: string): Promise<void> {
  const { status, out, err } = await zk.lab.cli(...offeredIn(output, 'resume').slice(0, 2), ...consent);
  expect(status, out + err).toBe(0);
}

async function hostsWith(zk: ContainerEnsemble, code: string): Promise<ReadonlySet<string | null>> {
  const { checks } = await zk.status();
  return new Set(checks?.findings.filter((finding) => finding.code === code).map(({ host }) => host));
}

async function expectHeap(zk: ContainerEnsemble, some: readonly string[]): Promise<void> {
  for (const line of await zk.onEach(some, 'pgrep -ax java')) expect(line).toContain(`-Xmx${heapMiB}m`);
}

const jobs = {
  /** The operator forgets the printed values at first. */
  grow: async (zk) => {
    if (zk.by === 'Compose with published ports') {
      const line = 'quorumListenOnAllIPs=true';
      expect(await ends(zk, 5, 'plan', '--add', second, '--add', third)).toContain(line);
      await zk.lab.on(first, `docker exec zookeeper sh -c 'echo ${line} >>/conf/zoo.cfg'`);
    }
    const output = await apply(zk, '--add', second, '--add', third);
    expect(await hostsWith(zk, 'container-variables')).toEqual(new Set(members));
    expect((await zk.cli('status')).out).not.toMatch(/container-variables(?:(?!next:)[^])*Also\s+on/);
    await apply(zk, '--restart', first, '--while-stopped', recreate);
    await expectHeap(zk, members);
    await zk.commit(output, members);
    expect(await hostsWith(zk, 'container-variables')).toEqual(new Set());
  },
  restart: (zk) => apply(zk, '--restart'),
  rebuild: async (zk) => apply(zk, '--rebuild', (await zk.status()).leader === first ? second : first),
  'rebuild a stopped member': async (zk) => {
    await zk.lab.on(third, `${zk.stop}; ${emptyDisk}`);
    await zk.onEach([first, second], waitServing());
    expect(await hostsWith(zk, 'no-data')).toEqual(new Set([third]));
    await apply(zk, '--rebuild', third);
  },
  upgrade: async (zk) => {
    await apply(zk, '--upgrade-to', versions[1], '--while-stopped', `${recreate} {version}`);
    await zk.lab.on(spare, `${recreate} ${versions[1]}`);
    await expectHeap(zk, members);
  },
  recover: async (zk) => {
    // The survivor stops last, so it has each acknowledged write.
    for (const host of [first, second]) await zk.lab.on(host, `${zk.stop}; ${emptyDisk}`);
    await ends(zk, 0, 'recover', '--confirm', 'zk');
  },
  'recover stopped members': async (zk) => {
    for (const host of members) await zk.lab.on(host, zk.stop);
    await zk.onEach([first, second], emptyDisk);
    await ends(zk, 0, 'recover', '--confirm', 'zk');
    const policies = await zk.onEach(
      members,
      `${zk.program} inspect -f '{{.HostConfig.RestartPolicy.Name}}' zookeeper`,
    );
    expect(policies).toEqual(members.map(() => 'always\n'));
  },
  replace: async (zk) => {
    const output = await apply(zk, '--replace', `${second}=${spare}`);
    await expectHeap(zk, [spare]);
    await zk.commit(output, replaced);
    expect(await hostsWith(zk, 'container-variables')).toEqual(new Set());
  },
  'refuse other files': async (zk) => {
    for (const change of [
      ['--replace', `${second}=${spare}`],
      ['--restart', '--set', 'maxClientCnxns=9'],
    ])
      expect((await ends(zk, 5, 'plan', ...change)).replaceAll(/\s+/g, ' ')).toMatch(
        /again at each start|creates it again/,
      );
  },
  'refuse a wrong start': async (zk) => {
    await zk.defineList(first, [first, spare]);
    const output = await ends(zk, 4, 'apply', '--restart', first, '--while-stopped', recreate, ...consent);
    expect(await zk.lab.on(first, `${zk.program} inspect -f '{{.State.Status}}' zookeeper`), output).toBe(
      'created\n',
    );
    await zk.defineList(first, members);
    await zk.lab.on(first, recreate);
    await resume(zk, output);
  },
  /** The list has the same ids, as after a replacement. */
  'stop what the command has started': async (zk) => {
    await zk.defineList(first, replaced);
    const up = 'cd /srv/zk; docker compose up -d';
    const output = await ends(zk, 4, 'apply', '--restart', first, '--while-stopped', up, ...consent);
    expect(output).toContain('has started a container');
    await zk.defineList(first, members);
    await zk.lab.on(first, recreate);
    await resume(zk, output);
  },

  'start no empty volume': async (zk) => {
    const command = `cd /srv/zk; docker compose down --volumes; ${recreate}`;
    const output = await ends(zk, 4, 'apply', '--restart', first, '--while-stopped', command, ...consent);
    const back = await zk.lab.cli('rollback', '--yes');
    expect(await zk.lab.on(first, 'docker ps -q'), back.out + back.err).toBe('');
    expect((await zk.lab.cli(...offeredIn(output, 'runs'))).status).toBe(0);
    await apply(zk, '--rebuild', first);
  },

  'refuse a wrong file of variables': async (zk) => {
    await zk.defineList(first, [first, spare]);
    expect(await ends(zk, 5, 'plan', '--restart')).toContain('ZOO_SERVERS');
    await zk.defineList(first, members);
  },
  'find a volume without a name': async (zk) => {
    await zk.lab.on(first, `sed -i '/:.datalog/d' /srv/zk/compose.yaml`);
    const command = `docker rm zookeeper; ${recreate}`;
    const output = await ends(zk, 4, 'apply', '--restart', first, '--while-stopped', command, ...consent);
    expect(await zk.lab.on(first, 'docker ps -q'), output).toBe('');
    const volume = `docker inspect -f '{{range .Mounts}}{{if eq .Destination "/datalog"}}{{.Source}}{{end}}{{end}}' zookeeper`;
    await zk.lab.on(
      first,
      `echo 'cp -a /var/lib/docker/volumes/zk_data1/_data/. "$(sh /srv/zk/volume)"' >>/srv/zk/create
cat >/srv/zk/volume <<'END'\n${volume}\nEND`,
    );
    await resume(zk, output);
    expect(await hostsWith(zk, 'unnamed-volume')).toEqual(new Set([first]));
  },
} satisfies Readonly<Record<string, (zk: ContainerEnsemble) => Promise<unknown>>>;

export type ContainerJob = keyof typeof jobs;

/** `grow` can only be the first job. Only jobs on the first host can follow `replace`. `tell` gets what kazoo has seen. */
export async function runJobs(
  setUp: ContainerSetUp,
  names: readonly ContainerJob[],
  tell: (line: string) => unknown,
): Promise<void> {
  const zk = await containerEnsemble(setUp);
  try {
    await zk.start(names[0] === 'grow' ? [first] : members);
    let present: readonly string[] = members;
    for (const name of names) {
      if (name === 'replace') present = replaced;
      await tell(`${name}: ${await zk.judged(present, () => jobs[name](zk))}`);
    }
  } catch (error) {
    const logs = await zk.onEach(hosts, `${zk.program} logs zookeeper 2>&1 | grep -v '^\\sat ' | tail -n 6`);
    await tell(logs.join('\n'));
    throw error;
  } finally {
    await zk.lab.end();
  }
}
