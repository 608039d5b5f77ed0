// Finds the Java options of the next start of a running server. Pure.
//
// The evidence is the text of the files that a start reads, and only if one of them has changed since the server started.

import * as z from 'zod';
import { printed } from '../../host/run-script.js';
import { invalidJavaOption } from './invalid-java-options.js';
import { isSameOption, optionsInForce, optionValue } from './option-values.js';
import {
  callsUnreadScript,
  defaultHeaps,
  isReleaseScript,
  optionsIn,
  overriddenStatements,
  type StartFile,
  type Statement,
  statementsIn,
  unquoted,
  type WrittenOption,
} from './start-files.js';

/** `AGE PATH`, and the text in the further lines. */
const startFileSchema = z
  .string()
  .transform((record) => /^(?<age>\w+) (?<path>.*)\n?(?<text>[^]*)$/.exec(record)?.groups)
  .pipe(z.object({ age: z.enum(['unchanged', 'touched', 'edited']), path: z.string(), text: z.string() }));

/** What read-options.sh prints. The texts can contain passwords. */
export const optionFilesSchema = z.object({
  /** The files of the start, in the order in which it reads them. Usually empty if none has changed. */
  startFile: printed.texts.pipe(z.array(startFileSchema)),
  /** The command and the variables that systemd has loaded. Absent: they are those in the files of the unit. */
  loadedUnit: printed.text.optional(),
  /** Why systemd would refuse the changed unit. */
  unitFault: printed.text.optional(),
  /** Files of Java agents that do not exist, as their options name them. */
  missingFile: printed.texts,
  /** The name of an option `-XX` in the changed files that the Java of the server refuses. */
  unknownOption: printed.text.optional(),
  /** The Java of a `JAVA_HOME` in the changed files, if it does not exist. */
  missingJava: printed.text.optional(),
  /** Whether `zoo.cfg` was written after the start of the server. */
  hasNewSettings: printed.flag.default(false),
  /** The jars of ZooKeeper that the server has open, and those that its class path leads to now. */
  openJar: printed.texts,
  nextJar: printed.texts,
  /** The Java that runs, and the one that the name of its program leads to now. */
  openJava: printed.text.optional(),
  nextJava: printed.text.optional(),
  /** In a pod: the variables of its container that have Java options. */
  podVariables: printed.text.default(''),
});

/** The variables and the command of a container, by name. The command has the name `command`. */
export type ContainerValues = ReadonlyMap<string, string>;

/** What the present container was created with, and what the next one would get. */
export interface StartDefinition {
  /** Such as the path of a Compose file. */
  readonly source: string;
  readonly former: ContainerValues;
  readonly next: ContainerValues;
  readonly image?: { readonly former: string; readonly next: string };
  /** As in `ProcessComparison`. */
  readonly unread: readonly string[];
  readonly obstacles: readonly string[];
}

/** An option that the next start gets, changes or loses. */
export interface OptionChange {
  /** The option that counts now, and the one that will. Null: none. */
  readonly running: string | null;
  readonly asked: string | null;
  readonly source: string;
  readonly isCertain: boolean;
}

/** How the next start differs from the running server. */
export interface NextOptions {
  /** The files of the start that have changed since, and their text. */
  readonly files: readonly string[];
  readonly changedText: string;
  readonly changes: readonly OptionChange[];
  /** The variables that a unit or a drop-in at `path` sets in vain, because the file `winner` gives them another value. */
  readonly overridden: readonly { readonly name: string; readonly path: string; readonly winner: string }[];
  /** All options of the next start. */
  readonly all: readonly string[];
  /** The files of agents that the next start needs, and that do not exist. */
  readonly missing: readonly string[];
  readonly missingJava: string | undefined;
  /** Why Java would not start with the options in `files`. */
  readonly javaFault: string | undefined;
  /** Where a start by a run gets its options. With `command-line`, only the operator's own script can use the files. */
  readonly source: 'files' | 'command-line';
}

/** How a run starts the server. */
interface Start {
  readonly command: string;
  readonly isRepeated: boolean;
  /** In a container, scripts of the image add options that no file shows. */
  readonly isInImage?: boolean;
  readonly definition?: StartDefinition | null;
}

