// What all operations share: the request is checked, connections are closed, and problems become results.

import * as z from 'zod';
import { schemaFaultWords, schemaFaults } from '../model/schema-faults.js';
import { joinLines } from '../model/visible.js';
import { plainPalette } from '../output/text/palette.js';
import { type TunnelNotice, withConnections } from '../servers/host/connections/connections.js';
import { withLimit } from '../time/limit.js';
import { problemLines, problemOf } from './explain-problem.js';
import { checkOperator, withGuardedEvents } from './guard-operator.js';
import type { OperationEvent, Operator } from './operator.js';
import { badInput, type Failed, refuseIfAborted } from './problem.js';
import { defaultHome, defaultOperatorName } from './state-folder.js';

/** Text of a request. It reaches journals and scripts that are read line by line. */
export const lineSchema = z.string().regex(/^\P{Cc}*$/u, 'contains a control character');

export const commonFields = {
  /** The folder of runs and labs. Default: `$XDG_STATE_HOME/succession`, as for the command line. */
  home: lineSchema.optional(),
  /** Stops the operation at once. A run that has begun is paused, and can be resumed. */
  signal: z.instanceof(AbortSignal).optional(),
};

export interface OperationContext {
  /** The folder of runs and labs. */
  readonly home: string;
  /** The operator's name, for the journal. */
  readonly by: string;
  readonly signal: AbortSignal;
  readonly operator: Operator;
  readonly emit: (event: OperationEvent) => void;
  /** Emits a note. */
  readonly say: (...lines: readonly string[]) => void;
  /** Emits a warning. */
  readonly warn: (...lines: readonly string[]) => void;
}

/**
 * Does the `work` of one operation. Rejects only for a bug, or with the error of one of the operator's
 * functions.
 */
export async function operate<Request extends z.output<z.ZodObject<typeof commonFields>>, Result>(
  schema: z.ZodType<Request>,
  given: unknown,
  operator: Operator,
  work: (context: OperationContext, request: Request) => Promise<Result>,
): Promise<Result | Failed> {
  try {
    const request = parseRequest(schema, given);
    checkOperator(operator);
    refuseIfAborted(request.signal);
    return await withGuardedEvents(operator, (guarded) =>
      // The operation gets its own signal, so that it leaves no listeners on the caller's.
      withLimit({ stop: request.signal }, ({ signal }) => {
        const context = operationContext(request.home, signal, guarded);
        return withConnections(
          () => work(context, request),
          (notice) => context.say(tunnelWords(notice)),
        );
      }),
    );
  } catch (error) {
    const problem = problemOf(error);
    if (problem === null) throw error;
    return { kind: 'failed', problem, message: joinLines(problemLines(problem, plainPalette)) };
  }
}

/** The schemas are strict: with a mistyped `dryrun`, `apply` would otherwise run the plan. */
function parseRequest<Request>(schema: z.ZodType<Request>, given: unknown): Request {
  const parsed = schema.safeParse(given);
  if (parsed.success) return parsed.data;
  const faults = schemaFaults(schema, given).map((fault) => `  ${schemaFaultWords(fault, 'It')}.`);
  throw badInput('The request is not valid:', ...faults);
}

/** The context of an operation. Without `home` it has the default state folder. */
export function operationContext(
  home: string | undefined,
  signal: AbortSignal,
  operator: Operator,
): OperationContext {
  const emit = (event: OperationEvent): void => void operator.onEvent?.(event);
  return {
    // `verify` needs no state folder, and works for a user who has no home folder.
    get home() {
      return home || defaultHome(process.env);
    },
    by: operator.name || defaultOperatorName(),
    signal,
    operator,
    emit,
    say: (...lines) => emit({ kind: 'note', lines }),
    warn: (...lines) => emit({ kind: 'warning', lines }),
  };
}

/** What the operator reads when an operation first needs an SSH tunnel. */
export function tunnelWords({ host, port }: TunnelNotice): string {
  return `This machine gets no direct connection to port ${port} of ${host}. Such ports are reached through SSH.`;
}

/** Calls `calculate`, which plans or proves, and tells the operator how far it is. */
export function calculating<T>(
  { emit }: Pick<OperationContext, 'emit'>,
  calculate: (onStage: (stage: number, stages: number) => void) => T,
): T {
  emit({ kind: 'calculation-began' });
  try {
    return calculate((stage, stages) => emit({ kind: 'proving', stage, stages }));
  } finally {
    emit({ kind: 'calculation-ended' });
  }
}
