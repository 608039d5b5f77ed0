// Says in plain words why a value does not fit its schema. The texts of the schema library never reach a user.
// No text repeats a value, because a value can be a secret.

import type * as z from 'zod';
import { nearMiss } from './address.js';
import { countWords, firstOf } from './wording.js';

/** A fault at one place of a value. `message` continues the name of the place: `must be a number`. */
export interface SchemaFault {
  readonly path: readonly PropertyKey[];
  readonly message: string;
  /** The first unknown key below `path`, if that is the fault. */
  readonly unknownKey?: string | undefined;
}

/** All faults of a value that the schema has refused. Messages that the schema defines itself stay. */
export function schemaFaults(schema: z.ZodType, value: unknown): readonly SchemaFault[] {
  const issues = schema.safeParse(value, { error: issueWords, jitless: true }).error?.issues ?? [];
  return issues.flatMap((issue) => faultsOf(issue, []));
}

/** `'stages.0.kind' is missing`. `whole`: the name of the value, for a fault of all of it. */
export function schemaFaultWords({ path, message }: SchemaFault, whole: string): string {
  return `${path.length === 0 ? whole : `'${path.map(String).join('.')}'`} ${message}`;
}

/** The first faults of a refused value, in one line. */
export function faultSummary(schema: z.ZodType, value: unknown, whole: string): string {
  const faults = schemaFaults(schema, value).map((fault) => schemaFaultWords(fault, whole));
  const more = faults.length > 3 ? `; and ${faults.length - 3} more` : '';
  return `${faults.slice(0, 3).join('; ').slice(0, 280)}${more}`;
}

/** The parsed value, for a caller that throws anyway. `whole`: its name, for the error. */
export function valueBy<Value>(schema: z.ZodType<Value>, value: unknown, whole: string): Value {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw new Error(`${whole} is not valid: ${faultSummary(schema, value, 'it')}.`);
}

const noKnownForm = 'has none of the possible forms';

function faultsOf(issue: z.core.$ZodIssue, above: readonly PropertyKey[]): readonly SchemaFault[] {
  const path = [...above, ...issue.path];
  if (issue.code === 'unrecognized_keys')
    return [{ path, message: issue.message, unknownKey: issue.keys[0] }];
  // Of several possible forms, the one with the type of the value was meant.
  const [meant, other] =
    issue.code === 'invalid_union' && issue.message === noKnownForm ? issue.errors.filter(hasRightType) : [];
  return meant === undefined || other !== undefined
    ? [{ path, message: issue.message }]
    : meant.flatMap((inner) => faultsOf(inner, path));
}

function hasRightType(issues: readonly z.core.$ZodIssue[]): boolean {
  return !issues.some(
    ({ code, path }) => path.length === 0 && (code === 'invalid_type' || code === 'invalid_value'),
  );
}

function issueWords(issue: z.core.$ZodRawIssue): string {
  if (issue.input === undefined && issue.code !== 'custom' && issue.code !== 'invalid_value')
    return 'is missing';
  switch (issue.code) {
    case 'invalid_type':
      return typeFault(typeWords(issue.expected), issue.input);
    case 'invalid_value':
      return `${issue.input === undefined ? 'is missing. It must' : 'must'} be ${choiceWords(issue.values)}`;
    case 'too_small':
      return limitWords(issue.origin, issue.inclusive === false ? 'more than' : 'at least', issue.minimum);
    case 'too_big':
      return limitWords(issue.origin, issue.inclusive === false ? 'less than' : 'at most', issue.maximum);
    case 'unrecognized_keys':
      return unknownKeyWords(issue.keys, knownKeys(issue.inst));
    case 'invalid_union':
      return unionWords(issue.errors, issue.input, issue['options']);
    case 'invalid_format':
      return issue.format === 'regex' ? 'has a wrong form' : `is not a valid ${issue.format}`;
    case 'not_multiple_of':
      return `must be a multiple of ${issue.divisor}`;
    case 'invalid_key':
      return 'is not a valid key';
    case 'invalid_element':
    case 'custom':
      return 'has a value that is not allowed';
  }
}

const typeNames: ReadonlyMap<string, string> = new Map([
  ['string', 'a text'],
  ['int', 'a whole number'],
  ['boolean', 'true or false'],
  ['array', 'a list'],
  ['tuple', 'a list'],
  ['object', 'a group of keys with values'],
  ['record', 'a group of keys with values'],
  ['null', 'empty'],
  ['never', 'left out'],
  ['undefined', 'left out'],
]);

function typeWords(type: string): string {
  return typeNames.get(type) ?? `${/^[aeiou]/i.test(type) ? 'an' : 'a'} ${type}`;
}

function typeFault(expected: string, input: unknown): string {
  if (input === null) return `is empty, and must be ${expected}`;
  if (typeof input === 'number' && expected.endsWith('number')) return `must be ${expected}`;
  const hint =
    typeof input === 'string' && /^\d+$/.test(input) && expected.endsWith('number')
      ? '. Leave out the quotes'
      : expected === 'a text' && (typeof input === 'number' || typeof input === 'boolean')
        ? '. Write it in quotes'
        : '';
  return `must be ${expected}, but is ${typeWords(Array.isArray(input) ? 'array' : typeof input)}${hint}`;
}

function choiceWords(values: readonly unknown[]): string {
  return `${values.length > 1 ? 'one of: ' : ''}${firstOf(values.map(String), 12)}`;
}

function limitWords(origin: string, relation: string, limit: number | bigint): string {
  const unit = origin === 'string' ? 'character' : origin === 'array' ? 'item' : null;
  if (unit === null) return `must be ${relation} ${limit}`;
  return relation === 'at least' && limit === 1
    ? 'must not be empty'
    : `must have ${relation} ${countWords(Number(limit), unit)}`;
}

/** `kinds`: the values of the key that tells the forms apart, if there is such a key. */
function unionWords(forms: readonly (readonly z.core.$ZodIssue[])[], input: unknown, kinds: unknown): string {
  if (Array.isArray(kinds)) return `must be ${choiceWords(kinds)}`;
  if (forms.length === 0 || forms.some(hasRightType)) return noKnownForm;
  const expected = forms.map(([first]) =>
    first?.code === 'invalid_type'
      ? typeWords(first.expected)
      : choiceWords(first?.code === 'invalid_value' ? first.values : []),
  );
  return typeFault([...new Set(expected)].join(', or '), input);
}

function knownKeys(schema: unknown): readonly string[] {
  const shape = typeof schema === 'object' && schema !== null && 'shape' in schema ? schema.shape : null;
  return typeof shape === 'object' && shape !== null ? Object.keys(shape) : [];
}

function unknownKeyWords(keys: readonly string[], known: readonly string[]): string {
  const named = keys.slice(0, 5).map((key) => {
    const shown = key.slice(0, 60);
    const near = known.find((name) => lettersOf(name) === lettersOf(shown)) ?? nearMiss(shown, known);
    return `'${shown}'${near === undefined ? '' : ` (did you mean '${near}'?)`}`;
  });
  const more = keys.length > named.length ? ` and ${keys.length - named.length} more` : '';
  return `has the unknown key${keys.length === 1 ? '' : 's'} ${named.join(', ')}${more}`;
}

/** The same text for `keyFile`, `key-file` and `key_file`. */
function lettersOf(key: string): string {
  return key.toLowerCase().replaceAll(/[-_]/g, '');
}
