// The variables with which a run starts a server that was started by hand. Pure.
//
// The environment of the process is the only evidence of what the operator's shell had. But it also has what the scripts have
// exported: `zkEnv.sh` puts the heap in front of `SERVER_JVMFLAGS`. Passed on, such a value would override the edited files.

import { hasSecret } from '../../../model/secrets.js';
import { type ServerProcess, variableIn } from '../../../servers/member/discover/server-process.js';
import { heapBytesOf } from '../../../servers/member/heap-size.js';
import { overwrittenVariables } from '../../../servers/member/next-start/next-options.js';
import { optionValue } from '../../../servers/member/next-start/option-values.js';
import {
  defaultHeaps,
  optionsIn,
  type StartFile,
  statementsIn,
} from '../../../servers/member/next-start/start-files.js';

/** `kafka`: with `zookeeper-server-start`. `command`: with Java itself, or with a script that was not found. */
export type ManualKind = 'zkServer.sh' | 'kafka' | 'command';

/** `NAME=value` of each variable. */
export function startEnvironment(server: ServerProcess, kind: ManualKind): readonly string[] {
  if (kind === 'command') return neededEnvironment(server.environment, '');
  // Only `zkServer.sh` reads `java.env`.
  const javaEnv = kind === 'zkServer.sh' ? server.javaEnv : '';
  const own = withoutExported(server, kind, `${javaEnv}\n${server.scriptText ?? ''}`);
  return withNewJava(neededEnvironment(withNewLogin(own, server), javaEnv), server.newJavaHome);
}

const optionVariable = /^(\w*JVMFLAGS|KAFKA_\w*OPTS)=([^]*)$/;

