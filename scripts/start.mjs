// `npm start`: set-up, then the replacement of one of three members on real ZooKeeper servers, with the dashboard.
//
// It asks no question. Where this machine cannot run servers, it simulates them.

import process from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { missingNpmPackages } from './npm-packages.mjs';
import { hasApt, missingDebianPackages, setUp } from './setup.mjs';
import { workedExample } from './worked-example.mjs';

const usage = `Usage: npm start [-- OPTION...]
Replaces one of three real ZooKeeper servers on this machine, while it makes test writes.
It installs npm packages into this checkout, and Java and ZooKeeper with apt-get if they are missing.
  --no-system-packages  install nothing with apt-get; without Java and ZooKeeper, simulate the servers
  --simulate            simulate the servers; this needs no system packages
  --worked-example      replace all five masters of the runbook's example
Other options go to \`succession rehearse\`.
`;
const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h')) {
  process.stdout.write(usage);
  process.exit(0);
}

const { current, target } = workedExample;
const shows = {
  one: {
    title: 'three ZooKeeper servers, test writes, one member replaced',
    duration: '30 s',
    change: ['--platform', 'zookeeper', '--ensemble', '1:zk1,2:zk2,3:zk3', '--replace', 'zk2=zk4'],
  },
  five: {
    title: 'five ZooKeeper servers, test writes, all members replaced, one after the other',
    duration: '2 minutes',
    change: ['--current', current.join(), '--target', target.join()],
  },
};
const given = args.filter((arg) => !['--worked-example', '--no-system-packages'].includes(arg));
const { title, duration, change } = args.includes('--worked-example') ? shows.five : shows.one;
// In `npm start --no-system-packages`, without `--`, npm keeps the option and passes it as this variable.
const skipsSystemPackages =
  args.includes('--no-system-packages') ||
  ['', 'false'].includes(process.env['npm_config_system_packages'] ?? 'unset');

const npm = missingNpmPackages('build');
const { debian, explanation } = chooseSystemPackages();
say(
  'Succession replaces members of a running ZooKeeper ensemble, while clients write.',
  '',
  `npm start shows it on this machine, in about ${duration}: ${title}.`,
  ...(npm.length === 0
    ? []
    : [`First it installs ${npm.length} npm packages into this checkout, in about 15 s.`]),
  ...explanation,
  '',
);
const build = await setUp('run', debian);

// In this process, so that signals to `npm start` reach the run. Its messages name commands as this path.
process.argv[1] = fileURLToPath(new URL('../bin/succession', import.meta.url));
/** @type {typeof import('../src/cli/main.js')} */
const { main } = await import(pathToFileURL(`${build}/main.js`).href);
// Elections do not depend on the tick, so the gaps are as long as with the usual one.
const rehearse = ['rehearse', ...change, '--tick', '300', '--watch', ...given];
const notAsExpected = 5;
let status =
  process.platform === 'linux' || given.includes('--simulate') ? await main(rehearse) : notAsExpected;
if (status === notAsExpected && !given.includes('--simulate')) {
  say(
    '',
    'Without real servers, this is a SIMULATION: the same engine, gates and journal, on a model of ZooKeeper.',
    '',
  );
  status = await main([...rehearse, '--simulate']);
}
process.exitCode = status;
if (status === 0)
  say(
    '',
    'What next?',
    ...(change === shows.five.change
      ? []
      : ['  Replace all five masters of a cluster, in 2 minutes:', '    npm start -- --worked-example']),
    '  Plan a change of your own. This touches no server:',
    '    ./bin/succession plan --platform zookeeper --ensemble 1:zk1,2:zk2,3:zk3 --add zk4 --add zk5',
    '  Use your own ensemble. HOST is any of its members. This changes no server:',
    '    ./bin/succession init HOST',
  );

/** The Debian packages to install, and the lines that tell the user what happens with system packages. */
function chooseSystemPackages() {
  if (given.includes('--simulate')) return { debian: [], explanation: [] };
  if (process.platform !== 'linux')
    return { debian: [], explanation: ['Real servers need Linux, so it installs no system packages.'] };
  const missing = missingDebianPackages('run');
  if (missing.length === 0) return { debian: [], explanation: [] };
  if (skipsSystemPackages || !hasApt())
    return {
      debian: [],
      explanation: [
        `It installs no system packages, because ${skipsSystemPackages ? 'of --no-system-packages' : 'this machine has no apt-get'}.`,
        `Real servers need the Debian packages ${missing.join(' and ')}, or Java in JAVA_HOME and a ZooKeeper release in ZOOKEEPER_HOME.`,
      ],
    };
  return {
    debian: missing,
    explanation: [
      `It installs these system packages with apt-get, in about a minute: ${missing.join(', ')}, and those that they need.`,
      'To install none: npm start -- --no-system-packages',
    ],
  };
}

/** @param {readonly string[]} lines */
function say(...lines) {
  process.stderr.write(lines.map((line) => `${line}\n`).join(''));
}
