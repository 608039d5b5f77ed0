// A script that was written for an earlier release keeps working: options, variables, exit statuses, JSON and schemas.

import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import * as z from 'zod';
import { buildProgram } from '../../../src/cli/program.js';
import { platformFor } from '../../../src/operations/planning/change-request.js';
import { planSchema } from '../../../src/planner/plan.js';
import { optionLines } from '../../../tools/releases/option-lines.js';
import { start } from '../../support/commands/command.js';
import {
  checkout,
  firstRelease,
  jsonOf,
  laterReleases,
  missing,
  publishedSchema,
  quietTerminal,
  releases,
  samplePath,
  samplesIn,
  sampleText,
  scratchFolder,
  shapeOf,
  succession,
  unpack,
} from './samples.js';

afterEach(() => void vi.unstubAllEnvs());

const program = () => buildProgram(quietTerminal, () => undefined, null);

test.each(releases)('every command, option, variable, default and value of %s exists', async (release) => {
  const before = sampleText(release, 'options.txt').trimEnd().split('\n');
  // This default depends on the members. Without `--platform`, these releases have accepted only IPv4 addresses.
  const platform = platformFor({ current: '10.0.0.1,10.0.0.2,10.0.0.3' });
  const defaults = ['plan', 'rehearse', 'lab up'].map(
    (name) => `succession ${name} --platform defaults to ${platform}`,
  );
  expect(missing(before, [...optionLines(await program()), ...defaults])).toEqual([]);
});

const callSchema = z.object({ args: z.array(z.string()), status: z.int(), output: z.unknown() });

describe.each(releases)('a command of %s has the same exit status and fields', (release) => {
  const calls = sampleText(release, 'calls.jsonl')
    .trimEnd()
    .split('\n')
    .map((line) => callSchema.parse(jsonOf(line)));
  test.each(calls.map((call) => [call.args.join(' '), call] as const))('%s', async (_, call) => {
    const args = call.args.map((word) => (word.startsWith('plans/') ? samplePath(release, word) : word));
    const { status, out, err } = await succession(scratchFolder(), ...args);
    expect(status, err).toBe(call.status);
    expect(out === '').toBe(call.output === null);
    if (release !== firstRelease && out !== '')
      expect(missing(shapeOf(call.output), shapeOf(jsonOf(out)))).toEqual([]);
  });
});

describe('former names of options', () => {
  const shifted = ['plan', '--current', '10.0.0.2,10.0.0.3,10.0.0.4', '--replace', '10.0.0.4=10.0.0.1'];

  test('SUCCESSION_ALLOW_CASCADE allows a rebuild', async () => {
    expect((await succession(scratchFolder(), ...shifted)).status).toBe(3);
    vi.stubEnv('SUCCESSION_ALLOW_CASCADE', '1');
    const { status, out } = await succession(scratchFolder(), ...shifted, '-o', 'json');
    expect(status).toBe(0);
    expect(planSchema.parse(jsonOf(out)).consents.allowRebuild).toBe(true);
  });

  test('the next command has the consent once, with its present name', async () => {
    const { out } = await succession(scratchFolder(), ...shifted, '--allow-cascade');
    expect(out.match(/--allow-(?:cascade|rebuild)/g)).toEqual(['--allow-rebuild']);
  });

  test.each([
    [['--waive', 'audit', '--ignore', 'dns', '--waive', 'backup'], undefined, ['audit', 'dns', 'backup']],
    [[], 'audit,dns', ['audit', 'dns']],
    [['--ignore', 'dns'], 'audit', ['dns']],
  ])('%j with SUCCESSION_WAIVE=%s ignores %j', async (args, variable, ignore) => {
    vi.stubEnv('SUCCESSION_WAIVE', variable);
    for (const name of ['apply', 'resume', 'rollback']) {
      const root = await program();
      const action = vi.fn<() => void>();
      const command = root.commands.find((one) => one.name() === name)?.action(action);
      await root.parseAsync([name, ...args], { from: 'user' });
      expect(command?.opts()).toMatchObject({ ignore });
    }
  });

  test.each([['plan'], ['apply'], ['resume'], ['lab'], ['lab', 'up']])(
    'the help of %s hides them',
    async (...name) => {
      const details = name[0] === 'lab' ? [] : ['--details'];
      const { out } = await succession(scratchFolder(), ...name, '--help', ...details);
      expect(out).toContain('Usage:');
      expect(out).not.toMatch(/cascade|waive|--hosts|clock-skew/);
    },
  );

  test('a variable that named the change for `plan` does not disturb `apply` of the plan file', async () => {
    vi.stubEnv('SUCCESSION_REPLACE', '10.0.0.2=10.0.0.4');
    const home = scratchFolder();
    const plan = samplePath(firstRelease, 'plans/replace.json');
    const { err } = await succession(home, 'apply', plan, '--cluster', join(home, 'absent.yaml'));
    expect(err).toContain('absent.yaml');
  });
});

