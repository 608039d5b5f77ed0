// `recover` on a real Kubernetes cluster. kazoo writes before it, and looks for these writes on each member after it.
// @module-tag long

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { onChartRequests, whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { cases, sweep } from '../../support/all-cases.js';
import { expectStatus, installRelease, labOfFile, soon } from '../../support/kubernetes-release.js';
import { runKilled } from '../../support/commands/run-killed.js';
import { runTar } from '../../support/zookeeper/archives.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';
import { mixedTreeFolder } from '../../support/zookeeper/mixed-tree.js';

const lacking = whyNoKubernetes();
const all = ['zk-0', 'zk-1', 'zk-2'];
const files = '/data/zookeeper/version-2';
const badEpoch = `echo rubbish >${files}/currentEpoch`;
const badLog = `for log in ${files}/log.*; do dd if=/dev/urandom of=$log bs=1 seek=3000 count=100 conv=notrunc; done`;

const finding = (fields: object) => expect.objectContaining(fields) as unknown;

describe.skipIf(lacking !== null)(
  `an ensemble is recovered${lacking === null ? '' : ` (${lacking})`}`,
  () => {
    const lab = labOfFile();
    const install = async (namespace: string, values: object = {}) => {
      const zk = await installRelease(lab(), namespace, 'rebuild', values);
      onTestFinished(async () => {
        await zk.remove();
      });
      /** Returns the function that ends the cut. A new pod has another address, and is not cut off. */
      const cutOff = async (pod: string) => {
        const address = await zk.kubectl('get', 'pod', pod, '-o', 'jsonpath={.status.podIP}');
        const table = `cut-${namespace}`;
        const rules = `table bridge ${table} { chain cut { type filter hook forward priority 0; ip saddr ${address} drop; ip daddr ${address} drop; }; }`;
        await lab().admin(['nft', '-f', '-'], rules);
        return () => lab().admin(['nft', 'delete', 'table', 'bridge', table]);
      };
      return {
        ...zk,
        cutOff,
        confirm: ['--confirm', (await zk.status()).cluster],
        crash: async (damage: Readonly<Record<string, string>>) => {
          await Promise.all(
            Object.entries(damage).map(([pod, script]) => zk.inPod(pod, `${script}; kill 1`)),
          );
          // From the fourth start on, a container stays down for at least 40 s.
          for (const pod of Object.keys(damage))
            await expect
              .poll(() => zk.kubectl('get', 'pod', pod), soon)
              .toMatch(/0\/1 +CrashLoopBackOff +[3-9]/);
        },
        /** zk-1 and zk-2 return with empty claims and elect each other. zk-0 has a higher epoch, and can't join them. */
        loseTwoClaims: async () => {
          for (let election = 0; election < 2; election += 1) {
            const leader = await vi.waitUntil(async () => all[(await zk.modes()).indexOf('leader')], soon);
            await zk.kubectl('delete', 'pod', leader);
            await zk.whenWhole();
          }
          const reconnect = await cutOff('zk-0');
          await zk.kubectl('delete', 'pvc', 'data-zk-1', 'data-zk-2', '--wait=false');
          await zk.kubectl('delete', 'pod', 'zk-1', 'zk-2');
          await expect.poll(() => zk.modes(), soon).toEqual(['none', 'follower', 'leader']);
          await reconnect();
        },
      };
    };

    test(
      'after two lost claims, the survivor gives its data to all, and those of the empty majority are set aside',
      sweep,
      async () => {
        const zk = await install('lost');
        await zk.write('/before', 200, all, 50_000);
        await zk.loseTwoClaims();
        await zk.write('/meanwhile', 50, ['zk-1', 'zk-2']);
        const uids = await zk.uids();
        const claims = () => zk.kubectl('get', 'pvc', '-o', 'jsonpath={.items[*].metadata.uid}');
        const claimsBefore = await claims();

        const keep = 'succession recover --from-disk zk-0';
        await expect.poll(zk.findings, soon).toContainEqual(
          finding({
            code: 'newer-data',
            commands: expect.arrayContaining([finding({ command: keep })]) as unknown,
          }),
        );
        expect(expectStatus(await zk.run('recover', ...zk.confirm), 5)).toContain('--from-disk zk-0');
        expect(expectStatus(await zk.run('recover', '--gone', 'zk-1'), 2)).toContain(
          'do not work on Kubernetes',
        );
        const unconfirmed = await zk.run('recover', '--from-disk', 'zk-0');
        expect(expectStatus(unconfirmed, 2)).toContain(
          'what only zk-1 and zk-2 have now. A quorum serves now',
        );
        expect(await zk.uids()).toEqual(uids);

        const printed = expectStatus(await zk.run('recover', '--from-disk', 'zk-0', ...zk.confirm), 0);

        expect(await zk.count('/before')).toEqual([200, 200, 200]);
        expect(await zk.count('/meanwhile')).toEqual([0, 0, 0]);
        expectStatus(await zk.run('status'), 0);
        await zk.expectAsInstalled();

        const [, run = ''] = /--from-backup (\S+)/.exec(printed) ?? [];
        expectStatus(await zk.run('recover', '--from-backup', run, '--from-disk', 'zk-2', ...zk.confirm), 0);
        expect(await zk.count('/meanwhile')).toEqual([50, 50, 50]);
        expect(await claims()).toBe(claimsBefore);
        await zk.expectAsInstalled();

        const [removal = ''] = /backups delete .*/.exec((await zk.run('show', run, '--details')).out) ?? [];
        const kept = () => zk.inPod('zk-1', 'ls /data/zookeeper/succession-backup');
        expect(await kept()).toContain(run);
        expectStatus(await zk.run(...removal.split(' '), ...zk.confirm), 0);
        expect(await kept()).not.toContain(run);
        expect(await zk.count('/meanwhile')).toEqual([50, 50, 50]);
      },
    );

    test.for(cases(['OrderedReady'], ['Parallel']))('with kill -9: %s', sweep, async (policy) => {
      const zk = await install(`killed-${policy.toLowerCase()}`, { podManagementPolicy: policy });
      await zk.write('/before', 200);
      await zk.loseTwoClaims();
      await zk.write('/meanwhile', 50, ['zk-1', 'zk-2']);

      const args = ['recover', '--from-disk', 'zk-0', ...zk.confirm];
      const { end, records } = await runKilled(
        zk.home,
        args,
        { chosen: ['task-acted copy-data', 'task-acted replace-data', 'task-done replace-data'], each: '' },
        zk.killed,
      );

      expectStatus(end, 0);
      expect(records).toContain('task-acted replace-data');
      expect(await zk.count('/before')).toEqual([200, 200, 200]);
      await zk.expectAsInstalled();
    });

    test(
      'the newest data are on a pod in a crash loop, beside a damaged disk and a member that is behind',
      sweep,
      async () => {
        const zk = await install('damaged');
        await zk.write('/before', 100);
        const reconnect = await zk.cutOff('zk-0');
        await expect
          .poll(() => zk.modes().then((modes) => modes.toSorted()), soon)
          .toEqual(['follower', 'leader', 'none']);
        await zk.write('/later', 100, ['zk-1', 'zk-2']);
        await zk.crash({ 'zk-1': `${badLog}; ${badEpoch}`, 'zk-2': badEpoch });
        await reconnect();
        const uids = await zk.uids();
        expect((await zk.status()).next).toContainEqual(finding({ command: 'succession recover' }));

        await zk.kubectl('create', 'quota', 'full', '--hard=pods=3');
        await expect.poll(() => zk.kubectl('get', 'quota'), soon).toContain('3/3');
        expect(expectStatus(await zk.run('recover', ...zk.confirm), 5)).toContain('exceeded quota');
        await zk.kubectl('delete', 'quota', 'full');
        const plan = expectStatus(await zk.run('recover', '--dry-run'), 0);
        expect(plan).toContain('from the disk of zk-2');
        expect(plan).toContain('The disk of zk-1 is damaged');
        expect(await zk.uids()).toEqual(uids);

        expectStatus(await zk.run('recover', ...zk.confirm), 0);

        expect(await zk.count('/before')).toEqual([100, 100, 100]);
        expect(await zk.count('/later')).toEqual([100, 100, 100]);
        await zk.expectAsInstalled();
      },
    );

    test('a copy on the machine of the operator is restored after all claims are lost', sweep, async () => {
      const zk = await install('folder');
      await zk.write('/before', 100, ['zk-0'], 50_000);
      const copy = join(zk.home, '../copy of zk-0');
      await zk.kubectl('cp', '-c', 'zookeeper', `zk-0:${files}`, copy);
      await zk.kubectl('delete', 'pvc', '--all', '--wait=false');
      await zk.kubectl('delete', 'pod', ...all);
      await zk.whenWhole();
      expect(await zk.count('/before')).toEqual([0, 0, 0]);

      expectStatus(await zk.run('recover', '--from-folder', copy, ...zk.confirm), 0);

      expect(await zk.count('/before')).toEqual([100, 100, 100]);
      await zk.expectAsInstalled();
    });

    test('all containers crash before any run, and `init` has kept where their data are', async () => {
      const zk = await install('after-init');
      await zk.write('/before', 20);
      await zk.crash(Object.fromEntries(all.map((pod) => [pod, badEpoch])));
      expect(readdirSync(join(zk.home, 'clusters'))).toHaveLength(1);

      expectStatus(await zk.run('recover', ...zk.confirm), 0);

      expect(await zk.count('/before')).toEqual([20, 20, 20]);
      await zk.expectAsInstalled();
    });

    test('an archive of pods restores on hosts, and one of hosts on pods', sweep, async () => {
      const zk = await install('archive');
      await zk.write('/of-pods', 100, ['zk-0'], 50_000);
      const [ofPods, ofHosts] = [join(zk.home, '../pods.tar.gz'), join(zk.home, '../hosts.tar.gz')];
      const uids = await zk.uids();
      expectStatus(await zk.run('backup', ofPods), 0);
      expect(await zk.uids()).toEqual(uids);

      const members = ['zk1', 'zk2', 'zk3'];
      const hosts = await losingLab(members);
      await hosts.write('zk1', '/of-hosts', 50);
      expectStatus(await hosts.command('backup', ofHosts), 0);
      await hosts.emptyDisks(...members);
      for (const member of members) runTar(readFileSync(ofPods), '-xC', hosts.dataOf(member), 'version-2');
      await hosts.start(...members);
      await hosts.expectNodes(members, '/of-pods', 100);

      expectStatus(await zk.run('recover', '--from-file', ofHosts, ...zk.confirm), 0);

      expect(await zk.count('/of-hosts')).toEqual([50, 50, 50]);
      expect(await zk.count('/of-pods')).toEqual([0, 0, 0]);
      await zk.expectAsInstalled();
    });

    test('pods refuse znodes with a time to live, and go back to a time without its sessions', async () => {
      const zk = await install('moment');
      await zk.write('/before', 100);
      const refused = await zk.run('recover', '--from-folder', mixedTreeFolder, ...zk.confirm);
      expectStatus(refused, 5);
      expect(refused.err).toContain('-Dzookeeper.extendedTypesEnabled=true');
      const time = new Date().toISOString();
      await zk.write('/later', 10);

      const { tasks } = finishedReport(
        await zk.run('recover', '--before', time, ...zk.confirm, '-o', 'json'),
      );

      expect(Object.assign({}, ...tasks.map(({ outputs }) => outputs))).toMatchObject({
        endedSessions: { ephemerals: 0 },
        dataComparison: { withSource: { kind: 'equal', by: 'first-transaction' } },
      });
      expect(await zk.count('/before')).toEqual([100, 100, 100]);
      expect(await zk.count('/later')).toEqual([0, 0, 0]);
      await zk.expectAsInstalled();
    });

    test('five pods that a run has grown from three, while no container runs', sweep, async () => {
      const five = [...all, 'zk-3', 'zk-4'];
      const zk = await install('grown');
      await zk.write('/before', 100);
      zk.onCommand(({ child }) =>
        onChartRequests(child, (size) => void zk.helm({ ...size, updateStrategy: 'OnDelete' })),
      );
      expectStatus(await zk.run('apply', '--replicas', '5', '--yes'), 0);
      await zk.crash(Object.fromEntries(five.map((pod) => [pod, badEpoch])));

      expectStatus(await zk.run('recover', ...zk.confirm), 0);

      expect(await zk.count('/before', five)).toEqual([100, 100, 100, 100, 100]);
      await zk.expectAsInstalled();
    });

    test(
      'status explains the pods of a killed recovery, and another one takes them over',
      sweep,
      async () => {
        const zk = await install('held');
        await zk.write('/before', 100);
        const args = ['recover', '--from-disk', 'zk-0', ...zk.confirm];
        const uids = await zk.uids();
        await zk.killed('', { begins: 'task-done claim-hosts' }, args).end;
        expect(await zk.findings()).toContainEqual(finding({ code: 'pod-held' }));
        expectStatus(await zk.run('rollback', '--yes'), 0);
        expect(await zk.uids()).toEqual(uids);
        await zk.expectAsInstalled();

        await zk.killed('', { begins: 'task-done copy-data' }, args).end;

        const held = await zk.status();
        const run = held.openRun?.run ?? '';
        expect(held.next?.[0]?.command).toBe(`succession resume ${run}`);
        for (const host of all)
          expect(held.checks?.findings).toContainEqual(
            finding({
              code: 'pod-held',
              host,
              remedy: expect.stringMatching(/succession recover$/) as unknown,
            }),
          );
        expect(held.members.some(({ empty }) => empty === true)).toBe(false);
        expect(expectStatus(await zk.run('rollback', '--yes'), 5)).toContain(`succession resume ${run}`);
        const elsewhere = ['--home', join(zk.home, '..', 'other-home')];
        expect(expectStatus(await zk.run('recover', ...zk.confirm, ...elsewhere), 5)).toContain(
          'state folder',
        );

        expectStatus(await zk.run('recover', ...zk.confirm), 0);

        expect(await zk.count('/before')).toEqual([100, 100, 100]);
        await zk.expectAsInstalled();
      },
    );

    test('under OrderedReady, a probe that needs a quorum and a missing pod are refused, and the remedy works', async () => {
      // The first pod of a release could never pass the strict probe.
      const readiness =
        'if [ -e /tmp/strict ]; then printf srvr; else printf ruok; fi | nc -w 2 127.0.0.1 2181 | grep -q -e imok -e Mode';
      const zk = await install('ordered', { podManagementPolicy: 'OrderedReady', readiness });
      await zk.write('/before', 100);
      const archive = join(zk.home, '../zk.tar.gz');
      expectStatus(await zk.run('backup', archive), 0);
      expect(String(runTar(readFileSync(archive), '-xO', 'version-2'))).toContain('/before/');
      await zk.inPod('zk-2', 'touch /tmp/strict');
      await zk.crash({ 'zk-0': badEpoch, 'zk-1': badEpoch });
      await expect.poll(() => zk.kubectl('get', 'pod', 'zk-2'), soon).toContain('0/1');
      const uids = await zk.uids();

      expect(expectStatus(await zk.run('recover', ...zk.confirm), 5)).toContain('no second pod would follow');
      expect(await zk.uids()).toEqual(uids);
      await zk.kubectl('delete', 'pod', 'zk-2');
      const refusal = expectStatus(await zk.run('recover', ...zk.confirm), 5);
      expect(refusal).toContain('zk-2: the pod does not exist');
      expect(refusal).toContain('delete statefulset zk --cascade=orphan');

      await zk.kubectl('delete', 'statefulset', 'zk', '--cascade=orphan');
      await zk.helm({ podManagementPolicy: 'Parallel' });
      await expect.poll(() => zk.kubectl('get', 'pods'), soon).toMatch(/zk-2 +1\/1/);
      // A server in a crash loop can end with a connection open, and that ends kubectl. Here it happens while the disks are read.
      zk.beforeKubectl(`case "$* " in
        *create*/pods\\ *) touch reads-disks ;;
        *proxy*pods/zk-0*)
          if [ -e reads-disks ] && mkdir was-reset 2>/dev/null; then echo 'error: lost connection to pod' >&2; exit 1; fi ;;
      esac`);
      expectStatus(await zk.run('recover', ...zk.confirm), 0);
      expect(existsSync(join(zk.home, '../was-reset'))).toBe(true);
      expect(await zk.count('/before')).toEqual([100, 100, 100]);
      await zk.expectAsInstalled();
    });
  },
);
