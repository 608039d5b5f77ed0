// Finds the Java options in the text of the files that a start reads: shell, units, and the settings of supervisord. Pure.
//
// Nothing runs these files: they are the operator's, and can have effects. So a value that a command computes stays unknown.

/** `touched`: its content can be as it was, for example after a `chown`. */
export type FileAge = 'unchanged' | 'touched' | 'edited';

/** The text has no comments, and can contain passwords. */
export interface StartFile {
  readonly path: string;
  /** Since the start of the server. */
  readonly age: FileAge;
  readonly text: string;
}

export interface WrittenOption {
  readonly word: string;
  /** The newest of the file with the word, and those with its variables. */
  readonly file: StartFile;
  /** Whether only some starts get it, as within an `if`. */
  readonly isConditional: boolean;
  /** Whether the word itself stands in a script of the release. */
  readonly isOfRelease: boolean;
}

/** One line that counts. `name`: the variable or the key that it sets. Empty for another line. */
export interface Statement {
  readonly file: StartFile;
  readonly name: string;
  readonly value: string;
  readonly isConditional: boolean;
}

/** The lines of these files, without those that a later line replaces. */
export function statementsIn(files: readonly StartFile[]): readonly Statement[] {
  const ofSystemd = environmentFiles(files);
  const all = withoutUnset(
    files.flatMap((file) => statementsOf(file, isReadByShell(file) && !ofSystemd.includes(file.path))),
    ofSystemd,
  );
  const replacedAt = new Map<string, number>();
  const keyOf = ({ file, name }: Statement): string => `${isUnit(file) ? 'unit' : file.path} ${name}`;
  for (const [index, statement] of all.entries())
    if (statement.name !== '' && !statement.isConditional && !usesItself(statement))
      replacedAt.set(keyOf(statement), index);
  return all.filter((statement, index) => index >= (replacedAt.get(keyOf(statement)) ?? 0));
}

/**
 * The variables of `Environment=` that a file of `EnvironmentFile=` sets too, each with the line that wins. systemd prefers
 * such a file even to a later drop-in (systemd.exec(5)).
 */
export function overriddenStatements(
  files: readonly StartFile[],
  statements: readonly Statement[],
): ReadonlyMap<Statement, Statement> {
  const ofUnit = statements.filter(({ file }) => isUnit(file));
  const ofFiles = environmentFiles(files)
    .flatMap((path) => statements.filter(({ file }) => file.path === path))
    .filter((one) => one.name !== '' && !one.isConditional && !usesItself(one));
  return new Map(
    ofUnit.flatMap((statement) => {
      const winner = ofFiles.findLast(({ name }) => name === statement.name);
      return winner === undefined ? [] : [[statement, winner] as const];
    }),
  );
}

function environmentFiles(files: readonly StartFile[]): readonly string[] {
  const paths = files
    .filter(isUnit)
    .flatMap(({ text }) => [...text.matchAll(/^[ \t]*EnvironmentFile[ \t]*=[ \t]*-?(.*)$/gm)])
    .map(([, path = '']) => path.trim());
  // An empty value clears the list.
  return paths.slice(paths.lastIndexOf('') + 1);
}

/**
 * An empty `Environment=` removes the earlier variables of the unit. `UnsetEnvironment=` removes variables of the unit and of its
 * environment files, wherever it stands (systemd.exec(5)).
 */
function withoutUnset(all: readonly Statement[], ofSystemd: readonly string[]): readonly Statement[] {
  const isKey = (key: string) => (one: Statement) => isUnit(one.file) && one.name === key;
  const resetAt = all.findLastIndex(isKey('Environment'));
  const lists = all.filter(isKey('UnsetEnvironment')).map(({ value }) => value);
  const unset = lists.slice(lists.lastIndexOf('') + 1).flatMap(unitWords);
  return all.filter((statement, index) => {
    const { file, name, value } = statement;
    if (name === 'ExecStart' || !(isUnit(file) || ofSystemd.includes(file.path))) return true;
    if (isUnit(file) && (index <= resetAt || name === 'UnsetEnvironment')) return false;
    return !unset.includes(name) && !unset.includes(`${name}=${value}`);
  });
}

