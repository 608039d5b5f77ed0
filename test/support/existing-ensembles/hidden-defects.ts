// Defects that a running server does not notice. All commands run as root on a member that systemd has started.

import type { CheckCode } from '../../../src/engine/contract/check-codes.js';
import { configurationPath, dataFolder, java } from './service.js';

export interface HiddenDefect {
  /** The check that must name it. */
  readonly code: CheckCode;
  readonly cause: string;
  /** What the printed remedy asks for. `rebuild`: `succession apply --rebuild HOST`. */
  readonly repair: string;
  /** Only checks that read the data find it. */
  readonly isDeep?: true;
}

const files = `${dataFolder}/version-2`;
const unit = '/etc/systemd/system/zookeeper.service';
const newest = (kind: string): string => `$(ls -t ${files}/${kind}.* | head -n 1)`;
const overwrite = (file: string, place: number): string =>
  `printf X | dd of=${file} bs=1 seek=${place} conv=notrunc status=none`;
const withLines = (...lines: readonly string[]): Pick<HiddenDefect, 'cause' | 'repair'> => ({
  cause: `cp -p ${configurationPath} /root/zoo.cfg; printf '${lines.join('\\n')}\\n' >>${configurationPath}`,
  repair: `cp -p /root/zoo.cfg ${configurationPath}`,
});

const withOption = (option: string): Pick<HiddenDefect, 'cause' | 'repair'> => ({
  cause: `cp -p ${unit} /root/unit; sed -i 's| -cp | ${option}&|' ${unit}; systemctl daemon-reload`,
  repair: `cp -p /root/unit ${unit}; systemctl daemon-reload`,
});
/** A rule for new connections only. */
const withRule = (hook: string, rule: string): Pick<HiddenDefect, 'cause' | 'repair'> => ({
  cause: `nft 'add table inet defect; add chain inet defect rules { type filter hook ${hook} priority 0; }; add rule inet defect rules tcp flags & (syn | ack) == syn ${rule}'`,
  repair: 'nft delete table inet defect',
});

/** Fills the disk of the host up to `bytes`, a number or an expression of the shell. */
export function leaveFree(bytes: string): string {
  return `fallocate -l $(($(df -B1 --output=avail ${dataFolder} | tail -n 1) - ${bytes})) /var/lib/filler`;
}

export const hiddenDefects = {
  'version-2 belongs to root': {
    code: 'data-unwritable',
    cause: `chown root: ${files}`,
    repair: `chown -R zookeeper ${dataFolder}`,
  },
  'the disk is nearly full': {
    code: 'disk-full',
    cause: leaveFree('30000000'),
    repair: 'rm /var/lib/filler',
  },
  'the Java of the unit is gone': {
    code: 'program-missing',
    cause: `sed -i 's|=${java}|=/opt/jdk-17.0.9/bin/java|' ${unit}; systemctl daemon-reload`,
    repair: `sed -i 's|=/opt/jdk-17.0.9/bin/java|=${java}|' ${unit}; systemctl daemon-reload`,
  },
  'a firewall drops new connections to it': {
    code: 'peer-unreachable',
    ...withRule('input', 'tcp dport { 2888, 3888 } drop'),
  },
  'a firewall refuses its new connections': {
    code: 'peer-unreachable',
    ...withRule('output', 'tcp dport 3888 reject with tcp reset'),
  },
  'the unit names an agent that does not exist': {
    code: 'program-missing',
    ...withOption('-javaagent:/opt/jmx.jar=7071:/etc/jmx.yaml'),
  },
  'the unit has a heap size with a typo': { code: 'options-fail', ...withOption('-Xmx1gb') },
  'the unit has an option of an older Java': {
    code: 'options-fail',
    ...withOption('-XX:+UseConcMarkSweepGC'),
  },
  'only root can read zoo.cfg': {
    code: 'files-differ',
    cause: `chmod 600 ${configurationPath}`,
    repair: `chmod 644 ${configurationPath}`,
  },
  'a number has a comment': { code: 'files-differ', ...withLines('maxClientCnxns=100 # more') },
  'myid is missing': {
    code: 'files-differ',
    cause: `mv ${dataFolder}/myid /root/myid`,
    repair: `mv /root/myid ${dataFolder}/myid`,
  },
  'a key store is missing': {
    code: 'key-store',
    ...withLines('portUnification=true', 'ssl.quorum.keyStore.location=/etc/zookeeper/gone.jks'),
  },
  'leaderServes is no': { code: 'unsupported-setting', ...withLines('leaderServes=no') },
  'currentEpoch is empty': { code: 'epoch-files', cause: `: >${files}/currentEpoch`, repair: 'rebuild' },
  'the snapshots are deleted': { code: 'no-snapshot', cause: `rm ${files}/snapshot.*`, repair: 'rebuild' },
  'a byte of the log has changed': {
    code: 'damaged-data',
    cause: overwrite(newest('log'), 30),
    repair: 'rebuild',
    isDeep: true,
  },
  'a byte of the snapshot has changed': {
    code: 'damaged-data',
    cause: overwrite(newest('snapshot'), 60),
    repair: 'rebuild',
    isDeep: true,
  },
} as const satisfies Record<string, HiddenDefect>;
