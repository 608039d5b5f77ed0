// Access to what earlier releases wrote (samples/README.md), and comparisons that allow additions and catch removals.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import * as z from 'zod';
import { main, processTerminal } from '../../../src/cli/main.js';

export const checkout = join(import.meta.dirname, '../../..');
const samples = join(import.meta.dirname, '../../releases/samples');

/** Every recorded release. */
export const releases = readdirSync(samples).filter((name) => /^[0-9a-f]{8}$/.test(name));

/** Its JSON output had other names under the same `schema`. Output keeps the names of the releases after it. */
export const firstRelease = 'db89dd94';
export const laterReleases = releases.filter((release) => release !== firstRelease);

/** The releases that call themselves 0.1.0. They have no recoveries and no reboots. */
export const firstVersionReleases = [firstRelease, 'c547619d'];

export function samplePath(release: string, ...path: readonly string[]): string {
  return join(samples, release, ...path);
}

export function sampleText(release: string, ...path: readonly string[]): string {
  return readFileSync(samplePath(release, ...path), 'utf8');
}

/** The files of one folder of these releases, for `test.each`. */
export function samplesIn(
  folder: string,
  of: readonly string[] = releases,
): [release: string, name: string][] {
  return of.flatMap((release) =>
    readdirSync(samplePath(release, folder)).map((name): [string, string] => [release, name]),
  );
}

/** An empty folder, until the end of the test. */
export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'succession-release-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Unpacks an archive of the samples, and returns the folder. */
export function unpack(archive: string, folder: string = scratchFolder()): string {
  execFileSync('tar', ['-xzf', archive, '--no-same-owner', '-C', folder]);
  return folder;
}

/** The only run in an unpacked state folder. */
export function runIn(home: string): { readonly name: string; readonly journal: string } {
  const [name = ''] = readdirSync(join(home, 'runs'));
  return { name, journal: join(home, 'runs', name, 'journal.jsonl') };
}

export function jsonOf(text: string): unknown {
  return JSON.parse(text);
}

/** Runs the command line in this process, which is ten times faster than a new one. */
export async function succession(home: string, ...args: readonly string[]) {
  let [out, err] = ['', ''];
  const terminal = {
    ...quietTerminal,
    out: (text: string) => void (out += text),
    err: (text: string) => void (err += text),
  };
  const status = await main(['--home', home, ...args], terminal);
  return { status, out, err };
}

export const quietTerminal = { ...processTerminal(), canPrompt: false, repaints: false };

/** Today's file in schemas/, as a validator. */
export function publishedSchema(name: string): z.ZodType {
  // oxlint-disable-next-line typescript/no-unsafe-argument -- `fromJSONSchema` refuses what is no schema
  return z.fromJSONSchema(JSON.parse(readFileSync(join(checkout, 'schemas', `${name}.json`), 'utf8')));
}

/** The lines of `before` that `now` lacks. */
export function missing(before: Iterable<string>, now: Iterable<string>): readonly string[] {
  const present = new Set(now);
  return [...new Set(before)].filter((line) => !present.has(line));
}

/** Each field of a document with its type: `.stages[].kind: string`. */
export function shapeOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap((item) => shapeOf(item, `${path}[]`))];
  if (typeof value !== 'object' || value === null)
    return [`${path}: ${value === null ? 'null' : typeof value}`];
  return Object.entries(value).flatMap(([key, field]) => shapeOf(field, `${path}.${key}`));
}

/** Each value of a document with its place: `.stages[0].kind = "replace"`. Sentences can be reworded, so only their place counts. */
export function valuesOf(value: unknown, path = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => valuesOf(item, `${path}[${index}]`));
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, field]) => valuesOf(field, `${path}.${key}`));
  return [
    `${path} = ${typeof value === 'string' && value.includes(' ') ? 'a sentence' : JSON.stringify(value)}`,
  ];
}

/** Whether the JSON Schema of this name, as that release has published it, accepts the value. */
export function acceptedBy(release: (typeof releases)[number], name: string, value: unknown): boolean {
  const file = join(unpack(samplePath(release, 'schemas.tar.gz')), 'schemas', `${name}.json`);
  // oxlint-disable-next-line typescript/no-unsafe-argument -- `fromJSONSchema` refuses what is no schema
  return z.fromJSONSchema(JSON.parse(readFileSync(file, 'utf8'))).safeParse(value).success;
}