/** Whether a line of the operator runs or includes a file that is none of these, for example through a variable. */
export function callsUnreadScript(files: readonly StartFile[]): boolean {
  const read = new Set(files.map(({ path }) => nameOf(path)));
  return files
    .filter((file) => !isReleaseScript(file))
    .flatMap(({ text }) => text.replaceAll(/["']/g, '').split(/[\n;&|]/))
    .flatMap((command) => {
      const words = command.trim().split(/[\s=]+/);
      return words.filter(
        (word, index) => word.endsWith('.sh') || ['.', 'source'].includes(words[index - 1] ?? ''),
      );
    })
    .some((path) => !read.has(nameOf(path)) && !isReleaseScript({ path: `/${path}` }));
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function isReadByShell({ path }: StartFile): boolean {
  return /(?:\bjava\.env|\.sh)$/.test(path);
}

/** A drop-in replaces the values of its unit. */
function isUnit({ path }: StartFile): boolean {
  return /\.service(?:\.d\/[^/]*)?$/.test(path);
}

function usesItself({ name, value }: Statement): boolean {
  return value.includes(`$${name}`) || value.includes(`\${${name}`);
}

function statementsOf(file: StartFile, isShell: boolean): readonly Statement[] {
  let depth = 0;
  const lines = file.text.replaceAll('\r', '').replaceAll('\\\n', ' ').split('\n');
  return lines.flatMap((untrimmed) => {
    const line = untrimmed.trim();
    const opens = /^(?:if|case|for|while|until)\s/.test(line);
    const isConditional = depth > 0 || opens || /^(?:\[|test\s)/.test(line);
    depth = Math.max(0, depth + Number(opens) - Number(/(?:^|; ?)(?:fi|esac|done)\b/.test(line)));
    const assignments = isUnit(file)
      ? unitAssignments(line)
      : assignmentsIn(isShell ? asShellReads(line) : line);
    return assignments.map((one) => ({ file, isConditional, ...one }));
  });
}

type Assignment = Pick<Statement, 'name' | 'value'>;

function assignmentsIn(line: string): readonly Assignment[] {
  const [, name = '', plus = '', value = line] = /^(?:export +)?(\w+)(\+?)=(.*)$/.exec(line) ?? [];
  return [{ name, value: plus === '' ? value : `$${name} ${value}` }];
}

/** Without quotes, the shell takes the second option of `JVMFLAGS=-Xmx1g -Da=b` for a command. Only `export` keeps the first. */
function asShellReads(line: string): string {
  const [, assignment, exported] = /^((export +)?\w+=-[^\s"'$`\\(]+)\s+-/.exec(line) ?? [];
  if (assignment === undefined) return line;
  return exported === undefined ? '' : assignment;
}

/** systemd allows blanks around the `=` of a key, and drops each word of `Environment=` that is no assignment. */
function unitAssignments(line: string): readonly Assignment[] {
  const [, name = '', value = ''] = /^(\w+)\s*=\s*(.*)$/.exec(line) ?? [];
  if (name === 'Environment' && value !== '')
    return unitWords(value)
      .flatMap(assignmentsIn)
      .filter((one) => one.name !== '');
  return ['Environment', 'UnsetEnvironment', 'ExecStart'].includes(name) ? [{ name, value }] : [];
}

function unitWords(value: string): readonly string[] {
  return (value.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) => word.replaceAll(/["']/g, ''));
}

/** Apache's `zkEnv.sh` and Bitnami's image make `-Xmx` of these, in megabytes. */
const heapVariables = ['ZK_SERVER_HEAP', 'ZOO_HEAP_SIZE'];

/** `curl -XGET` and `sed -Dx` have none. A quote within a word ends what is known of it. */
const optionWord =
  /(?<![^\s"'=])-(?:D[\w-]+[.=]|X(?:m[xsn]|ss|X:|log|share|verify|debug|runjdwp)|javaagent:)[^\s"'\\;]*(?=$|[\s;]|["'](?:$|[\s,;"']))/g;

const ages: readonly FileAge[] = ['unchanged', 'touched', 'edited'];

/** In the order of the files. */
export function optionsIn(statements: readonly Statement[]): readonly WrittenOption[] {
  const variables = new Map(
    statements.flatMap((one) => (one.name === '' || usesItself(one) ? [] : [[one.name, one] as const])),
  );
  return statements.flatMap((statement) => {
    const { name, value } = statement;
    const words = heapVariables.includes(name)
      ? [`-Xmx${unquoted(value)}m`]
      : (value.match(optionWord) ?? []);
    return words
      .map((word) => withVariables(word, statement, variables))
      .filter(({ word }) => !/[$`%]|=$|^-Xmxm$/.test(word));
  });
}

export function unquoted(value: string): string {
  return value.replace(/;.*/, '').trim().replaceAll(/["']/g, '');
}

function withVariables(
  written: string,
  statement: Statement,
  variables: ReadonlyMap<string, Statement>,
): WrittenOption {
  let { file, isConditional } = statement;
  const valueOf = (whole: string, plain?: string, braced?: string, usual?: string): string => {
    const variable = variables.get(plain ?? braced ?? '');
    // The environment of the start can have the variable.
    isConditional ||= variable?.isConditional ?? true;
    if (variable === undefined) return usual ?? whole;
    if (ages.indexOf(variable.file.age) > ages.indexOf(file.age)) file = variable.file;
    const value = unquoted(variable.value);
    return /\s/.test(value) ? whole : value;
  };
  const word = written.replaceAll(/\$(\w+)|\$\{(\w+)(?::?[-=]([^${}]*))?\}/g, valueOf);
  return { word, file, isConditional, isOfRelease: isReleaseScript(statement.file) };
}

/** The scripts of Apache and Kafka give a server these, unless something else sets its heap. */
export const defaultHeaps: readonly string[] = ['-Xmx1000m', '-Xmx512M', '-Xms512M', '-Xmx256M'];

/** Whether it is a script that ZooKeeper or Kafka ships. Operators edit these too. */
export function isReleaseScript({ path }: Pick<StartFile, 'path'>): boolean {
  return /\/(?:zkServer\.sh|zkEnv\.sh|kafka-run-class[^/]*|zookeeper-server-start[^/]*)$/.test(path);
}
