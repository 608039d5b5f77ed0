// The guard of a disk and the script that empties it, in a real shell on real folders. Only the leader's answer is made up.

import { appendFileSync, existsSync, readdirSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Action } from '../../../src/engine/contract/action.js';
import type { KeptDisk } from '../../../src/engine/contract/kept-disk.js';
import { localTransport } from '../../../src/remote/local.js';
import { quote } from '../../../src/remote/quote.js';
import { type ShellPart, shellScript } from '../../../src/remote/shell-file.js';
import type { DiskSite } from '../../../src/servers/history/served-history.js';
import { runHostScript } from '../../../src/servers/host/run-script.js';
import { serverLibrary } from '../../../src/servers/host/shell-report.js';
import { guardDisk } from '../../../src/servers/keep/guard-disk.js';
import { setAsideLibrary } from '../../../src/servers/keep/set-aside.js';
import { dataFolderWith, logOf, writes } from '../../support/zookeeper/history-files.js';
import { diskFate } from '../../../src/servers/keep/disk-fate.js';

const histories = { contained: writes(1, 1, 5), unknown: writes(1, 1, 12), other: writes(1, 1, 5, 7) };
const install: Action = {
  kind: 'install',
  address: 'zk1',
  ensemble: [],
  observers: 'unchanged',
  stamp: 'run/1',
  leftovers: 'wipe',
};
const fullDisk =
  'stat() { if [ "$1" = -f ]; then echo 0 99999 1024 999 999 ext4; else command stat "$@"; fi; }';

/** zk1 is stopped, and has a `dataLogDir`. zk2 leads. zk3 follows, and no script works there. */
function ensembleWith(history: keyof typeof histories, prelude = '') {
  const paths = {
    data: dataFolderWith({ currentEpoch: '1' }),
    log: dataFolderWith(logOf(histories[history])),
  };
  const leader = dataFolderWith({ ...logOf(writes(1, 1, 10)), ...logOf(writes(2, 1, 3)) });
  const ownerOf = (address: string) => {
    const { data, log } = address === 'zk1' ? paths : { data: leader, log: leader };
    const variables = `data=${quote(data)}; log=${quote(log)}; pid=; stamp_file=$data/stamp; [ ${address} != zk3 ] || exit 1`;
    return {
      address,
      dial: address,
      paths: { data, log },
      script: (...parts: readonly ShellPart[]) => shellScript(serverLibrary, variables, prelude, ...parts),
    };
  };
  const unasked = {
    serverId: null,
    syncedFollowers: null,
    ensemble: null,
    version: null,
    leaderUptimeMs: null,
    digestMismatches: null,
  };
  const site: DiskSite = {
    transport: localTransport(),
    signal: new AbortController().signal,
    reach: { clientPort: () => 0, dial: (address) => address },
    observeService: async (address) => ({
      ...unasked,
      address,
      port: 'open',
      mode: address === 'zk2' ? 'leader' : address === 'zk3' ? 'follower' : null,
      epoch: 2,
      zxid: '0x200000003',
      evidence: '',
    }),
    ownerOf,
    canRecover: true,
  };
  const shell = (...lines: string[]) =>
    runHostScript(site, 'zk1', ownerOf('zk1').script(setAsideLibrary, ...lines), { timeoutMs: 30_000 });
  const recorded: KeptDisk[] = [];
  const logPath = join(paths.log, 'version-2/log.100000001');
  const backups = join(paths.log, 'succession-backup');
  return {
    shell,
    recorded,
    logPath,
    fateAsSeed: (givenUp: string) =>
      diskFate(
        site,
        { owner: ownerOf('zk1'), use: 'discard', serves: false },
        { members: ['zk2'], givenUp: [givenUp], differing: [] },
      ),
    paths,
    /** How many complete kept disks have the transactions of zk1. */
    copies: () =>
      (existsSync(backups) ? readdirSync(backups) : []).filter((name) => {
        const path = join(backups, name, 'version-2/log.100000001');
        return /^disk-\d+$/.test(name) && existsSync(path) && readFileSync(path).includes(histories[history]);
      }).length,
    guard: (
      action: Action,
      rules: { givenUp?: string[]; differing?: string[]; members?: string[] },
      act: (freed: string) => unknown,
    ) =>
      guardDisk(
        site,
        action,
        {
          members: ['zk1', 'zk2'],
          givenUp: [],
          differing: [],
          served: [],
          record: async (kept) => void recorded.push(kept),
          ...rules,
        },
        async (freed) => {
          await act(freed);
          return { kind: 'done', evidence: [] };
        },
      ),
  };
}

