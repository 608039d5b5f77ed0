// Judges how the Java options of the next start differ from those of the running server. Pure.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { hasSecret } from '../../../model/secrets.js';
import { bytesWords, formatList } from '../../../model/wording.js';
import { effectiveSettings, restartRemedy } from '../../../servers/read/read-server.js';
import { optionName } from '../../../servers/read/next-options.js';
import { bufferBytesOf } from '../../../servers/examine/large-transactions.js';
import type { PlainMember } from './plain-member.js';

export function optionFindings(members: readonly PlainMember[]): readonly MemberFinding[] {
  return members.flatMap((member) => {
    const { address, next } = member;
    const { files, added, dropped, missing } = next;
    const [path] = missing;
    if (path !== undefined) {
      const seen = `${path} does not exist, but the option -javaagent of its next start names it`;
      return [memberFinding('program-missing', address, seen, `restore ${path}, or correct that option`)];
    }
    const since = `${formatList(files)} ${files.length === 1 ? 'has' : 'have'} changed since its start`;
    const correct = `correct ${formatList(files)}`;
    if (next.source === 'files' && next.missingJava !== undefined)
      return [
        memberFinding(
          'program-missing',
          address,
          `${since}: JAVA_HOME leads to ${next.missingJava}, which does not exist`,
          correct,
        ),
      ];
    const fault = next.source === 'files' ? (next.javaFault ?? bufferFault(member, members)) : undefined;
    if (fault !== undefined) return [memberFinding('options-fail', address, `${since}: ${fault}`, correct)];
    if (added.length + dropped.length === 0) return [];
    if (next.source === 'command-line') {
      const seen = `${since}, and names ${shown(added)}. A run would start the server with its present options`;
      return [
        memberFinding(
          'options-changed',
          address,
          seen,
          'if your script reads that file, check these options',
        ),
      ];
    }
    const changes = [
      ...(added.length === 0 ? [] : [`gets ${shown(added)}`]),
      ...(dropped.length === 0 ? [] : [`loses ${shown(dropped)}`]),
    ];
    const seen = `${since}: its next start ${changes.join(', and ')}`;
    return [
      memberFinding('options-changed', address, seen, restartRemedy(address, 'if you want that, try it')),
    ];
  });
}

/** So many options fit into a line or two. */
const shownOptions = 4;

function shown(options: readonly string[]): string {
  const words = options.map((option) => (hasSecret(option) ? `${optionName(option)}=…` : option));
  const further = words.length - shownOptions;
  return words.slice(0, shownOptions).join(' ') + (further > 0 ? ` and ${further} more` : '');
}

function bufferBytes(options: readonly string[]): number {
  return bufferBytesOf(effectiveSettings(options, []));
}

/** If all members get the lower limit, the operator wants it. The check of the transaction logs then uses that limit. */
function bufferFault(
  { host, next, service }: PlainMember,
  members: readonly PlainMember[],
): string | undefined {
  const limitBytes = bufferBytes(next.all);
  const isLower = (options: readonly string[]): boolean => limitBytes < bufferBytes(options);
  const fitsAll = (service.dataBytes ?? Infinity) <= limitBytes;
  if (fitsAll || !isLower(host.options) || !members.some((other) => isLower(other.next.all)))
    return undefined;
  return `jute.maxbuffer falls from ${bytesWords(bufferBytes(host.options))} to ${bytesWords(limitBytes)}, so the server would not load a larger znode`;
}
