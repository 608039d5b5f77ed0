// Two masters get an older copy of ZooKeeper's data while the third is stopped. The files on its disk are the judge.
// @module-tag long

import { expect, onTestFinished, test } from 'vitest';
import { backupListSchema } from '../../../src/output/recovery/backup-list.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { confirmed, finishedReport, patiently, zkCli } from '../../support/dcos-lab/lost-masters.js';

const masters = ['172.31.16.60', '172.31.18.152', '172.31.29.145'] as const;
const [survivor, ...reverted] = masters;
const folders = '/var/lib/dcos/exhibitor/zookeeper/*/version-2';

test.skipIf(whyNoHosts() !== null)(
  'the rebuild of the only master with data needs a consent, and keeps its files for a restore',
  async () => {
    const lab = await dcosLab({ version: '1.9.10', variant: 'open', profile: 'centos7', masters });
    onTestFinished(() => lab.end());
    // A master that has joined last has only a snapshot until the next write, such as the test write of `status`.
    await lab.cli('status');
    for (const master of masters)
      await expect
        .poll(() => lab.on(master, `ls ${folders}`), { timeout: 60_000, interval: 1000 })
        .toContain('log.');
    await Promise.all(
      reverted.map((master) =>
        lab.on(master, `cd / && mkdir /root/copy && cp -a --parents ${folders} /root/copy`),
      ),
    );
    // A Mesos master that starts opens a session, and creates a znode.
    const contenders = async () =>
      Number(await lab.on(survivor, `cat ${folders}/log.* | tr -d '\\0' | grep -a -o json.info_ | wc -l`));
    const copied = await contenders();
    await lab.on(survivor, 'systemctl restart dcos-mesos-master');
    await expect.poll(contenders, { timeout: 120_000, interval: 1000 }).toBeGreaterThan(copied);
    await lab.on(survivor, 'systemctl stop dcos-exhibitor dcos-mesos-master');
    const checksums = async (paths: string) =>
      (await lab.on(survivor, `find ${paths} -type f -exec cksum {} + | cut -d ' ' -f 1,2`))
        .trim()
        .split('\n');
    const before = await checksums(`${folders} /var/lib/dcos/mesos/master/replicated_log`);
    for (const command of [
      'systemctl stop dcos-exhibitor dcos-mesos-master',
      `for folder in ${folders}; do rm $folder/* && cp -a /root/copy$folder/* $folder; done`,
      'systemctl start --no-block dcos-exhibitor dcos-mesos-master',
    ])
      await Promise.all(reverted.map((master) => lab.on(master, command)));
    await expect
      .poll(async () => (await lab.cli('status')).out, { timeout: 180_000, interval: 3000 })
      .toContain('Defect (newer-data)');
    // The recovery will give this write up. Sessions alone would not count as a loss.
    await expect.poll(() => zkCli(lab, reverted[0], 'create /later x'), patiently).toMatch(/Created|exists/);

    const rebuild = ['apply', '--rebuild', survivor, '--yes', '--confirm', 'test', '--ignore', 'audit'];
    const refused = await lab.cli(...rebuild);
    expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('--give-up-disk')]);
    const end = await lab.cli(...rebuild, '--give-up-disk', survivor, '-o', 'json');
    expect(end.status, end.err).toBe(0);

    const rebuilt = reportSchema.parse(JSON.parse(end.out));
    const [kept] = rebuilt.keptDisks ?? [];
    expect(kept).toMatchObject({ host: survivor, history: 'other' });
    expect(await checksums(`${kept?.folder} ${kept?.logFolder}`)).toEqual(expect.arrayContaining(before));

    const back = await lab.cli('recover', '--from-backup', kept?.name ?? '', ...confirmed);
    expect(finishedReport(back).recovery).toMatchObject({
      source: { kind: 'backup', host: survivor },
      mesosLogs: [{ kind: 'stays' }, { kind: 'stays' }],
    });

    const { backups } = backupListSchema.parse(JSON.parse((await lab.cli('backups', '-o', 'json')).out));
    const hostsWith = (name: string | undefined) =>
      backups.flatMap((backup) => (backup.name === name ? [backup.host] : [])).toSorted();
    expect(hostsWith(rebuilt.run)).toEqual(reverted);
    expect(hostsWith(kept?.name)).toEqual([survivor]);
    expect(hostsWith(finishedReport(back).run)).toEqual(masters);
    expect(backups).toHaveLength(6);
    // Each has another history, or the logs of Mesos too.
    expect(backups.filter(({ inEnsemble }) => inEnsemble === 'yes')).toEqual([]);
    const files = async () =>
      (await lab.on(survivor, 'find /var/lib/dcos/succession-backup | sort')).split('\n');
    const others = (await files()).filter((path) => !path.includes(`/${kept?.name}`));
    expect((await lab.cli('backups', 'delete', kept?.name ?? '', '--confirm', 'test')).status).toBe(0);
    expect(await files()).toEqual(others);
  },
);