test.each([
  ['contained', 'full', '', 'deleted'],
  ['unknown', 'roomy', '', 'kept'],
  ['unknown', 'roomy', 'zk1', 'kept'],
  ['unknown', 'full', 'zk2', 'refused'],
  ['unknown', 'full', 'zk1', 'deleted'],
  ['other', 'roomy', 'zk2', 'refused'],
  ['other', 'roomy', 'zk1', 'kept'],
  ['other', 'full', 'zk1', 'refused'],
] as const)('history %s, a %s disk, --give-up-disk %j: %s', async (history, space, givenUp, fate) => {
  const zk = ensembleWith(history, space === 'full' ? fullDisk : '');
  const outcome = await zk.guard(install, { givenUp: [givenUp] }, (freed) =>
    zk.shell(`empty_disk '${freed}'`),
  );
  expect([outcome.kind, existsSync(zk.logPath)]).toEqual(
    fate === 'refused' ? ['failed', true] : ['done', false],
  );
  expect([zk.copies(), zk.recorded.length]).toEqual(fate === 'kept' ? [1, 1] : [0, 0]);
});

test.each([
  ['contained', 'full', '', 'contained'],
  ['other', 'roomy', '', 'keep'],
  ['unknown', 'full', '', 'refused'],
  ['unknown', 'full', 'zk1', 'given-up'],
  ['other', 'full', 'zk1', 'refused'],
] as const)(
  'a seed with the history %s, a %s disk, --give-up-disk %j: %s',
  async (history, space, givenUp, kind) => {
    expect(await ensembleWith(history, space === 'full' ? fullDisk : '').fateAsSeed(givenUp)).toMatchObject({
      kind,
    });
  },
);

test('an answer does not free files that have changed since', async () => {
  const zk = ensembleWith('contained');
  await zk.guard(install, {}, (freed) => {
    appendFileSync(zk.logPath, 'more');
    return zk.shell(`empty_disk '${freed}'`);
  });
  expect([zk.copies(), existsSync(zk.logPath)]).toEqual([1, false]);
});

test.each(['saved.tgz', 'bad'])('a disk with the file %s of the operator is kept', async (name) => {
  const zk = ensembleWith('contained');
  appendFileSync(join(zk.logPath, '..', name), 'archive');
  await zk.guard(install, {}, (freed) => zk.shell(`empty_disk '${freed}'`));
  expect(readdirSync(`${zk.recorded[0]?.logFolder}/version-2`)).toContain(name);
});

test('a member that has served other data is kept although its logs are equal', async () => {
  const zk = ensembleWith('contained');
  await zk.guard(install, { differing: ['zk1'] }, (freed) => zk.shell(`empty_disk '${freed}'`));
  expect(zk.copies()).toBe(1);
});

test('a disk is kept while that of a serving member is not listed', async () => {
  const zk = ensembleWith('contained');
  await zk.guard(install, { members: ['zk1', 'zk2', 'zk3'] }, (freed) => zk.shell(`empty_disk '${freed}'`));
  expect([zk.copies(), zk.recorded[0]?.reason]).toEqual([1, expect.stringContaining('zk3')]);
});

test('a reboot does not start a stopped member whose disk is not listed', async () => {
  const reboot = { kind: 'reboot', address: 'zk1', stamp: 'run/1', whileStopped: null, limitMs: 1 } as Action;
  const outcome = await ensembleWith('other', 'exit 1').guard(reboot, {}, () =>
    expect.fail('it has rebooted'),
  );
  expect(outcome.kind).toBe('unknown');
});

test("a member with an epoch above the leader's is not started, but sent to a rebuild", async () => {
  const zk = ensembleWith('other');
  appendFileSync(join(zk.paths.data, 'version-2/acceptedEpoch'), '9');
  const start = { kind: 'start', address: 'zk1', replicas: 'keep' } as const;
  expect(await zk.guard(start, { givenUp: ['zk1'] }, () => expect.fail('it has started'))).toMatchObject({
    kind: 'failed',
    remedy: expect.stringContaining('--rebuild zk1 --give-up-disk zk1') as string,
  });
});

test('a server that shortens its log at its start does not change the kept one, also after a rebuild was rolled back', async () => {
  const zk = ensembleWith('unknown');
  await zk.guard(install, {}, () => undefined);
  await zk.guard({ kind: 'start', address: 'zk1', replicas: 'keep' }, {}, () =>
    truncateSync(zk.logPath, 100),
  );
  expect(zk.copies()).toBe(1);
});

test('`empty_disk` can be killed before each of its programs', async () => {
  for (let point = 1, wasKilled = true; wasKilled; point += 1) {
    const zk = ensembleWith('unknown');
    const dying = ['find', 'mv', 'rm', 'mkdir'].map(
      (name) =>
        `${name}() { echo >>"$data/calls"; [ "$(wc -l <"$data/calls")" -lt ${point} ] || { kill -9 $$; exit 1; }; command ${name} "$@"; }`,
    );
    wasKilled = (await zk.shell(...dying, "empty_disk ''")).kind !== 'answered';
    expect(await zk.shell("empty_disk ''")).toMatchObject({ kind: 'answered' });
    expect([zk.copies(), existsSync(zk.logPath)], `call ${point}`).toEqual([1, false]);
  }
});
