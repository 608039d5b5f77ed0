// Which tests run by default, and which start first. `npm run test:system` prints its slowest files: tune both lists by them.

/** One complete replacement on real ZooKeeper servers. `npm test` runs it after the tests in src/. */
export const mainJob = 'test/zookeeper-runs/replace.test.ts';

/**
 * Without `tests`, the whole file is left out. With `tests`, only those whose name contains one of these texts. The name
 * of a test begins with the titles of its groups, joined by spaces.
 *
 * @typedef {{ file: string, tests?: readonly string[] }} LeftToAll
 */

/**
 * What only `npm run test:system -- --all` runs. Every other file runs by default, also a new one. Single cases of a file
 * can also ask `allCases` (test/support/all-cases.ts).
 *
 * These must stay in the default suite: kill -9 and resume, lost writes, the lock, one upgrade, one rollback on DC/OS.
 *
 * @type {readonly LeftToAll[]}
 */
export const leftToAll = [
  // DC/OS. By default, one replacement and one rollback run.
  {
    file: 'test/dcos-runs/rollback.test.ts',
    tests: ['kill -9 during the last update, after the new member'],
  },
  { file: 'test/dcos-runs/enterprise.test.ts' },
  { file: 'test/dcos-runs/five-masters.test.ts' },
  { file: 'test/dcos-runs/jump-host.test.ts' },
  { file: 'test/dcos-runs/new-host.test.ts' },
  { file: 'test/dcos-runs/no-dead-end.test.ts' },
  { file: 'test/dcos-runs/reboot.test.ts' },
  { file: 'test/dcos-runs/resize.test.ts' },
  { file: 'test/dcos-runs/restart.test.ts' },
  { file: 'test/dcos-runs/trouble.test.ts' },
  { file: 'test/dcos-runs/two-dead.test.ts' },
  { file: 'test/dcos-runs/versions.test.ts' },

  // Upgrades. By default, 3.4.14 goes to 3.9 with a failed command and kill -9.
  {
    file: 'test/zookeeper-runs/upgrade.test.ts',
    tests: [
      'from 3.4 a command',
      'from 3.4 no write',
      'from 3.5 all go back',
      'from 3.5 after a',
      'from 3.5 no write',
    ],
  },
  { file: 'test/existing-ensembles/upgrade.test.ts' },

  // Recoveries. By default, two lost hosts are replaced, with kill -9 and resume.
  {
    file: 'test/zookeeper-runs/recover.test.ts',
    tests: [
      'it survives kill -9 at every record',
      'is recovered',
      'with reconfigEnabled',
      'an observer gets the data and the list',
      'serves alone',
      'a rehearsal recovers a lab',
    ],
  },
  {
    file: 'test/zookeeper-runs/earlier-releases.test.ts',
    tests: ['has all data: recovery-copied', 'a killed run of ba62f26e'],
  },
  { file: 'test/zookeeper-runs/recover-losing-states.test.ts' },
  { file: 'test/zookeeper-runs/recover-restore.test.ts' },
  {
    file: 'test/zookeeper-runs/recover-sources.test.ts',
    // By default: a log with a hole, and a loss that only the digest shows.
    tests: [
      'later transactions of a damaged disk',
      'cut compressed snapshots',
      'logs alone from a later epoch never',
      'two small histories',
      'a transaction that is too large',
    ],
  },
  { file: 'test/zookeeper-runs/recover-trouble.test.ts' },
  { file: 'test/existing-ensembles/recover.test.ts' },
  { file: 'test/existing-ensembles/recover-stopped.test.ts' },
  { file: 'test/existing-ensembles/same-name.test.ts' },

  // Further variants of a change that the default suite also makes on real servers.
  {
    file: 'test/existing-ensembles/matrix.test.ts',
    // By default: systemd with 3.4, and Docker Compose with 3.9.
    tests: ['docker, ZooKeeper 3.', 'supervisord, ZooKeeper 3.', 'zkServer.sh, ZooKeeper 3.8'],
  },
  { file: 'test/browser/soak.test.ts' },
  { file: 'test/existing-ensembles/defects.test.ts' },
  { file: 'test/existing-ensembles/old-layouts.test.ts' },
  { file: 'test/existing-ensembles/failed-inputs.test.ts' },
  { file: 'test/existing-ensembles/jump-host.test.ts' },
  { file: 'test/existing-ensembles/new-host-faults.test.ts' },
  { file: 'test/existing-ensembles/one-host.test.ts' },
  { file: 'test/existing-ensembles/openrc.test.ts' },
  { file: 'test/existing-ensembles/reboot.test.ts' },
  { file: 'test/zookeeper-runs/advice.test.ts' },
  { file: 'test/zookeeper-runs/ansible.test.ts' },
  { file: 'test/zookeeper-runs/change-observers.test.ts' },
  { file: 'test/zookeeper-runs/counterexample.test.ts' },
  { file: 'test/zookeeper-runs/files-by-hand.test.ts' },
  { file: 'test/zookeeper-runs/grow.test.ts' },
  { file: 'test/zookeeper-runs/kerberos-servers.test.ts' },
  { file: 'test/zookeeper-runs/kill-observers.test.ts' },
  { file: 'test/zookeeper-runs/missing-clients.test.ts' },
  { file: 'test/zookeeper-runs/no-commands.test.ts' },
  { file: 'test/zookeeper-runs/notifications.test.ts' },
  {
    file: 'test/zookeeper-runs/quorum-security.test.ts',
    // By default: the checks of certificates and logins.
    tests: ['one command turns o', 'a rollback returns to the stage before', 'a run reports the value that'],
  },
  { file: 'test/zookeeper-runs/rehearsal.test.ts' },
  { file: 'test/zookeeper-runs/rehearsal-confined.test.ts' },
  { file: 'test/zookeeper-runs/secured-reconfigure.test.ts' },
  { file: 'test/zookeeper-runs/settings.test.ts' },
  { file: 'test/zookeeper-runs/terminal.test.ts' },
  { file: 'test/zookeeper-runs/versions.test.ts' },
  { file: 'test/zookeeper-servers/bounded-nodes.test.ts' },

  // Variants of what the default suite also tests.
  { file: 'test/package.test.ts', tests: ['npm install git+file://… in a project', 'npx git+file://…'] },
  {
    file: 'test/zookeeper-runs/reconfigure.test.ts',
    tests: ['a rehearsal replaces a follower and the leader', 'with a kill at every record of a step'],
  },
  { file: 'test/zookeeper-runs/macos.test.ts', tests: ['a replacement is watched, approved, killed'] },
  { file: 'test/zookeeper-runs/member-returns.test.ts' },
  {
    file: 'test/agents/fleet.test.ts',
    tests: ['remembers a dead agent', 'a second script prints', 'finds the masters of an unfinished run'],
  },

  // The campaign on real hosts. By default, its faults and its two operators meet simulated servers.
  { file: 'test/withstand/defects/hosts.test.ts' },
  { file: 'test/withstand/faults/hosts.test.ts' },
  { file: 'test/withstand/losses/hosts.test.ts' },
  { file: 'test/withstand/operators/hosts.test.ts' },

  // They compare ZooKeeper with recordings of it, or test other tests. By default, the model meets all recordings.
  { file: 'test/conformance/servers/all-scenarios.test.ts' },
  { file: 'test/conformance/servers/few-scenarios.test.ts' },
  { file: 'test/conformance/mutants.test.ts' },

  // They test the labs, which the runs use anyway.
  { file: 'test/zookeeper-servers/lab.test.ts' },
  { file: 'tools/dcos-lab/commands.test.ts' },
  { file: 'tools/dcos-lab/stand-ins/exhibitor.test.ts' },
  { file: 'tools/dcos-lab/stand-ins/mesos.test.ts' },
];

/** Within their group of vitest.config.ts these files start first, so that no core waits for a long file at the end. */
export const longestFirst = [
  // With real servers.
  'test/dcos-runs/replace.test.ts',
  'test/dcos-runs/rollback.test.ts',
  'test/zookeeper-runs/reconfigure.test.ts',
  'test/zookeeper-runs/upgrade.test.ts',
  'test/zookeeper-servers/damaged-disks.test.ts',
  'test/zookeeper-runs/faults.test.ts',
  'test/browser/dashboard.test.ts',
  'test/zookeeper-runs/restart.test.ts',
  'test/zookeeper-runs/secured.test.ts',
  'test/zookeeper-runs/earlier-releases.test.ts',
  'test/zookeeper-runs/seed.test.ts',
  'test/zookeeper-runs/ssh.test.ts',
  'test/zookeeper-runs/macos.test.ts',
  // Without.
  'test/package.test.ts',
  'test/agents/fleet.test.ts',
  'test/withstand/inputs/even-parsers.test.ts',
  'test/withstand/inputs/odd-parsers.test.ts',
  'test/spin/spin.test.ts',
  'test/mutation/mutation.test.ts',
];
