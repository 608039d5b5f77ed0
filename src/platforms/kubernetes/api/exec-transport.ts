// Runs commands in the container of a server, by `kubectl exec`.

import { randomBytes } from 'node:crypto';
import { unwrapOutputs, wrapCountedCommand, wrapForOptions } from '../../../remote/ssh-command.js';
import type { CommandOptions, CommandResult, Transport } from '../../../remote/transport.js';
import type { SetPlace } from '../cluster-file.js';
import { apiAccess } from './api-access.js';
import { withReceipt } from './exec-receipt.js';
import { explainKubectl } from './kubectl.js';

/**
 * A host is a pod, or a name that begins with it. The command travels on the standard input, as over SSH, so the audit log of
 * the API server does not get it.
 */
export function execTransport(place: SetPlace, container: string): Transport {
  return {
    run: async (host, command, options): Promise<CommandResult> => {
      const [pod = ''] = host.split('.');
      const mark = `succession-${randomBytes(8).toString('hex')}`;
      const target = [`pod/${pod}`, `--container=${container}`];
      const exec = (wrapped: ReturnType<typeof wrapForOptions>, streams: Partial<CommandOptions> = {}) =>
        apiAccess(place).run({
          ...options,
          ...streams,
          args: ['exec', '--stdin', ...target, '--', '/bin/sh', '-c', wrapped.command],
          heldBack: { first: '', until: wrapped.until },
          stdin: wrapped.payload,
        });
      const hasCountedStreams =
        (options.input === undefined ? options.output : options.inputBytes) !== undefined;
      const counted = hasCountedStreams ? wrapCountedCommand(mark, command, options) : null;
      const end =
        counted === null
          ? { ...(await exec(wrapForOptions('none', mark, command, options))), isWhole: true }
          : await withReceipt(options, counted.last, (streams) => exec(counted, streams));
      const opened = unwrapOutputs(mark, end.stdout, end.stderr);
      if (opened.kind === 'exited' && end.isWhole) return opened;
      if (end.kind === 'unknown') return end;
      if (opened.kind !== 'waiting')
        return {
          kind: 'unknown',
          cause: 'lost',
          reason: `the connection to ${pod} broke while the command ran`,
        };
      if (/\/bin\/sh.*(?:no such file|not found)/i.test(end.stderr))
        return { kind: 'unknown', reason: `the container ${container} has no /bin/sh` };
      const { cause, reason } = explainKubectl(end.stderr);
      return { kind: 'unknown', cause: cause === 'forbidden' ? 'authentication' : 'unreachable', reason };
    },
    close: () => Promise.resolve(),
  };
}
