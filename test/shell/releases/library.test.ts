// A program that was written against the library of an earlier release compiles, and gets the same answers.

import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import * as z from 'zod';
import * as library from '../../../src/index.js';
import {
  checkout,
  firstRelease,
  laterReleases,
  missing,
  releases,
  runIn,
  samplePath,
  sampleText,
  scratchFolder,
  unpack,
} from './samples.js';

/** The names that an `index.d.ts` exports. */
function exportsIn(declarations: string) {
  const lists = [
    ...readFileSync(join(declarations, 'index.d.ts'), 'utf8').matchAll(/^export (type )?\{(.*?)\}/gms),
  ];
  const names = lists.flatMap(([, type = '', list = '']) =>
    list.split(',').map((name) => `${type}${name.trim()}`),
  );
  return {
    functions: names.filter((name) => /^\w+$/.test(name)),
    types: names.flatMap((name) => /^type (\w+)$/.exec(name)?.[1] ?? []),
  };
}

const declarationsOf = (release: string) => unpack(samplePath(release, 'declarations.tar.gz'));
const tsc = (...args: string[]) =>
  spawnSync(join(checkout, 'node_modules/.bin/tsc'), args, { encoding: 'utf8' });

/** The errors of the compiler. `packages`: the `index.d.ts` of each package that the program imports. */
function errorsOf(program: string, packages: Readonly<Record<string, string>>): string {
  const folder = scratchFolder();
  writeFileSync(join(folder, 'program.mts'), program);
  const paths = Object.fromEntries(Object.entries(packages).map(([name, file]) => [name, [file]]));
  const options = { strict: true, noEmit: true, skipLibCheck: true, module: 'nodenext', target: 'es2023' };
  const compilerOptions = { ...options, paths, types: [] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['program.mts'] }));
  const { status, stdout, stderr } = tsc('-p', folder);
  return status === 0 ? '' : `status ${status}\n${stdout}${stderr}`;
}

/** The `index.d.ts` of a release, in a package that finds zod. */
function installed(release: string): string {
  const folder = scratchFolder();
  mkdirSync(join(folder, 'types'));
  unpack(samplePath(release, 'declarations.tar.gz'), join(folder, 'types'));
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  symlinkSync(join(checkout, 'node_modules'), join(folder, 'node_modules'));
  return join(folder, 'types/index.d.ts');
}

const programText = (name: string) =>
  readFileSync(join(import.meta.dirname, `programs/${name}.ts.txt`), 'utf8');

describe('types', () => {
  const today = join(checkout, 'dist/types/index.d.ts');
  beforeAll(() => expect(tsc('-b', join(checkout, 'src')).stdout).toBe(''), 300_000);

  test.each(releases)('every export of %s exists', (release) => {
    const before = exportsIn(declarationsOf(release));
    expect(before.functions).toContain('makePlan');
    expect(missing(before.functions, Object.keys(library))).toEqual([]);
    expect(missing(before.types, exportsIn(join(checkout, 'dist/types')).types)).toEqual([]);
  });

  test('a program for the first release compiles with its declarations, and with today’s', () => {
    expect(errorsOf(programText(firstRelease), { succession: installed(firstRelease) })).toBe('');
    expect(errorsOf(programText(firstRelease), { succession: today })).toBe('');
  });

  test.each(laterReleases)(
    'each function accepts the arguments of %s, and no type has lost a field',
    (release) => {
      const { functions, types } = exportsIn(declarationsOf(release));
      const lines = [
        ...functions.flatMap((name) => [
          // The second argument of `foldJournal` is its own earlier result, which can get new fields.
          name === 'foldJournal'
            ? 'Accepts<Parameters<typeof Now.foldJournal>, [Parameters<typeof Then.foldJournal>[0], Now.RunState | null]>'
            : `Accepts<Parameters<typeof Now.${name}>, Parameters<typeof Then.${name}>>`,
          `Nothing<Lost<Result<typeof Then.${name}>, Result<typeof Now.${name}>, '${name}()'>>`,
        ]),
        ...types
          .map((name) => (name === 'Checked' ? 'Checked<string>' : name))
          .map((name) => `Nothing<Lost<Then.${name}, Now.${name}, '${name}'>>`),
      ];
      const program =
        programText('later-release') + lines.map((line, at) => `export type T${at} = ${line};\n`).join('');
      expect(errorsOf(program, { earlier: installed(release), succession: today })).toBe('');
    },
  );
});