type OptionFiles = Pick<z.infer<typeof optionFilesSchema>, 'startFile' | 'missingFile'> &
  Partial<z.infer<typeof optionFilesSchema>>;

export function nextOptionsOf(running: readonly string[], read: OptionFiles, start: Start): NextOptions {
  const { command, isRepeated, definition = null } = start;
  const files = [...(definition === null ? [] : definitionAsFiles(definition)), ...read.startFile];
  const changed = files.filter(({ age }) => age !== 'unchanged');
  const changedText = changed.flatMap((file) => (isReleaseScript(file) ? [] : file.text)).join('\n');
  const stated = statementsIn(files);
  const overridden = overriddenStatements(files, stated);
  const statements = stated.filter((statement) => !overridden.has(statement));
  const text = isRepeated
    ? command
    : [...statements.map(({ value }) => value), withoutOverwritten(command, changedText)].join('\n');
  const written = optionsIn(statements).filter(isOperatorsOption);
  const setAnew = [...newOptions(running, written, text), ...defaultHeap(running, statements, text, files)];
  const lost = lostOptions(running, text, read, start).filter((one) =>
    setAnew.every(({ running: replaced }) => replaced !== one.running),
  );
  const changes = [...setAnew, ...lost];
  const added = setAnew.flatMap(({ asked }) => asked ?? []);
  const ofChanged = written.flatMap(({ word, file }) => (file.age === 'unchanged' ? [] : word));
  return {
    files: [...new Set(changed.map(({ path }) => path))],
    changedText,
    changes,
    overridden: [...overridden]
      .filter(([own, winner]) => !isDefaultOfUnit(own) && unquoted(own.value) !== unquoted(winner.value))
      .map(([{ name, file }, winner]) => ({ name, path: file.path, winner: winner.file.path })),
    all: isRepeated
      ? running
      : [...running.filter((option) => lost.every((one) => one.running !== option)), ...added],
    missingJava: read.missingJava,
    javaFault: invalidJavaOption({
      text: changedText,
      written: ofChanged,
      added: ofChanged.filter((word) => !running.some((option) => isSameOption(option, word))),
      unknownOption: read.unknownOption,
    }),
    source: isRepeated ? 'command-line' : 'files',
    missing: read.missingFile.filter((path) => text.includes(path)),
  };
}

/** Many units have defaults that an environment file is meant to override. */
function isDefaultOfUnit({ file }: Statement): boolean {
  return file.path.endsWith('.service') && file.age !== 'edited';
}

/** The variables that keep their value are one file, and the others a second one. No shell reads them. */
function definitionAsFiles({ source: path, former, next }: StartDefinition): readonly StartFile[] {
  const lines = (isNew: boolean): string =>
    [...next]
      .filter(([name, value]) => (former.get(name) !== value) === isNew)
      .map(([name, value]) => `${name}= ${value.replaceAll(/\s+/g, ' ')}`)
      .join('\n');
  const hasChanged = lines(true) !== '' || [...former.keys()].some((name) => !next.has(name));
  return [
    { path, age: 'unchanged', text: lines(false) },
    ...(hasChanged ? [{ path, age: 'edited', text: lines(true) } as const] : []),
  ];
}

/** An upgrade changes the scripts of a release, which have options for many cases. */
function isOperatorsOption({ word, isOfRelease, isConditional }: WrittenOption): boolean {
  return !isOfRelease || (/^-Xm[sx]/.test(word) ? !defaultHeaps.includes(word) : !isConditional);
}

/**
 * A value is new if a changed file has it and the process does not. It also counts if the process has it in vain, because of a
 * later value that nothing gives it any more. Example: `-Xmx192m -Xmx96m`, and no file has `-Xmx96m`.
 */
