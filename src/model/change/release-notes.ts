// What changes between versions of ZooKeeper, and the lines of `zoo.cfg` that keep a server as it was.

import { crosses, type VersionStep } from './upgrade.js';

/** A default that changed. */
interface ChangedDefault {
  /** The first version with the new default. */
  readonly since: string;
  readonly key: string;
  /** The former behaviour. */
  readonly value: string;
  /** What happens without the line. */
  readonly reason: string;
  /** Whether a server with these settings needs the line. Absent: each one that lacks the key. */
  readonly isNeeded?: (settings: ReadonlyMap<string, string>) => boolean;
}

/** Sources: zookeeperAdmin.md at release-3.9.5, and the classes that each entry names. */
const changedDefaults: readonly ChangedDefault[] = [
  {
    since: '3.5.0',
    key: 'admin.enableServer',
    value: 'false',
    reason: 'From 3.5 a server opens an admin server on port 8080 of all addresses, without a login.',
    // Any such key shows that the operator expects the admin server.
    isNeeded: (settings) => ![...settings.keys()].some((key) => key.startsWith('admin.')),
  },
  {
    since: '3.5.3',
    key: '4lw.commands.whitelist',
    // `ServerCnxn.isEnabled` at release-3.4.14: all but `wchc` and `wchp`.
    value: 'conf,cons,crst,dump,envi,gtmk,isro,mntr,ruok,srst,srvr,stat,stmk,wchs',
    reason: 'From 3.5.3 a server answers only srvr, so monitoring by ruok, mntr or stat fails.',
  },
  {
    // `X509Util.createTrustManager` and `SecurityUtils.createSaslClient` at release-3.9.5.
    since: '3.9.0',
    key: 'fips-mode',
    value: 'false',
    reason:
      'From 3.9, servers with TLS between them do not verify host names, and DIGEST-MD5 between them fails. Only servers with sslQuorum or quorum.auth.enableSasl get the line.',
    isNeeded: (settings) =>
      ['sslQuorum', 'quorum.auth.enableSasl'].some((key) => settings.get(key)?.toLowerCase() === 'true'),
  },
];

export function defaultsChangedBy(step: VersionStep): readonly ChangedDefault[] {
  return changedDefaults.filter(({ since }) => crosses(step, since));
}

/**
 * The lines that a server needs to behave as before. `settings`: its own, from `zoo.cfg` and its Java
 * options. They have priority.
 */
export function formerDefaults(
  step: VersionStep,
  settings: ReadonlyMap<string, string>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    defaultsChangedBy(step)
      .filter(({ key, isNeeded }) => !settings.has(key) && isNeeded?.(settings) !== false)
      .map(({ key, value }) => [key, value]),
  );
}

/**
 * Changes that no line of `zoo.cfg` undoes. Sources: zookeeper.apache.org/releases.html, and
 * `LeaderZooKeeperServer` at release-3.6.0.
 */
const otherChanges = [
  {
    since: '3.6.0',
    message: 'From 3.6, mntr reports zk_learners instead of zk_followers.',
    remedy: 'Change alerts that read zk_followers.',
  },
  {
    since: '3.7.0',
    message: 'From 3.7, the release notes cover only clients of 3.5 and later.',
    remedy: 'Test or upgrade clients with a library of 3.4.',
  },
  {
    since: '3.8.0',
    message: 'From 3.8, Apache’s releases read logback.xml instead of log4j.properties.',
    remedy: 'Let your command install a logback.xml with your log files and limits.',
  },
] as const;

/** What the operator must adapt for this step. */
export function changesToAdapt(step: VersionStep): readonly (typeof otherChanges)[number][] {
  return otherChanges.filter(({ since }) => crosses(step, since));
}

/**
 * With `true` a server starts from logs without a snapshot, as 3.4 does. It must be `false` again after the
 * upgrade (zookeeperAdmin.md).
 */
export const trustsEmptyKey = 'snapshot.trust.empty';
