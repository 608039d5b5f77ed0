// Whether a restart needs a new pod, or a new container does the same. A kept pod keeps its address, and so its clients' sessions.

import * as z from 'zod';
import type { Address } from '../../../model/ensemble.js';
import { oneLine } from '../../../model/visible.js';
import { shellFile } from '../../../remote/shell-file.js';
import { serverView } from '../../../servers/host/cluster-spec.js';
import { type HostClient, printed, readServer } from '../../../servers/host/run-script.js';
import { hostScript } from '../../../servers/member/host-script.js';
import { type ApiAnswer, apiPath, askApi } from '../api/kubectl.js';
import type { Pod } from '../api/objects.js';
import type { SetView } from '../api/read-set.js';
import { changeSince, podInputSchema, inputsOf, type PodInput, unseenInputOf } from './pod-inputs.js';
import { hasHold, hasOldTemplate, podState } from './pod-state.js';
import { type SetHosts, whyServersUnread } from './set-hosts.js';

/** `reason` completes "because …". */
export interface NewPodNeed {
  /**
   * - `template`, `changed`: only a new pod gets the change.
   * - `unseen`: that can be so. Another attempt would not tell either.
   * - `unanswered`: a question has got no answer.
   * - `missing`: neither a new pod nor a new container would start.
   * - `container`: the container can't restart alone.
   */
  readonly kind: 'template' | 'changed' | 'unseen' | 'unanswered' | 'missing' | 'container';
  readonly reason: string;
}

const worstFirst: readonly NewPodNeed['kind'][] = ['missing', 'changed', 'container', 'unseen', 'unanswered'];

/** The need of each of these pods that has one. It says nothing of a server that does not run. Read-only. */
export async function newPodNeeds(
  hosts: SetHosts & HostClient,
  view: SetView,
  addresses: readonly Address[],
): Promise<ReadonlyMap<Address, NewPodNeed>> {
  const { kubernetes: place, signal, found } = hosts;
  const requests = new Map<string, Promise<InputAnswer>>();
  const read = ({ kind, name }: PodInput): Promise<InputAnswer> =>
    requests.getOrInsertComputed(
      apiPath(place, `${kind.toLowerCase()}s/${encodeURIComponent(name)}`),
      (path) => askApi({ place, signal }, 'get', path, podInputSchema),
    );
  const needOf = async (address: Address, pod: Pod): Promise<NewPodNeed | undefined> => {
    const isOutdated = hasOldTemplate(view, address) && hosts.kept?.kind !== 'all';
    const ofInputs = inputsOf(isOutdated ? view.set.spec.template.spec : pod.spec).map(async (input) =>
      needFor(pod, input, await read(input)),
    );
    if (isOutdated)
      return (
        (await Promise.all(ofInputs)).find((need) => need?.kind === 'missing') ?? {
          kind: 'template',
          reason: 'the template has changed',
        }
      );
    const unseen = unseenInputOf(pod, view.set.spec.template.spec, found.container);
    const isRunning = podState(view, address, found.container).kind === 'runs';
    const asked = await Promise.all([
      ...ofInputs,
      ...(isRunning ? [containerNeed(hosts, address, pod)] : []),
    ]);
    const needs = unseen === null ? asked : [...asked, { kind: 'unseen', reason: unseen } as const];
    return worstFirst.flatMap((kind) => needs.find((need) => need?.kind === kind) ?? [])[0];
  };
  const entries = addresses.map(async (address) => {
    const pod = view.pods.get(address);
    const need = pod === undefined ? undefined : await needOf(address, pod);
    return need === undefined ? [] : [[address, need] as const];
  });
  return new Map((await Promise.all(entries)).flat());
}

type InputAnswer = ApiAnswer<z.infer<typeof podInputSchema>>;

function needFor(
  pod: Pod,
  { kind, name, isOptional, keys }: PodInput,
  answer: InputAnswer,
): NewPodNeed | null {
  const input = `the ${kind} ${oneLine(name)}`;
  if (answer.kind === 'answered') {
    const { data, binaryData } = answer.value;
    const lacking = keys.find((key) => !data.includes(key) && !binaryData.includes(key));
    if (lacking !== undefined)
      return { kind: 'missing', reason: `${input} lacks the key ${oneLine(lacking)}` };
    const change = changeSince(pod, answer.value);
    if (change === 'unchanged') return null;
    return change === 'changed'
      ? { kind: 'changed', reason: `${input} has changed since the pod was created` }
      : { kind: 'unseen', reason: `${input} has no managedFields that tell when it has changed` };
  }
  if (answer.cause === 'forbidden')
    return { kind: 'unseen', reason: `your account may not get ${input}, which can have changed` };
  if (answer.cause !== 'not-found')
    return { kind: 'unanswered', reason: `${input} was not read: ${answer.reason}` };
  return isOptional
    ? { kind: 'unseen', reason: `${input} does not exist, and can have been deleted` }
    : { kind: 'missing', reason: `${input} does not exist` };
}

const endsContainer = shellFile(new URL('./shell/ends-container.sh', import.meta.url));
const answerSchema = z.object({ keeper: printed.texts, mayKill: printed.flag });

/** Null: the running container ends with its server, and Kubernetes starts it again. */
export async function containerNeed(
  hosts: SetHosts & HostClient,
  address: Address,
  pod: Pod,
): Promise<NewPodNeed | null> {
  if (hasHold(pod)) return { kind: 'container', reason: 'a run has given the pod a finalizer' };
  const server = serverView(hosts.cluster, address);
  if (server === undefined) return unreadProcesses(whyServersUnread(hosts));
  const answer = await readServer(hosts, server, hostScript(server, endsContainer({})), answerSchema);
  if (answer.kind === 'unknown') return unreadProcesses(answer.reason);
  if (!answer.mayKill)
    return { kind: 'container', reason: 'a command in its container may not end the server' };
  const [keeper] = answer.keeper;
  return keeper === undefined
    ? null
    : { kind: 'container', reason: `${oneLine(keeper)} could keep its container running without the server` };
}

function unreadProcesses(reason: string): NewPodNeed {
  return { kind: 'unanswered', reason: `its processes were not read: ${reason}` };
}
