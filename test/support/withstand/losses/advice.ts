// An operator who knows nothing about the fault, and types only the commands that Succession prints.

/** What a command has printed, and whether it has ended with status 0. */
export interface Answer {
  readonly isDone: boolean;
  /** The commands that it offers, in their order, without `succession`. */
  readonly offered: readonly string[];
  /** The code of its failure. After another failure, the operator types a command again. */
  readonly code?: string | undefined;
}

/** More commands than any way needs: a stop, a refusal in each direction, the end of the run, and a repair. */
const patience = 12;

/**
 * Types the first offered command that this operator has not typed yet, until a command succeeds and offers nothing.
 * `look` is `succession status`, which ends each way. Returns the typed commands, and whether the way has an end.
 */
export async function followAdvice(
  first: Answer,
  type: (command: string) => Promise<Answer>,
  look: () => Promise<Answer>,
): Promise<{ readonly typed: readonly string[]; readonly isAtEnd: boolean }> {
  const typed: string[] = [];
  let tried: string[] = [];
  let answer = first;
  while (typed.length < patience) {
    if (answer.offered.every((command) => tried.includes(`${command} ${answer.code}`))) answer = await look();
    if (answer.isDone && answer.offered.length === 0) return { typed, isAtEnd: true };
    const command = answer.offered.find((one) => !tried.includes(`${one} ${answer.code}`));
    if (command === undefined) break;
    typed.push(command);
    // The end of a run frees the lock, so a plan that was refused can work now.
    tried = [
      ...tried.filter((one) => !command.startsWith('runs') || !one.startsWith('apply')),
      `${command} ${answer.code}`,
    ];
    answer = await type(command);
  }
  return { typed, isAtEnd: false };
}

/** The values of one option in a command. */
export function valuesOf(command: string, option: string): readonly string[] {
  const words = command.split(' ');
  return words.filter((_, index) => words[index - 1] === option);
}