function statementsOf(text: string): ReturnType<typeof statementsIn> {
  const file: StartFile = {
    path: '',
    age: 'unchanged',
    text: text.replaceAll(/(?:^|\s)#.*|.*CLIENT_JVMFLAGS=.*/gm, ''),
  };
  return statementsIn([file]);
}

/**
 * The environment without the Java options that the scripts have given it.
 *
 * After an edit, nothing shows what the scripts had before. The start then gets what a new login would give it, and the plan lists
 * each option that it loses. A heap stays unless the scripts set one.
 */
function withoutExported(server: ServerProcess, kind: ManualKind, scripts: string): readonly string[] {
  const statements = statementsOf(scripts);
  const written = optionsIn(statements).map(({ word }) => word);
  const chosen = written.filter((word) => !defaultHeaps.includes(word));
  const ofLogin = optionsIn(statementsOf(server.loginText ?? '')).map(({ word }) => word);
  const isEdited = server.edited?.includes('script') === true;
  const prependsHeap = server.scriptText?.includes('-Xmx${ZK_SERVER_HEAP') === true;
  const hasNewOption = chosen.some((word) => !server.arguments.includes(word));
  const isExported = (word: string, name: string): boolean => {
    if (ofLogin.includes(word)) return false;
    if (/^-Xm[sx]/.test(word)) return isFormerHeap(word, written, isEdited);
    // Kafka's manual has operators type `KAFKA_OPTS`. If the edit has added an option, it need not have removed one.
    const mayBeTyped = kind === 'kafka' && hasNewOption && statements.every((one) => one.name !== name);
    return isEdited && !mayBeTyped;
  };
  return server.environment.flatMap((variable) => {
    const [, name, value = ''] = optionVariable.exec(variable) ?? [];
    if (name === undefined) return variable;
    const inherited = name === 'SERVER_JVMFLAGS' && prependsHeap ? value.replace(/^-Xmx\d+m\b/, '') : value;
    const kept = inherited.split(/\s+/).filter((word) => word !== '' && !isExported(word, name));
    return kept.length === 0 ? [] : `${name}=${kept.join(' ')}`;
  });
}

/** Up to 0.4.0, a restart passed the heap on. So one below that of the scripts is a former one, also without an edit. */
function isFormerHeap(word: string, written: readonly string[], isEdited: boolean): boolean {
  const flag = word.startsWith('-Xms') ? '-Xms' : '-Xmx';
  const own = written.filter((one) => one.startsWith(flag));
  if (own.some((one) => optionValue(one).value === optionValue(word).value)) return true;
  const chosen = heapBytesOf(
    own.filter((one) => !defaultHeaps.includes(one)),
    flag,
  );
  if (chosen === undefined) return false;
  return isEdited || defaultHeaps.includes(word) || (heapBytesOf([word], flag) ?? 0) < chosen;
}

/** After a new login, the operator's own start would have the values of an edited profile. Only a plain value is known. */
function withNewLogin(
  environment: readonly string[],
  { loginText = '', edited = [], environment: present }: ServerProcess,
): readonly string[] {
  if (!edited.includes('login')) return environment;
  const values = new Map(
    statementsOf(loginText).flatMap(({ name, value }) => {
      const plain = /^(["']?)([^"'$`\\;]*)\1$/.exec(value)?.[2];
      return plain === undefined || variableIn(present, name) === plain ? [] : [[name, plain] as const];
    }),
  );
  return [
    ...environment.filter((text) => !values.has(text.slice(0, text.indexOf('=')))),
    ...[...values].map(([name, value]) => `${name}=${value}`),
  ];
}

/** A script takes its Java from `JAVA_HOME`. After a new login, the operator's own start would have the new value. */
function withNewJava(environment: readonly string[], javaHome: string): readonly string[] {
  if (javaHome === '') return environment;
  return [...environment.filter((text) => !text.startsWith('JAVA_HOME=')), `JAVA_HOME=${javaHome}`];
}

/** Variables that a start needs besides those of `isRead`. `zkServer.sh` names its log after `USER`. */
const neededVariable =
  /^(?:PATH|HOME|USER|LANG|LC_\w+|TZ|TMPDIR|LD_\w+|KRB5\w*|MALLOC_ARENA_MAX|\w+_JVMFLAGS)=/;

/** The variables of the running server that its next start needs. `javaEnv`: the text of `java.env`. */
function neededEnvironment(environment: readonly string[], javaEnv: string): readonly string[] {
  const isSetAgain = setsOption(javaEnv);
  return (
    environment
      // Exported functions of Bash have names that `sh` refuses. Each host has its own `HOSTNAME`.
      .filter((text) => /^(?!(?:ZOOCFG|ZOOCFGDIR|ZOOBINDIR|HOSTNAME)=)[a-z_]\w*=/i.test(text))
      .filter((text) => neededVariable.test(text) || isRead(text, javaEnv))
      .map((text) => withoutFormerSecrets(text, javaEnv))
      .map((text) => withoutRepeats(text, isSetAgain))
      // A secret that nothing reads is left out. One that is read makes `manualStartOf` refuse the server.
      .filter((text) => !hasSecret(text) || isRead(text, javaEnv))
  );
}

/** The variable without the passwords that `java.env` has changed or removed since the start of the server. */
function withoutFormerSecrets(variable: string, javaEnv: string): string {
  const [, name = '', value = ''] = /^(\w*JVMFLAGS)=([^]*)$/.exec(variable) ?? [];
  if (name === '') return variable;
  const words = value.split(/\s+/);
  const isOverwritten = overwrittenVariables(javaEnv).includes(name);
  const ownLines = javaEnv.split('\n').filter((line) => new RegExp(`\\b${name}=`).test(line));
  const newer = wordsIn(ownLines.join('\n')).filter((word) => !words.includes(word));
  const isFormer = (word: string): boolean =>
    hasSecret(word) && (isOverwritten || newer.some((other) => other.split('=')[0] === word.split('=')[0]));
  return `${name}=${words.filter((word) => !isFormer(word)).join(' ')}`;
}

/** Whether Java, the scripts of ZooKeeper or Kafka, or `java.env` read this variable. */
function isRead(variable: string, javaEnv: string): boolean {
  const name = variable.slice(0, variable.indexOf('='));
  return (
    /^(?:_?JAVA|JDK|JVM|SERVER_JVM|ZK|ZOO|JMX|KAFKA|(?:CLASSPATH|LOG_DIR|EXTRA_ARGS)$)/.test(name) ||
    new RegExp(`\\$\\{?${name}\\b`).test(javaEnv)
  );
}

/** The words of `java.env` that can be Java options of the server. */
function wordsIn(javaEnv: string): readonly string[] {
  return javaEnv
    .replace(/^[ \t]*(?:#|(?:export[ \t]+)?CLIENT_JVMFLAGS=).*/gm, '')
    .replace(/["']/g, '')
    .split(/\s+/)
    .map((word) => word.replace(/^\w+=/, ''));
}

/** Whether `java.env` sets a Java option of the server. The value can come from a variable or a command. */
function setsOption(javaEnv: string): (option: string) => boolean {
  const words = wordsIn(javaEnv);
  const computed = words.flatMap((word) => /^(-[^=]+=).*[$`]/.exec(word)?.[1] ?? []);
  return (option) => words.includes(option) || computed.some((name) => option.startsWith(name));
}

/**
 * Some versions of `zkServer.sh` put the same jars or Java options in front of `CLASSPATH` and `JVMFLAGS` at
 * each start. Without this function, the variables would grow with every restart.
 */
function withoutRepeats(text: string, isSetAgain: (option: string) => boolean): string {
  if (text.startsWith('CLASSPATH='))
    return `CLASSPATH=${[...new Set(text.slice('CLASSPATH='.length).split(':'))].join(':')}`;
  const [, name = '', value = ''] = /^(\w*JVMFLAGS)=([^]*)$/.exec(text) ?? [];
  if (name === '') return text;
  const words = value.split(/\s+/).filter((word) => word !== '' && !isSetAgain(word));
  return `${name}=${[...new Set(words.reverse())].reverse().join(' ')}`;
}
