// mesos.mjs FOLDER: stands in for Mesos on every host of a fleet, and for the web server of its bootstrap node.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import process from 'node:process';
import { URL } from 'node:url';

const [folder] = process.argv.slice(2);

/** @param {number} port @param {(path: string, address: string) => string} answer */
function listen(port, answer) {
  const server = createServer((request, response) => {
    try {
      const text = answer(request.url ?? '', request.socket.localAddress ?? '');
      response.setHeader('content-type', 'application/json').end(text);
    } catch {
      response.writeHead(404).end();
    }
  });
  return new Promise((resolve) => server.listen(port, '0.0.0.0', () => resolve(null)));
}

/** In seconds since 1970. @param {string} address */
function startOf(address) {
  return statSync(`${folder}/hosts/${address}/upgrades`).mtimeMs / 1000;
}

/** @typedef {{ id: string, hostname: string, active: boolean }} Entry */
/** @type {{ changedAt: number, slaves: Entry[] }} */
let known = { changedAt: 0, slaves: [] };

function entries() {
  const changedAt = statSync(`${folder}/slaves.json`).mtimeMs / 1000;
  if (changedAt !== known.changedAt)
    known = { changedAt, slaves: JSON.parse(readFileSync(`${folder}/slaves.json`, 'utf8')).slaves };
  return known.slaves;
}

/** An agent registers at each start, also one that was forgotten. With the file `cut-off`, its former entry stays. @param {Entry} entry */
function listed(entry) {
  const time = existsSync(`${folder}/hosts/${entry.hostname}/cut-off`) ? 1 : startOf(entry.hostname);
  return entry.active || time > known.changedAt ? [{ ...entry, active: true, registered_time: time }] : [];
}

await listen(5051, (path, address) => {
  const length = existsSync(`${folder}/hosts/${address}/lost-tasks`) ? 0 : 10;
  const tasks = Array.from({ length }, (_, index) => ({ id: `task.${index}`, state: 'TASK_RUNNING' }));
  const executors = tasks.map((task) => ({ tasks: [task], completed_tasks: [] }));
  // The framework `batch` does not checkpoint, so its task ends with the first upgrade.
  const hasBatch =
    existsSync(`${folder}/hosts/${address}/batch-task`) &&
    statSync(`${folder}/hosts/${address}/upgrades`).size === 0;
  const job = { tasks: [{ id: 'job.1', state: 'TASK_RUNNING' }], completed_tasks: [] };
  const frameworks = [
    { name: 'marathon', checkpoint: true, executors },
    ...(hasBatch ? [{ name: 'batch', checkpoint: false, executors: [job] }] : []),
  ];
  if (path === '/state')
    return JSON.stringify({ id: `agent-${address}`, start_time: startOf(address), frameworks });
  const uptimeMs = Date.now() - statSync(`${folder}/hosts/${address}/upgrades`).mtimeMs;
  return JSON.stringify({ 'slave/registered': 1, 'slave/uptime_secs': Math.max(0, uptimeMs) / 1000 });
});
await listen(5050, (path, address) => {
  const { pathname, searchParams } = new URL(path, 'http://master');
  const isLeader = address.endsWith('.2');
  if (pathname === '/metrics/snapshot')
    return JSON.stringify(
      isLeader ? { 'master/elected': 1, 'registrar/registry_size_bytes': 1 } : { 'master/elected': 0 },
    );
  if (!isLeader) throw new Error('only the leader answers');
  const slaves = entries().filter(({ id }) => id === (searchParams.get('slave_id') ?? id));
  return JSON.stringify({ frameworks: [], slaves: slaves.flatMap(listed) });
});
await listen(80, (path, address) => readFileSync(`${folder}/hosts/${address}/genconf/serve${path}`, 'utf8'));
process.stdout.write('ready\n');
// The fleet's process holds the other end.
process.stdin.on('end', () => process.exit()).resume();
