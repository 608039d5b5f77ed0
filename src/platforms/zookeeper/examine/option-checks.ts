// Finds the changes of the Java options and of the unit with which the next start would fail. Pure.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { bytesWords, formatList } from '../../../model/wording.js';
import { effectiveSettings } from '../../../servers/member/read-server.js';
import { bufferBytesOf } from '../../../servers/checks/data/large-transactions.js';
import type { PlainMember } from './plain-member.js';

export function optionFindings(members: readonly PlainMember[]): readonly MemberFinding[] {
  return members.flatMap((member) => {
    const { address, next, startFacts } = member;
    const { files, missing } = next;
    if (startFacts.unitFault !== undefined) {
      const seen = `systemd would refuse its changed unit: ${startFacts.unitFault}`;
      return [memberFinding('options-fail', address, seen, 'correct the unit or its drop-in')];
    }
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
    return fault === undefined ? [] : [memberFinding('options-fail', address, `${since}: ${fault}`, correct)];
  });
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
