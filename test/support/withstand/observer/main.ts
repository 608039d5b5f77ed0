// The observer: `main.ts NETWORKS MEMBERS ADDRESS…`. It writes through every server and checks the rules until its parent ends.

import { setTimeout as sleep } from 'node:timers/promises';
import { openSession, roleOf, type Session } from './client.js';
import type { Message } from './messages.js';
import { processFinder } from './processes.js';
import { type Findings, type Role, Rules } from './rules.js';

const [networks = '', size = '', ...addresses] = process.argv.slice(2);
const rules = new Rules(Array.from({ length: Number(size) }, (_, index) => index + 1));
const findProcesses = processFinder(networks, addresses);
const parent = '/observer';
const pauseMs = 200;
/** More than the longest pause between two attempts of an election, 60 s. */
const verifyLimitMs = 120_000;
/** For each server: how many acknowledged writes it was asked for. */
const asked = new Map<string, number>();
let written = 0;

/** A leader without a quorum still answers `sync`. After a write of its own, a server must have all earlier ones. */
async function writeAndRead(session: Session, address: string): Promise<void> {
  const before = rules.acknowledged;
  const name = String((written += 1));
  await session.create(`${parent}/${name}`);
  rules.acknowledge(name);
  rules.seeNodes(address, before, await session.children(parent));
  asked.set(address, before);
}

async function keepWriting(address: string): Promise<never> {
  for (; ; await sleep(pauseMs)) {
    let session: Session | undefined;
    try {
      session = await openSession(address);
      await session.create(parent);
      for (; ; await sleep(pauseMs)) await writeAndRead(session, address);
    } catch {
      // The outcome of the last write is unknown, so no rule is about it.
      session?.close();
    }
  }
}

async function look(address: string): Promise<readonly Role[]> {
  const role = await roleOf(address);
  if (role !== null) rules.seeRole(role);
  return role === null ? [] : [role];
}

async function keepLooking(address: string): Promise<never> {
  for (; ; await sleep(pauseMs)) await look(address);
}

/** Returns what is wrong, one line each. */
async function verify(members: readonly string[]): Promise<readonly string[]> {
  const count = rules.acknowledged;
  const open = (): readonly string[] => members.filter((member) => (asked.get(member) ?? -1) < count);
  const until = performance.now() + verifyLimitMs;
  while (open().length > 0 && performance.now() < until) await sleep(50);
  const others = findProcesses().filter(
    ({ address, id }) => !members.includes(address) || (id ?? 0) > Number(size),
  );
  return [
    ...open().map((member) => `all-serve: ${member} takes no write`),
    ...others.map(({ address, id }) => `no-other-server: ${address} runs a server with id ${id}`),
  ];
}

async function answer(message: Message): Promise<Findings> {
  const atMs = performance.now();
  rules.seeProcesses(findProcesses());
  if (message.kind === 'wait') rules.beginWait();
  if (message.kind === 'action') rules.beginAction((await Promise.all(addresses.map(look))).flat(), atMs);
  if (message.kind === 'disturb') rules.disturb(message.address);
  const more = message.kind === 'verify' ? await verify(message.members) : [];
  const findings = rules.findings();
  return { ...findings, faults: [...findings.faults, ...more] };
}

process.on('disconnect', () => process.exit(0));
process.on('message', ({ number, message }: { readonly number: number; readonly message: Message }) => {
  void answer(message).then((findings) => process.send?.({ number, findings }));
});
setInterval(() => rules.seeProcesses(findProcesses()), pauseMs);
await Promise.all([...addresses.map(keepWriting), ...addresses.map(keepLooking)]);
