// Runs scripts for a master in a real shell on this machine. Its `systemctl` is a stand-in that knows only the units of
// the test.

import { execFile } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

/** State of a unit before a script, and after each stop. The last state stays. */
export interface TestUnit {
  readonly state: string;
  readonly afterStop?: readonly string[];
  /** Whether `dcos.target` requires it. Default: yes. */
  readonly wanted?: false;
}

/** Result of a script. */
export interface ShellEnd {
  readonly status: number;
  readonly lines: readonly string[];
}

/** The parts of systemd that our scripts use, and a folder for the files of DC/OS. */
export interface MasterShell {
  /** Where a script finds a path of DC/OS. */
  readonly path: (absolute: string) => string;
  readonly run: (script: string) => Promise<ShellEnd>;
  /** The states of all units. */
  readonly states: () => Readonly<Record<string, string>>;
  /** How often the unit was stopped. */
  readonly stops: (unit: string) => number;
  /** How often the state of the unit was read. */
  readonly looks: (unit: string) => number;
  /** Changes the state of a unit. */
  readonly set: (unit: string, state: string) => void;
  /** Gives a unit a main process. */
  readonly setProcess: (unit: string, pid: number) => void;
  /** Sets the shell commands that `systemctl restart` runs. */
  readonly onRestart: (commands: string) => void;
  /** As after a boot in a package activation: systemd knows no unit of `dcos.target`. `dcos-setup` has finished it or not. */
  readonly bootInActivation: (activation: 'finished' | 'interrupted') => void;
  readonly end: () => void;
}

// `stop` uses the next line of the unit's states.
const systemctl = `#!/bin/sh
cd "$SUCCESSION_TEST_UNITS" || exit 99
case $1 in
  show)
    # As the loader does on hosts with a security agent that was removed.
    echo "ERROR: ld.so: object 'agent.so' from /etc/ld.so.preload cannot be preloaded: ignored." >&2
    shift; [ "$1" = -p ] || exit 98
    case $2 in
      Wants) echo "Wants=$(cat loaded 2>/dev/null)" ;;
      MainPID) echo "MainPID=$(cat "pid/$3" 2>/dev/null || echo 0)" ;;
      *)
        echo "$3" >>looks
        echo "$2=$(cat "state/$3" 2>/dev/null || echo inactive)" ;;
    esac ;;
  stop)
    shift
    for unit in "$@"; do
      [ "$unit" != -- ] && [ -e "state/$unit" ] || continue
      next=$(head -n 1 "after/$unit" 2>/dev/null); left=$(sed 1d "after/$unit" 2>/dev/null)
      echo "\${next:-inactive}" >"state/$unit"
      [ -z "$left" ] || echo "$left" >"after/$unit"
      echo "$unit" >>stops
    done ;;
  start)
    shift
    for unit in "$@"; do
      case $unit in
        --no-block) ;;
        dcos.target) for each in $(cat loaded); do echo active >"state/$each"; done ;;
        *) echo active >"state/$unit" ;;
      esac
    done ;;
  restart)
    case $2 in
      dcos-setup.service) rm opt/mesosphere/install_progress ;;
      *) [ -e on-restart ] || exit 96; sh on-restart ;;
    esac ;;
  enable) rm -f disabled ;;
  daemon-reload) cp files loaded ;;
  disable) echo "$2" >>disabled ;;
  is-enabled) if grep -qx "$2" disabled 2>/dev/null; then echo disabled; exit 1; else echo enabled; fi ;;
  *) exit 97 ;;
esac
`;

/** The clock advances by a day before each reading. */
const date = `#!/bin/sh
cd "$SUCCESSION_TEST_UNITS" || exit 99
echo >>days
echo $((86400 * $(grep -c '' days)))
`;

/** Units by name. Call `end` when done. */
export function masterShell(units: Readonly<Record<string, TestUnit>>): MasterShell {
  const folder = mkdtempSync(join(tmpdir(), 'succession-master-'));
  for (const part of ['bin', 'state', 'after', 'pid']) mkdirSync(join(folder, part));
  for (const [name, text] of Object.entries({ systemctl, date }))
    writeFileSync(join(folder, 'bin', name), text, { mode: 0o755 });
  for (const [name, unit] of Object.entries(units)) {
    writeFileSync(join(folder, 'state', name), `${unit.state}\n`);
    if (unit.afterStop !== undefined)
      writeFileSync(join(folder, 'after', name), `${unit.afterStop.join('\n')}\n`);
  }
  const wanted = Object.entries(units).flatMap(([name, unit]) => (unit.wanted === false ? [] : [name]));
  // `loaded`: the units that systemd knows. `files`: those whose files exist.
  for (const name of ['loaded', 'files']) writeFileSync(join(folder, name), wanted.join(' '));
  for (const name of ['stops', 'looks']) writeFileSync(join(folder, name), '');
  const count = (name: string, unit: string): number =>
    readFileSync(join(folder, name), 'utf8')
      .split('\n')
      .filter((line) => line === unit).length;
  // Written atomically, because a script can read the file.
  const replace = (name: string, line: string): void => {
    writeFileSync(join(folder, 'next'), `${line}\n`);
    renameSync(join(folder, 'next'), join(folder, name));
  };
  const environment = {
    ...process.env,
    PATH: [join(folder, 'bin'), process.env['PATH'] ?? ''].join(delimiter),
    SUCCESSION_TEST_UNITS: folder,
  };
  return {
    path: (absolute) => join(folder, absolute),
    run: (script) =>
      new Promise((resolve) => {
        const child = execFile('/bin/sh', ['-s'], { env: environment }, (error, stdout) => {
          const status = error === null ? 0 : typeof error.code === 'number' ? error.code : -1;
          resolve({ status, lines: stdout.split('\n').filter((line) => line !== '') });
        });
        // Paths that the test has already led into another folder stay.
        child.stdin?.end(script.replaceAll(/(?<!\w)\/(?:opt\/mesosphere|var\/lib\/dcos)/g, `${folder}$&`));
      }),
    states: () =>
      Object.fromEntries(
        readdirSync(join(folder, 'state')).map((name) => [
          name,
          readFileSync(join(folder, 'state', name), 'utf8').trim(),
        ]),
      ),
    stops: (unit) => count('stops', unit),
    looks: (unit) => count('looks', unit),
    set: (unit, state) => replace(join('state', unit), state),
    setProcess: (unit, pid) => replace(join('pid', unit), String(pid)),
    onRestart: (commands) => replace('on-restart', commands),
    bootInActivation: (activation) => {
      writeFileSync(join(folder, 'loaded'), '');
      mkdirSync(join(folder, 'opt/mesosphere'), { recursive: true });
      if (activation === 'interrupted') writeFileSync(join(folder, 'opt/mesosphere/install_progress'), '{}');
    },
    end: () => rmSync(folder, { recursive: true, force: true }),
  };
}