describe('the lab of DC/OS hosts', () => {
  const bin = join(checkout, 'bin/succession');

  test('in a checkout, `lab up --hosts` and the commands for hosts reach it', async () => {
    const home = scratchFolder();
    writeFileSync(join(home, 'hosts.yaml'), 'schema: succession.hosts-lab/1\nmasters: none\n');
    const up = await start([bin, 'lab', 'up', '--hosts', join(home, 'hosts.yaml'), '--bare'], home).end;
    expect(up.err).toContain("hosts.yaml: 'masters'");
    expect(up.status).toBe(2);
    const skew = await start([bin, 'lab', 'clock-skew', '172.31.27.57', '--by', '-3600'], home).end;
    expect(skew.err).toContain(`there is no lab in ${join(home, 'labs/default')}`);
    expect(skew.status).toBe(5);
  });

  test('an installed package says where it is', async () => {
    const home = scratchFolder();
    for (const name of ['bin', 'package.json'])
      cpSync(join(checkout, name), join(home, name), { recursive: true });
    mkdirSync(join(home, 'dist'));
    for (const name of readdirSync(join(checkout, 'dist')).filter((file) => file.endsWith('.js')))
      cpSync(join(checkout, 'dist', name), join(home, 'dist', name));
    symlinkSync(join(checkout, 'node_modules'), join(home, 'node_modules'));
    const { status, err } = await start([join(home, 'bin/succession'), 'lab', 'shell'], home).end;
    expect(err).toContain('not part of the installed package');
    expect(status).toBe(5);
  });
});

interface JsonSchema {
  type?: string | string[] | undefined;
  const?: unknown;
  enum?: unknown[] | undefined;
  required?: string[] | undefined;
  properties?: Record<string, JsonSchema> | undefined;
  items?: JsonSchema | undefined;
  anyOf?: JsonSchema[] | undefined;
  oneOf?: JsonSchema[] | undefined;
}

/** What a schema promises about each field: `<run-stopped>.failure.code can be "gate-limit"`. */
function promisesOf(schema: JsonSchema, path = ''): readonly string[] {
  const values = schema.enum ?? ('const' in schema ? [schema.const] : []);
  return [
    ...[schema.type ?? []].flat().map((type) => `${path} has the type ${type}`),
    ...values.map((value) => `${path} can be ${JSON.stringify(value)}`),
    ...(schema.required ?? []).map((key) => `${path}.${key} is always there`),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, field]) => promisesOf(field, `${path}.${key}`)),
    ...(schema.items === undefined ? [] : promisesOf(schema.items, `${path}[]`)),
    ...(schema.oneOf ?? schema.anyOf ?? []).flatMap((variant) => {
      const kind = variant.properties?.['kind']?.const;
      return promisesOf(variant, typeof kind === 'string' ? `${path}<${kind}>` : path);
    }),
  ];
}

// oxlint-disable-next-line typescript/no-unsafe-argument -- zod wrote these files
const promisesIn = (file: string) => promisesOf(JSON.parse(readFileSync(file, 'utf8')));

const schemasOf = (release: string) => join(unpack(samplePath(release, 'schemas.tar.gz')), 'schemas');

const fieldOf = (line: string) => / has the type /.exec(line) && line.split(' ')[0];

describe('schemas/', () => {
  test.each(releases)('has every file of %s', (release) => {
    expect(missing(readdirSync(schemasOf(release)), readdirSync(join(checkout, 'schemas')))).toEqual([]);
  });

  test.each(laterReleases)(
    'has every field and value of %s, and no field has got another type',
    (release) => {
      const folder = schemasOf(release);
      for (const name of readdirSync(folder)) {
        const [before, now] = [promisesIn(join(folder, name)), promisesIn(join(checkout, 'schemas', name))];
        expect(missing(before, now), name).toEqual([]);
        const fields = new Set(before.map(fieldOf));
        const retyped = missing(now, before).filter(
          (line) => fieldOf(line) !== null && fields.has(fieldOf(line)),
        );
        expect(retyped, name).toEqual([]);
      }
    },
  );

  test.each(samplesIn('outputs', laterReleases))(
    'accepts what %s printed on a live cluster: %s',
    (release, name) => {
      const output = z
        .looseObject({ schema: z.string() })
        .parse(jsonOf(sampleText(release, 'outputs', name)));
      const kind = /^succession\.(\w+)\/1$/.exec(output.schema)?.[1] ?? '';
      expect(publishedSchema(kind).safeParse(output).error).toBeUndefined();
    },
  );

  test.each(releases)('`explain` knows every failure code of %s', async (release) => {
    const codes = promisesIn(join(schemasOf(release), 'journal-record.json')).flatMap(
      (line) => /^<run-stopped>\.failure\.code can be "(.*)"$/.exec(line)?.[1] ?? [],
    );
    expect(codes).toContain('gate-limit');
    const home = scratchFolder();
    for (const code of codes) expect((await succession(home, 'explain', code)).status, code).toBe(0);
  });
});
