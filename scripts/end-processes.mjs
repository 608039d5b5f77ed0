// Ends a Vitest whose time is over, with all that its tests have started. Linux only, like these tests.

import { readdirSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';

const guardsMs = 15_000;
const daemonsMs = 4000;

/** The most that {@link endProcesses} takes. */
export const endingMs = guardsMs + daemonsMs + 1000;

/**
 * The processes in the session of the suite go first. The guards of the labs have sessions of their own: they notice that, and remove their
 * labs. The daemon of a lab of local servers ends them at SIGTERM.
 *
 * @param {string} variable `NAME=VALUE`, which only that Vitest and its descendants have
 * @param {string} session that of the suite which has started them
 */
export async function endProcesses(variable, session = sessionOf('self')) {
  const marked = () =>
    readdirSync('/proc').filter((pid) => read(pid, 'environ').split('\0').includes(variable));
  /** @param {number} limitMs */
  const awaitEnd = async (limitMs) => {
    const untilMs = performance.now() + limitMs;
    while (marked().length > 0 && performance.now() < untilMs) await sleep(100);
  };
  const own = marked().filter((pid) => sessionOf(pid) === session);
  // Otherwise a test could see the end of its server, and report a failure.
  signal(own, 'SIGSTOP');
  signal(own, 'SIGKILL');
  await awaitEnd(guardsMs);
  signal(marked(), 'SIGTERM');
  await awaitEnd(daemonsMs);
  signal(marked(), 'SIGKILL');
}

/** @param {string} pid */
export function sessionOf(pid) {
  return read(pid, 'stat').split(') ').at(-1)?.split(' ')[3] ?? '';
}

/** Empty for a process that has ended, or that belongs to somebody else. @param {string} pid @param {string} file */
function read(pid, file) {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** @param {readonly string[]} pids @param {NodeJS.Signals} name */
function signal(pids, name) {
  for (const pid of pids)
    try {
      process.kill(Number(pid), name);
    } catch {
      // It has ended meanwhile.
    }
}