function newOptions(
  running: readonly string[],
  written: readonly WrittenOption[],
  text: string,
): readonly OptionChange[] {
  const inForce = optionsInForce(running);
  const names = new Set(written.map(({ word }) => optionValue(word).name));
  return [...names].flatMap((name) => {
    const present = inForce.get(name) ?? null;
    const values = written.filter(({ word }) => optionValue(word).name === name);
    const isLeftOver =
      present !== null && !text.includes(present) && !values.some(({ word }) => isSameOption(present, word));
    const wanted = values.filter(({ word, file }) =>
      running.some((option) => isSameOption(option, word)) ? isLeftOver : file.age !== 'unchanged',
    );
    const last = wanted.at(-1);
    if (last === undefined) return [];
    const isCertain =
      wanted.every(({ word }) => isSameOption(last.word, word)) &&
      wanted.some(({ file, isConditional }) => file.age === 'edited' && !isConditional);
    return [{ running: present, asked: last.word, source: last.file.path, isCertain }];
  });
}

/** If an edit has removed the heap, the script of the release gives the server its own. */
function defaultHeap(
  running: readonly string[],
  statements: readonly Statement[],
  text: string,
  files: readonly StartFile[],
): readonly OptionChange[] {
  const present = optionsInForce(running).get('heap');
  const edited = files.findLast(({ age }) => age === 'edited');
  const isSet = statements.some(
    ({ file, name, value }) => !isReleaseScript(file) && /-Xmx|HEAP/.test(name + value),
  );
  const own = optionsIn(statements).filter(({ word }) => word.startsWith('-Xmx'));
  const [usual] = own;
  if (present === undefined || edited === undefined || usual === undefined || isSet) return [];
  const stays =
    text.includes(present) ||
    /(?:'| )ZK_SERVER_HEAP=\d/.test(text) ||
    own.some(({ word }) => isSameOption(present, word) || !defaultHeaps.includes(word));
  return stays ? [] : [{ running: present, asked: usual.word, source: edited.path, isCertain: false }];
}

/** Scripts compute many options, so their absence from all texts proves little. These, an operator writes. */
const writtenByOperators =
  /^-(?:javaagent:|Djute\.|Djava\.security\.|Dzookeeper\.(?!log\.|root\.|jmx\.|datadir\.autocreate))/;

/** Scripts that Succession may not have found add these. */
const addedByScripts =
  /^-(?:Xm[sx]|Xlog|XX:\+HeapDumpOn|XX:OnOutOfMemory|D(?:zookeeper|kafka|log4j2?|com\.sun\.management|java\.rmi)\.)/;

/** The options of the process that no file has. That is certain if its former definition had them. */
function lostOptions(
  running: readonly string[],
  text: string,
  { startFile, loadedUnit = '' }: OptionFiles,
  { isInImage = false, definition = null }: Start,
): readonly OptionChange[] {
  const edited = startFile.findLast(({ age }) => age === 'edited')?.path;
  const former = [...(definition?.former.values() ?? []), loadedUnit].join('\n');
  const source = definition?.source ?? edited ?? 'its unit';
  const hasUnreadScripts = isInImage || callsUnreadScript(startFile);
  return [...optionsInForce(running).values()].flatMap((option): readonly OptionChange[] => {
    if (hasName(text, option)) return [];
    const change = { running: option, asked: null };
    if (former.includes(option) && !option.startsWith('-Xm')) return [{ ...change, source, isCertain: true }];
    const isOperators = writtenByOperators.test(option);
    const counts = isOperators || (!hasUnreadScripts && !addedByScripts.test(option));
    return edited !== undefined && counts
      ? [{ ...change, source: edited, isCertain: isOperators && !hasUnreadScripts }]
      : [];
  });
}

function hasName(text: string, option: string): boolean {
  const name = /^-javaagent|^[^=]*/.exec(option)?.[0] ?? option;
  return text
    .split(name)
    .slice(1)
    .some((rest) => !/^[\w.-]/.test(rest));
}

/** A start by hand passes on the variables of the running server, unless a file gives them another value. */
function withoutOverwritten(start: string, changedText: string): string {
  const names = overwrittenVariables(changedText);
  return start.replaceAll(/\b(\w+)=[^']*/g, (whole, name: string) => (names.includes(name) ? '' : whole));
}

/** The variables that these lines of shell give a new value, without their former one. */
export function overwrittenVariables(lines: string): readonly string[] {
  return [...lines.matchAll(/^[ \t]*(?:export[ \t]+)?(\w+)=(.*)$/gm)].flatMap(([, name = '', value = '']) =>
    value.includes(name) ? [] : [name],
  );
}
