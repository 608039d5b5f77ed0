// What `succession explain` says about a log, or about one line of it.

import * as z from 'zod';
import { messageSeverities, type MessageSeverity } from '../../model/message-severity.js';
import {
  type Block,
  type Document,
  list,
  paragraph,
  type Section,
  section,
  span,
  verbatim,
} from '../text/document.js';

const logCauseSchema = z.object({
  severity: z.enum(messageSeverities),
  cause: z.string(),
  words: z.string().describe('Fixed words of the message, to search the log for.'),
  remedy: z.string(),
  commands: z.array(z.object({ command: z.string(), purpose: z.string() })),
  count: z.number(),
  lastTime: z.string().nullable().describe('As the log spells it. Null if the message has no time.'),
  lastLine: z.number(),
});

/** `succession.log-explanation/1`: what `explain` prints for a log. */
export const logExplanationSchema = z.object({
  schema: z.literal('succession.log-explanation/1'),
  lines: z.number(),
  shortenedLines: z.number().describe('Lines so long that only both ends were read.'),
  causes: z.array(logCauseSchema).describe('The worst first.'),
  unknown: z
    .object({ count: z.number(), lastLines: z.array(z.number()) })
    .describe('Warnings and errors that Succession does not know.'),
});

export type LogCause = z.infer<typeof logCauseSchema>;
export type LogExplanation = z.infer<typeof logExplanationSchema>;

const severityWords: Readonly<Record<MessageSeverity, string>> = {
  error: 'Error',
  refusal: 'Client refused',
  warning: 'Warning',
  unclear: 'Unclear',
  harmless: 'Harmless',
};

const wholeLog = 'succession explain - < zookeeper.log';

export function logDocument(log: LogExplanation): Document {
  const isLine = log.lines === 1 && log.causes.length <= 1;
  const [worst] = log.causes;
  const gaps = section('Not explained', list(gapsIn(log)));
  if (worst === undefined) return { blocks: nothingKnown(log), sections: gaps };
  const next = section(
    'Next',
    list(
      worst.severity === 'harmless'
        ? []
        : [
            'A log shows the past. `status` shows the present, and changes nothing.',
            'If you have no cluster file yet: succession init HOST',
          ],
    ),
    ...(isLine ? [verbatim([`For the whole log: ${wholeLog}`])] : []),
  );
  if (isLine) return { ...causeSection(worst, isLine), sections: [...gaps, ...next] };
  return {
    blocks: [paragraph(`Lines read: ${log.lines}. Known causes: ${log.causes.length}, the worst first.`)],
    sections: [...log.causes.map((cause) => causeSection(cause, isLine)), ...gaps, ...next],
  };
}

function causeSection(
  { severity, cause, words, remedy, commands, count, lastTime, lastLine }: LogCause,
  isLine: boolean,
): Section {
  const when = `${count === 1 ? 'once,' : `${count} times, last`}${lastTime === null ? '' : ` at ${lastTime}`} in line ${lastLine}`;
  return {
    title: `${severityWords[severity]}: ${cause}.`,
    blocks: [
      list([
        ...(isLine ? [] : [[span('strong', 'Seen:'), ` "${words}", ${when}.`]]),
        [span('strong', 'What to do:'), ` ${remedy}.`],
      ]),
      ...(commands.length === 0 ? [] : [commandsBlock(commands.map(({ command }) => command))]),
    ],
  };
}

function commandsBlock(lines: readonly string[]): Block {
  return { kind: 'code', lines, isIndented: true };
}

function nothingKnown({ lines }: LogExplanation): readonly Block[] {
  if (lines === 0)
    return [
      paragraph(
        'The input is empty. If a program prints the log on its standard error, add 2>&1 before the pipe.',
      ),
    ];
  return [
    paragraph(
      `Succession knows no message in ${lines === 1 ? 'this line' : `these ${lines} lines`}. That does not mean that the server is healthy.`,
    ),
    paragraph('Give it the whole log of the server, not compressed, or check the members:'),
    commandsBlock([wholeLog, 'succession status', 'succession help something-is-broken']),
  ];
}

function gapsIn({ lines, unknown: { count, lastLines }, shortenedLines }: LogExplanation): readonly string[] {
  return [
    ...(count === 0 || lines === 1
      ? []
      : [`Warnings and errors that Succession does not know: ${count}. Read line ${lastLines.join(', ')}.`]),
    ...(shortenedLines === 0 ? [] : [`Lines so long that only both ends were read: ${shortenedLines}.`]),
  ];
}
