// Seeded mutations of valid inputs. An input depends only on its parser and its number, so each one can be made again.

import type { Parser } from './parser.js';

/** A whole number below `limit`. */
type Draw = (limit: number) => number;
type Mutation = (text: string, draw: Draw, parser: Parser) => string;

const numbers = [
  '0',
  '-1',
  '1',
  '255',
  '65536',
  '2147483648',
  '9007199254740993',
  '1e999',
  '0.5',
  '007',
  '9'.repeat(400),
];
const words = [
  '',
  'null',
  'true',
  'yes',
  'no',
  '__proto__',
  'constructor',
  'toString',
  '..',
  '::1',
  '0.0.0.0',
  '0x',
];
const signs = Array.from('\n\r\t \0\\"\'`$&*|;:=,./-_#!?%@()[]{}<>\u001b\u007f\u00ff\u2028\u202e\ud800␊');
const atoms = [
  ...numbers,
  ...words,
  ...signs,
  '\\u0000',
  '\\u12',
  '\r\n',
  '- ',
  ': ',
  '&a ',
  '*a',
  '!!binary ',
  '😀',
];
const values = [
  ...numbers.slice(0, 9),
  'null',
  'true',
  '""',
  '[]',
  '{}',
  '[[]]',
  '[null]',
  '{"toString":0}',
  '"\\u0000"',
];

/** One of this many inputs repeats a piece until it is long. Only these show a parser that is slower than linear. */
const longEvery = 5000;
const longCharacters = 100_000;

function pick<Item>(items: readonly Item[], draw: Draw): Item {
  return items[draw(items.length)] as Item;
}

function spliced(text: string, start: number, end: number, inserted: string): string {
  return text.slice(0, start) + inserted + text.slice(end);
}

/** Replaces the next match after a random place. */
function replacing(pattern: RegExp, by: (found: string, draw: Draw) => string): Mutation {
  return (text, draw) => {
    pattern.lastIndex = draw(text.length + 1);
    const found = pattern.exec(text);
    return found === null
      ? text + pick(atoms, draw)
      : spliced(text, found.index, pattern.lastIndex, by(found[0], draw));
  };
}

function atRandom(by: (text: string, at: number, draw: Draw, parser: Parser) => string): Mutation {
  return (text, draw, parser) => by(text, draw(text.length + 1), draw, parser);
}

const mutations: readonly Mutation[] = [
  atRandom((text, at, draw) => spliced(text, at, at, pick(atoms, draw))),
  atRandom((text, at, draw) => spliced(text, at, at + 1, String.fromCodePoint(draw(256)))),
  atRandom((text, at, draw) => spliced(text, at, at + 1 + draw(8), '')),
  atRandom((text, at, draw) => spliced(text, at, at, text.slice(at, at + 1 + draw(40)))),
  atRandom((text, at, draw) => (draw(2) === 0 ? text.slice(0, at) : text.slice(at))),
  atRandom((text, at, draw, { seeds }) => {
    const other = pick(seeds, draw);
    const start = draw(other.length + 1);
    return spliced(text, at, at + draw(20), other.slice(start, start + draw(60)));
  }),
  replacing(/\b\w+/g, (_, draw) => pick(atoms, draw)),
  replacing(/\d+/g, (_, draw) => (draw(2) === 0 ? String(draw(12)) : pick(numbers, draw))),
  // A value of JSON, YAML or a line `key=value`.
  replacing(/(?<=[:=] ?)(?:"[^"]*"|\[[^[\]]*\]|\{[^{}]*\}|[\w./]+)/g, (_, draw) => pick(values, draw)),
  replacing(/^.*\n|"\w+":[^,{[]*,/gm, (line, draw) => line.repeat(2 * draw(2))),
];

function lengthened(text: string, draw: Draw, { longest = longCharacters }: Parser): string {
  const at = draw(text.length + 1);
  const lineStart = text.lastIndexOf('\n', at) + 1;
  const line = text.slice(lineStart, text.indexOf('\n', lineStart) + 1);
  const way = draw(4);
  const piece =
    [pick(signs, draw), text.slice(at, at + 1), text.slice(at, at + 1 + draw(12)), line][way] || ' ';
  const place = way === 3 ? lineStart : at;
  return spliced(
    text,
    place,
    place,
    piece.repeat(Math.ceil(longest / piece.length)) + pick(['', 'x', '\r'], draw),
  );
}

/** The input with this number: a valid one after one to three mutations. */
export function mutatedInput(parser: Parser, number: number): string {
  // Mulberry32.
  let state = Math.imul(number + 1, 0x9e37_79b1) ^ parser.name.length;
  const draw: Draw = (limit) => {
    state = (state + 0x6d2b_79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % limit;
  };
  let text = pick(parser.seeds, draw);
  if (number % longEvery === longEvery - 1) return lengthened(text, draw, parser);
  for (let left = pick([1, 1, 2, 3], draw); left > 0; left -= 1)
    text = pick(mutations, draw)(text, draw, parser);
  return text;
}
