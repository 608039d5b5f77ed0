// `backup`, `verify` and `recover` with a member that differs, with an emptied tree, and with healthy members under writes.
// @module-tag long

import { execFileSync } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { cpSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { createNode, deleteNode, replaceData } from '../../../src/clients/zookeeper/client.js';
import type { Connection } from '../../../src/clients/zookeeper/connection.js';
import { encodeBytes, encodeInt, encodeText } from '../../../src/clients/zookeeper/jute.js';
import { verifyBackup } from '../../../src/operations/verify-backup.js';
import { savedBackupSchema } from '../../../src/output/recovery/backup-document.js';
import { newestFirst, parseFileName } from '../../../src/servers/storage/disk/disk-files.js';
import { cases } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { offeredIn, shellWords } from '../../support/commands/offered.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const three = ['zk1', 'zk2', 'zk3'];

afterEach(() => void vi.unstubAllEnvs());

/** The newest first. */
const namesIn = (folder: string, kind: 'log' | 'snapshot'): readonly string[] =>
  newestFirst(
    readdirSync(folder).flatMap((name) => parseFileName(name) ?? []),
    kind,
  ).map(({ name }) => name);

async function truthLab(version: string, snapCount: number) {
  vi.stubEnv('JAVA_TOOL_OPTIONS', `-Dzookeeper.snapCount=${snapCount} -Dzookeeper.preAllocSize=64`);
  const lab = await losingLab(three, [], { version });
  const leader = await lab.leaderOf(three);
  const [odd = '', other = ''] = three.filter((member) => member !== leader);
  return {
    ...lab,
    leader,
    odd,
    other,
    backUp: async () => {
      const end = await lab.command('backup', join(lab.home, `${randomInt(1e9)}.tar.gz`), '-o', 'json');
      expect(end.status, end.err).toBe(0);
      const saved = savedBackupSchema.parse(JSON.parse(end.out));
      const verified = await run(lab.home, 'verify', saved.file ?? '', '-o', 'json');
      expect(JSON.parse(verified.out)).toMatchObject({
        verdict: 'whole',
        znodes: saved.znodes,
        fall: saved.fall,
      });
      return { ...saved, said: end.err };
    },
    /** Each client repeats `work` in ever new sessions, until the result is called. */
    load: (members: readonly string[], work: (connection: Connection) => Promise<unknown>) => {
      const state = { isOn: true };
      const clients = members.map(async (member) => {
        while (state.isOn) await lab.on(member, work).catch(() => lab.observe(member));
      });
      const end = async (): Promise<void> => {
        state.isOn = false;
        await Promise.all(clients);
      };
      onTestFinished(end);
      return end;
    },
    /** The member starts without its second log, and so lacks znodes. */
    diverge: async (member: string): Promise<void> => {
      await lab.write(leader, '/app', 3 * snapCount);
      await lab.order('kill', member);
      const folder = join(lab.dataOf(member), 'version-2');
      const lost = [namesIn(folder, 'log').at(-2) ?? '', ...namesIn(folder, 'snapshot').slice(0, -1)];
      for (const name of lost) rmSync(join(folder, name));
      await lab.start(member);
      await lab.write(leader, '/more', 600);
      expect((await lab.namesOn(member, '/app')).length).toBeLessThan(3 * snapCount);
    },
  };
}

const value = Buffer.from('value');
const newPath = (): string => `/load/${randomBytes(6).toString('hex')}`;
const header = (type: number, isLast = 0) => [encodeInt(type), Buffer.of(isLast), encodeInt(-1)];

/** A `multi` that creates a znode, sets its value, and then deletes `deleted`. */
function multi(connection: Connection, path: string, deleted: string): Promise<unknown> {
  const acl = [encodeInt(1), encodeInt(31), encodeText('world'), encodeText('anyone')];
  const body = [
    [...header(1), encodeText(path), encodeBytes(value), ...acl, encodeInt(0)],
    [...header(5), encodeText(path), encodeBytes(randomBytes(9)), encodeInt(-1)],
    [...header(2), encodeText(deleted), encodeInt(-1)],
    header(-1, 1),
  ];
  return connection.request(14, body.flat(), 'multi', () => null);
}

/** The session ends with ephemeral znodes. */
async function mixedWrites(connection: Connection): Promise<void> {
  const [first, second] = [newPath(), newPath()];
  await Promise.allSettled([
    createNode(connection, first, value, 'persistent'),
    createNode(connection, first, value, 'persistent'),
    createNode(connection, newPath(), value, 'ephemeral'),
    multi(connection, second, first),
    multi(connection, newPath(), '/absent'),
    replaceData(connection, second, randomBytes(20), -1),
    createNode(connection, '/load/lock-', value, 'ephemeral-sequential'),
  ]);
}

test.for(cases(['3.8', '3.4.14'], ['3.6.4', '3.10.0']))(
  'a follower that lacks znodes: %s',
  async (version) => {
    const lab = await truthLab(version, 100);
    const { leader, odd, other } = lab;
    await lab.diverge(odd);
    const foreign = join(lab.home, 'foreign.tar');
    execFileSync('tar', ['-cf', foreign, '-C', lab.dataOf(odd), 'version-2']);

    await lab.write(leader, '/load', 0);
    const endLoad = lab.load([leader, other, other], mixedWrites);
    const saved = await lab.backUp();
    await endLoad();
    expect(saved).toMatchObject({ differing: [odd], fall: null });
    expect(saved.member).not.toBe(odd);
    expect(saved.said).toMatch(new RegExp(`${odd} has other data.*succession status --deep --cluster`, 's'));

    await lab.order('kill', other);
    const undecided = await lab.command('backup', join(lab.home, 'undecided.tar.gz'));
    expect([undecided.status, undecided.err]).toEqual([5, expect.stringContaining('no majority')]);
    await lab.start(other);

    if (version !== '3.4.14') {
      expect(await verifyBackup({ file: foreign })).toMatchObject({
        kind: 'damaged',
        verification: { digests: 'differ' },
      });
      const refused = await lab.command('recover', '--from-file', foreign, '--confirm', 'test');
      expect([refused.status, refused.err]).toEqual([
        5,
        expect.stringContaining('other znodes than the leader'),
      ]);
      expect(await lab.leaderOf(three)).not.toBe('none');
      finishedReport(await lab.follow(refused.err, '--allow-damaged-source'));
    }
    await lab.recover('--from-file', saved.file ?? '');
    await lab.expectNodes(three, '/app', 300);
  },
);

test('a follower that has just got the leader’s snapshot has old files, but a short history', async () => {
  const lab = await truthLab('3.8', 200);
  await lab.write(lab.leader, '/app', 400);
  await lab.order('kill', lab.odd);
  await lab.write(lab.leader, '/more', 800);
  await lab.start(lab.odd);
  const saved = await lab.backUp();
  expect(saved.said).toContain(`The logs of ${lab.odd} have a gap`);
  expect(saved.member).not.toBe(lab.odd);
});

test('a leader that lacks znodes is named, and its printed repair leads to a whole backup', async () => {
  const lab = await truthLab('3.8', 400);
  // Of members with the same zxid, the higher server id wins.
  await lab.diverge(lab.other);
  await lab.elect(1, lab.leader);
  expect(await lab.leaderOf(three)).toBe(lab.other);
  await lab.write(lab.other, '/later', 200);
  // The logged digests contradict the newest snapshot of each follower. The next one, at least 200 transactions later, must not
  // come during the backup: it could end with one of the backup's refused writes, which have no digest.
  const newestSnapshot = (member: string) =>
    parseFileName(namesIn(join(lab.dataOf(member), 'version-2'), 'snapshot')[0] ?? '')?.zxid ?? 0n;
  const haveNewSnapshots = async (): Promise<boolean> => {
    await lab.write(lab.other, `/further-${randomInt(1e9)}`, 30);
    const zxid = BigInt((await lab.observe(lab.other)).zxid ?? 0);
    return [lab.leader, lab.odd].every((member) => zxid - newestSnapshot(member) < 100n);
  };
  await expect.poll(haveNewSnapshots, { timeout: 120_000 }).toBe(true);
  const refused = await lab.command('backup', join(lab.home, 'b.tar.gz'));
  expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('the leader has other data')]);
  const [, deep = ''] = /succession (status --deep [^`]*)`/.exec(refused.err) ?? [];
  const { out } = await run(lab.home, ...shellWords(deep));
  const repair = offeredIn(out, 'apply --rebuild');
  expect(repair, out).toContain(lab.other);
  finishedReport(await run(lab.home, ...repair, '--yes', '-o', 'json'));

  const saved = await lab.backUp();
  expect(saved).toMatchObject({ differing: [], compared: 'digests' });
  await lab.recover('--from-file', saved.file ?? '');
  await lab.expectNodes(three, '/app', 1200);
  await lab.expectNodes(three, '/later', 200);
});

test.for(cases(['3.8'], ['3.4.14', '3.10.0']))('an emptied tree: %s', async (version) => {
  const lab = await truthLab(version, 1000);
  await lab.write(lab.leader, '/app', 600);
  const full = await lab.backUp();
  expect(full).toMatchObject({
    znodes: (await lab.observe(full.member)).nodeCount,
    fall: null,
    warnings: [],
  });
  await lab.on(lab.leader, async (connection) => {
    for (let index = 0; index < 600; index += 1) await deleteNode(connection, `/app/${index}`);
  });
  const emptied = await lab.backUp();
  expect(emptied.fall).toMatchObject({ from: full.znodes, to: (full.znodes ?? 0) - 600 });
  const back = `--before ${emptied.fall?.before}`;
  expect(
    (await lab.command('recover', '--from-file', emptied.file ?? '', '--dry-run')).out.replaceAll(
      /\s+/g,
      ' ',
    ),
  ).toContain(back);
  finishedReport(await lab.follow(emptied.said.replace(' --dry-run', ''), back));
  await lab.expectNodes(three, '/app', 600);
});

test.for(cases(['3.8'], ['3.6.4', '3.7.2', '3.9', '3.10.0']))(
  'each snapshot of healthy members has the logged digest: %s',
  async (version) => {
    const lab = await truthLab(version, 300);
    const snapshotsOf = (member: string) => namesIn(join(lab.dataOf(member), 'version-2'), 'snapshot');
    const moreSnapshots = async (member: string): Promise<void> => {
      const wanted = snapshotsOf(member).length + 2;
      await expect.poll(() => snapshotsOf(member).length, { timeout: 60_000 }).toBeGreaterThanOrEqual(wanted);
    };
    await lab.write(lab.leader, '/load', 0);
    const endLoad = lab.load([...three, ...three], mixedWrites);
    await moreSnapshots(lab.odd);
    // It gets the leader's snapshot during writes.
    await lab.emptyDisks(lab.odd);
    await lab.start(lab.odd);
    await moreSnapshots(lab.odd);
    // It loads a snapshot that was written during writes.
    await lab.elect(1, lab.leader);
    await moreSnapshots(lab.leader);
    expect(await lab.backUp()).toMatchObject({ compared: 'digests', warnings: [] });
    await endLoad();
    await lab.order('kill', ...three);

    const results: (string | undefined)[] = [];
    for (const member of three) {
      const copy = join(lab.home, `copy-${member}`);
      cpSync(join(lab.dataOf(member), 'version-2'), copy, { recursive: true });
      for (const newest of snapshotsOf(member)) {
        const outcome = await verifyBackup({ file: copy });
        results.push('verification' in outcome ? outcome.verification.digests : outcome.kind);
        rmSync(join(copy, newest));
      }
    }
    expect(results).not.toContain('differ');
    expect(results.filter((result) => result === 'equal').length).toBeGreaterThan(12);
  },
);
