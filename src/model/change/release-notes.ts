// What changes between versions of ZooKeeper, and the lines of `zoo.cfg` that keep a server as it was.

import { crosses, type VersionStep } from './upgrade.js';

/** Whether the JAAS file of a server has logins with a password, which use DIGEST-MD5. */
export type PasswordLogins = 'some' | 'none' | 'unknown';

/** From this version on, a server in FIPS mode refuses DIGEST-MD5 (ZOOKEEPER-5043). 3.8.7 accepts it. */
export const refusesPasswordsSince = '3.9.6';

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
  readonly isNeeded?: (settings: ReadonlyMap<string, string>, passwords: PasswordLogins) => boolean;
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
      'From 3.9, servers with TLS between them do not verify host names. Only servers with sslQuorum or quorum.auth.enableSasl get the line.',
    isNeeded: (settings) =>
      ['sslQuorum', 'quorum.auth.enableSasl'].some((key) => settings.get(key)?.toLowerCase() === 'true'),
  },
  {
    // ZOOKEEPER-4889.
    since: '3.9.4',
    key: 'fips-mode',
    value: 'false',
    reason:
      'From 3.9.4, a server does not log in to other servers with a password. Only servers with such a login get the line.',
    isNeeded: (settings, passwords) =>
      passwords !== 'none' && settings.get('quorum.auth.enableSasl')?.toLowerCase() === 'true',
  },
  {
    since: refusesPasswordsSince,
    key: 'fips-mode',
    value: 'false',
    reason:
      'From 3.9.6, a server refuses clients that log in with a password (SASL with DIGEST-MD5). Only servers whose JAAS file has such logins, or can’t be read, get the line.',
    isNeeded: (_, passwords) => passwords !== 'none',
  },
  {
    // `AdminServerFactory` of 3.10.0.
    since: '3.10.0',
    key: 'admin.enableServer',
    value: 'true',
    reason: 'From 3.10 a server opens no admin server, so monitoring and probes by HTTP fail.',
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
  passwords: PasswordLogins,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    defaultsChangedBy(step)
      .filter(({ key, isNeeded }) => !settings.has(key) && isNeeded?.(settings, passwords) !== false)
      .map(({ key, value }) => [key, value]),
  );
}

/**
 * Changes that no line of `zoo.cfg` undoes. Sources: zookeeper.apache.org/releases.html, and
 * `LeaderZooKeeperServer` at release-3.6.0. From 3.9.7 on: the classes in the jars, and the administrator's guide.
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
  {
    since: '3.9.7',
    message:
      '3.9.7 limits a multi of reads to 1000 operations and 64 MiB, and takes the cipher suites of TLS from Java.',
    remedy:
      'If clients need other values, set multiRead.maxOps, multiRead.maxResponseBytes or ssl.ciphersuites.',
  },
  {
    since: '3.10.0',
    message:
      'From 3.10, a server needs Java 17, deletes a container node that has had no child in its first 5 minutes, and obeys ssl.ocsp only with ssl.crl.',
    remedy: 'To keep such nodes, add the Java option -Dznode.container.maxNeverUsedIntervalMs=0.',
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
