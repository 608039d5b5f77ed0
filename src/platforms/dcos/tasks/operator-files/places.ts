// The files on a master that the installer of DC/OS does not write. Sources are paths in dcos/dcos, 1.9.10 to
// 2.2.1, and the role dcos_master of dcos/dcos-ansible. docs/reference/dcos-masters.md is the same for users.
//
// These files of that kind are handled elsewhere, or need nothing:
// - The key of the operator's certificate authority, the preshared key of the bootstrap CA and Exhibitor's
//   certificates: certificates/. A wipe keeps them.
// - What services generate at their start: /run/dcos, /var/lib/dcos/cluster-id, the secret of dcos-oauth, and
//   Marathon's environment.ip.marathon of 1.9.
// - The license: the generator reads it from genconf/.

/** Files and folders that a new master gets, as patterns of the shell. A wipe leaves all of them alone. */
export const copiedPlaces: readonly string[] = [
  // EnvironmentFile in packages/marathon/build, from 1.10.
  '/var/lib/dcos/marathon/environment',
  // EnvironmentFile in packages/metronome/build, from 1.12.
  '/var/lib/dcos/metronome/environment',
  // TELEGRAF_USER_CONFIG_DIR in gen/dcos-config.yaml, from 1.12.
  '/var/lib/dcos/telegraf/telegraf.d',
  // The authorities that the curl of DC/OS trusts: --with-ca-path in packages/curl/build.
  '/var/lib/dcos/pki/tls/certs',
  // mesos/master.env (packages/mesos/extra/dcos-mesos-master.service, from 1.12), docker_credentials
  // (gen/calc.py), and files beside them. list-files.sh leaves out what the installer writes here.
  '/etc/mesosphere/*',
  // Drop-ins of systemd.
  '/etc/systemd/system/dcos-*.d',
  '/etc/systemd/system/dcos.target.d',
];

/** What list-files.sh finds besides, and no master gets. */
export const otherKinds = ['users', 'package', 'unit', 'link', 'unknown'] as const;

export type OtherKind = (typeof otherKinds)[number];

interface OtherPlace {
  /**
   * - `new-host`: a new host lacks it, and a rebuild keeps it.
   * - `install`: a rebuild deletes it, too.
   * - `activation`: each new configuration deletes it, also on the masters that stay.
   */
  readonly lostBy: 'new-host' | 'install' | 'activation';
  /** Follows the path in a message. */
  readonly what: string;
  readonly remedy: string;
}

export const otherPlaces: Readonly<Record<OtherKind, OtherPlace>> = {
  // pkgpanda/cli.py. A copy without the users would make the install fail.
  users: {
    lostBy: 'new-host',
    what: 'which keeps DC/OS from creating its users, and is not copied',
    remedy: 'if you manage these users yourself, create them and the file on each new host before the run',
  },
  // Many units read optional files here, such as mesos-master-extras. `swap_active` in pkgpanda/__init__.py
  // replaces the whole folder.
  package: {
    lostBy: 'activation',
    what: 'which no package provides: DC/OS drops it at each install and each change of its configuration',
    remedy: 'move its settings to config.yaml or to a drop-in of systemd, or restore it after the run',
  },
  unit: {
    lostBy: 'new-host',
    what: 'a unit that is no part of dcos.target, and is not copied',
    remedy: 'if new masters need it, install it there',
  },
  link: {
    lostBy: 'install',
    what: 'a link that moves data of DC/OS: a new or rebuilt master has a plain folder instead',
    remedy: 'to keep these data on another disk, mount that disk at this path',
  },
  unknown: {
    lostBy: 'new-host',
    what: 'which Succession does not know, and does not copy',
    remedy: 'if it is yours and new masters need it, copy it there before the run',
  },
};