describe('calls of the first release', () => {
  const request = {
    platform: 'dcos',
    idPolicy: 'sorted',
    zookeeper: '3.4.8',
    cluster: null,
    createdBy: 'a test',
    current: library.sortedEnsemble(['10.0.0.2', '10.0.0.3', '10.0.0.4']),
    change: { kind: 'target', addresses: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] },
    leader: null,
    spares: [],
    candidates: [],
  } as const;
  const others = { allowOutage: false, allowRenumber: false };

  test.each([true, false])(
    '`allowCascade: %s` is `allowRebuild`, also beside the consents of a plan',
    (isAllowed) => {
      const expected = library.makePlan({ ...request, consents: { ...others, allowRebuild: isAllowed } });
      expect(expected.kind).toBe(isAllowed ? 'planned' : 'unreachable');
      const consents = { ...others, allowCascade: isAllowed };
      expect(library.makePlan({ ...request, consents })).toEqual(expected);
      expect(library.makePlan({ ...request, consents: { allowRebuild: !isAllowed, ...consents } })).toEqual(
        expected,
      );
    },
  );

  test('`serviceGate` adds the warning about Mesos', () => {
    const [without, given] = [{}, { serviceGate: 'all' } as const].map((gate) => {
      const result = library.makePlan({ ...request, consents: { ...others, allowCascade: true }, ...gate });
      return result.kind === 'planned' ? result.plan.findings.map(({ rule }) => rule) : [];
    });
    expect(missing(given ?? [], without ?? [])).toEqual(['services-wait']);
  });

  test('its plan files are checked and printed', () => {
    const text = sampleText(firstRelease, 'plans/dcos-lab.json');
    // oxlint-disable-next-line typescript/no-unsafe-assignment -- as a program reads a plan file
    const [plan, broken]: library.Plan[] = [JSON.parse(text), JSON.parse(text.replace('"fence"', '"fance"'))];
    if (plan === undefined || broken === undefined) throw new Error('no plans');
    expect(library.checkPlan(plan)).toEqual([]);
    expect(library.checkPlan(broken)).toEqual([expect.stringContaining('stages.0.steps.1.kind')]);
    const measured = { steps: { upgrade: { ms: 9e6, count: 3 } }, duties: {}, source: 'applied' } as const;
    for (const print of [
      library.planMarkdown,
      (one: library.Plan, times: typeof measured | null) => library.planText(one, undefined, times),
    ]) {
      expect(print(plan, null)).toMatch(/update.*172\.31\.27\.13/);
      expect(print(plan, null)).not.toMatch(/undefined|NaN/);
      expect(print(plan, measured)).not.toBe(print(plan, null));
    }
  });

  test('the state of a run has the former names, and a torn line is returned', async () => {
    const { journal } = runIn(unpack(samplePath(firstRelease, 'runs/dcos-finished.tar.gz')));
    const stored = readFileSync(journal, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => storedRecordSchema.parse(JSON.parse(line)));
    appendFileSync(journal, '{"seq":');
    const reading = await library.readJournal(journal);
    if (reading.kind !== 'read') throw new Error(reading.kind);
    expect(reading.torn).toBe('{"seq":');
    const state = library.foldJournal(reading.records);
    const ofKind = (wanted: string) => stored.filter(({ kind }) => kind === wanted);
    expect(
      state?.duties.map(({ id, done }) => ({ id, facts: done?.facts, waivedBy: done?.waivedBy })),
    ).toEqual(ofKind('duty-done').map(({ id, facts, waivedBy }) => ({ id, facts, waivedBy })));
    expect(state?.audit?.acknowledged).toBe(ofKind('audited').at(-1)?.['acknowledged']);
    expect(state?.sessionAt).toBe(Date.parse(ofKind('run-resumed').at(-1)?.at ?? ''));
  });
});

const storedRecordSchema = z.looseObject({ kind: z.string(), at: z.string() });
