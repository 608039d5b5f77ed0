// Each parser of external input gets mutated inputs. It must return a result or a refusal, within limits of time and memory.

import { afterAll, expect, test } from 'vitest';
import { foundInputs } from './found.js';
import { limitedThread } from './limited.js';
import { mutatedInput } from './mutate.js';
import { parsers } from './parsers/all.js';
import { isSweep, sweepSeed } from '../../../support/all-cases.js';

const inputs = isSweep ? 20_000 : 500;
const first = (sweepSeed ?? 0) * inputs;

/** Long repetitions are written as `«piece»×count`. */
function shortened(text: string): string {
  return JSON.stringify(
    text
      .replace(/([^]{1,200}?)\1{20,}/, (all, piece: string) => `«${piece}»×${all.length / piece.length}`)
      .slice(0, 3000),
  );
}

/** Defines the tests of every second parser. The limit of time counts a whole process, so each core needs a file of its own. */
export async function testMutations(title: string, half: 0 | 1): Promise<void> {
  const thread = await limitedThread('real-thread.ts');
  afterAll(() => thread.end());
  const own = new Map(
    parsers.filter((_, index) => index % 2 === half).map((parser) => [parser.name, parser]),
  );

  test.for([...own])(
    title,
    // The limits are those of the thread. This one only ends a parser that waits for ever.
    { timeout: 600_000 },
    async ([name, parser], { annotate, task }) => {
      const { seeds } = parser;
      expect(await thread.run({ name, inputs: seeds })).toMatchObject({ faults: [], accepted: seeds.length });
      const { tried, accepted, faults, processorMs } = await thread.run({ name, inputs, first });
      task.meta.tally = { row: 'Inputs', tries: tried, failures: faults.length, lostWrites: 0 };
      expect(
        faults.map(
          ({ number, error }) => `${error}: ${number} ${shortened(mutatedInput(parser, first + number))}`,
        ),
      ).toEqual([]);
      expect(tried).toBe(inputs);
      // Otherwise the inputs would test only the first check of the parser.
      expect(accepted).toBeGreaterThan(inputs / 100);
      await annotate(`${tried} inputs, ${accepted} accepted, ${Math.round(processorMs)} ms`);
    },
  );

  test.for(foundInputs.filter(([name]) => own.has(name)))(
    'an input that once failed: %s, %s',
    { timeout: 600_000 },
    async ([name, , input]) => {
      expect(await thread.run({ name, inputs: [input] })).toMatchObject({ tried: 1, faults: [] });
    },
  );
}
