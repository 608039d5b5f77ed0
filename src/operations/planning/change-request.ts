// The fields of a request that describe a change. Each has the name and the meaning of an option of
// `succession plan`, and messages name that option.

import * as z from 'zod';
import {
  namesIds,
  parseAddressList,
  parseEnsemble,
  parseReplacement,
  type Replacement,
} from '../../model/address-sets/address-list.js';
import { listItems } from '../../model/address-sets/list-items.js';
import { hostParts } from '../../model/address-sets/typed-host.js';
import { type Change, podsOptionOf, type RestartRequest } from '../../model/change.js';
import { parseSetting } from '../../model/change/setting.js';
import { parseRelease, versionPlaceholder } from '../../model/change/upgrade.js';
import { type Ensemble, sortedEnsemble } from '../../model/ensemble.js';
import { allOf } from '../../model/fault.js';
import { registeredPlatforms, traitsOf } from '../../planner/platform-traits.js';
import { lineSchema } from '../operate.js';
import { badInput, type ProblemError, valueOf } from '../problem.js';
import { rebootRequest } from './reboot-request.js';
import { addresses, hostsList, hostsText } from './typed-hosts.js';

const optionalLine = lineSchema.optional();
const hosts = hostsText.optional();
const list = hostsList.default([]);
const flag = z.boolean().default(false);

/** The number of faults that each stage must tolerate. */
export const faultsSchema = z.int().min(0).max(7);

/** A change, what the planner may assume about the members, and what it may do. */
export const changeFields = {
  /** The members after the change: `A,B,C`, or `1:A,2:B,3:C` with their ids. */
  target: hosts,
  /** `OLD=NEW` for each member or observer that a new host replaces. */
  replace: list,
  /** `MEMBER=NEW` for each member that goes to a new machine, and keeps its name or address. */
  move: list,
  add: list,
  remove: list,
  /** On Kubernetes: the number of members after the change. */
  replicas: z.int().min(1).max(9).optional(),
  /** Members or observers that restart with an empty disk. */
  rebuild: list,
  restart: z.union([z.literal('all'), hostsList]).default([]),
  /** With `restart` on Kubernetes: only the containers restart, and the pods keep their addresses. */
  keepPods: z.boolean().optional(),
  /** With `restart` on Kubernetes: each pod is new, also if it would be the same. */
  newPods: z.boolean().optional(),
  /** Members or observers whose hosts reboot. */
  reboot: z.union([z.literal('all'), hostsList]).default([]),
  /** With `reboot`: how long a host may take to return, such as `30m`. Default: 15 minutes. */
  rebootLimit: optionalLine,
  /** A ZooKeeper version, such as `3.9.x`. `whileStopped` installs each `{version}`. */
  upgradeTo: optionalLine,
  /** With `restart` or `reboot`: a shell command that runs on each host while its server is stopped. */
  whileStopped: optionalLine,
  /** With `restart`: `KEY=VALUE` for each line of zoo.cfg. */
  set: z.array(lineSchema).readonly().default([]),
  addObserver: list,
  promote: list,
  demote: list,
  /** Members whose server does not run. */
  down: list,
  /** Members whose machine is lost and stays off. */
  gone: list,
  leader: hosts,
  /** Hosts that can be members temporarily. */
  spare: list,
  /** Addresses or subnets for suggestions when the change is impossible. */
  candidate: list,
  /** The ZooKeeper version. */
  zookeeper: optionalLine,
  /** The DC/OS version, such as `1.13.9`. */
  dcos: optionalLine,
  /** Hosts that stay may be wiped and rebuilt. */
  allowRebuild: flag,
  /** Hosts that stay may change their server id. */
  allowRenumber: flag,
  /** All servers may stop at once for some seconds. */
  allowOutage: flag,
  /** On DC/OS: whether the run takes the shortcuts that shorten the time without Mesos. Default: true. */
  shortcuts: z.boolean().default(true),
  /** Assume `reconfigEnabled=true`. */
  reconfig: flag,
  /** The faults that each stage must tolerate, from 0 to 7. Default: 1. */
  faults: faultsSchema.default(1),
};

/** The current members, for a plan without a cluster file. */
export const memberFields = {
  /** `dcos`, the default, or `zookeeper`. */
  platform: z
    .string()
    .refine((name) => registeredPlatforms().some((known) => known.name === name), {
      error: () =>
        `must be one of: ${registeredPlatforms()
          .map(({ name }) => name)
          .join(', ')}`,
    })
    .default('dcos'),
  /** `A,B,C`. */
  current: hosts,
  /** `1:A,2:B,3:C`, with the server ids. */
  ensemble: hosts,
};

/** The fields of a change as a caller gives them. */
export type ChangeFields = z.input<z.ZodObject<typeof changeFields>>;

/** A change with its defaults, on a known platform. */
export type ChangeRequest = z.output<z.ZodObject<typeof changeFields & typeof memberFields>> & {
  /** The variant of DC/OS, if a person takes the steps. */
  readonly byHand?: 'open' | 'enterprise' | undefined;
};

/** The fields that name single changes. */
export const editFields = [
  'replace',
  'add',
  'remove',
  'rebuild',
  'addObserver',
  'promote',
  'demote',
] as const;

type ListedMembers = Readonly<
  Partial<Record<'platform' | 'current' | 'ensemble' | 'dcos', string | undefined>>
>;

/**
 * The platform of members that a request lists. Without `platform`, IPv4 addresses mean DC/OS. Members of which none
 * has such an address mean a plain ensemble, because DC/OS allows no others.
 */
export function platformFor({ platform, current, ensemble, dcos }: ListedMembers): string {
  if (platform !== undefined) return platform;
  const members = listItems(current ?? ensemble ?? '').map(
    (item) => hostParts(item, current === undefined ? 'expected' : 'unusual').address,
  );
  const isPlain = members.every((address) => !/^[\d.]*$/.test(address));
  return isPlain && dcos === undefined ? 'zookeeper' : 'dcos';
}

/** The current members, from `--current` or `--ensemble`. */
export function currentEnsemble(request: Pick<ChangeRequest, 'platform' | 'current' | 'ensemble'>): Ensemble {
  const { addressKind: kind } = traitsOf(request.platform);
  if (request.current !== undefined && request.ensemble !== undefined) {
    throw badInput('--current and --ensemble both name the current members.', '  Give one of them.');
  }
  if (request.ensemble !== undefined) return valueOf(parseEnsemble(request.ensemble, kind, '--ensemble'));
  if (request.current === undefined) {
    throw badInput(
      'The current members are not known.',
      '  Give --current A,B,C, or --ensemble 1:A,2:B,3:C. For a running cluster, `plan` and `apply` need a cluster file:',
      '  --cluster FILE, or succession.yaml in the current folder. `succession init` writes one.',
    );
  }
  if (namesIds(request.current, 'unusual')) return valueOf(parseEnsemble(request.current, kind, '--current'));
  // People who assign ids by hand number the members in this order.
  const members = valueOf(parseAddressList(request.current, kind, '--current'));
  return traitsOf(request.platform).idPolicy === 'sorted'
    ? sortedEnsemble(members)
    : members.map((address, index) => ({ id: index + 1, address }));
}

/** Whether a field names a change. */
export function namesChange(request: Omit<ChangeRequest, 'platform'>): boolean {
  return (
    request.target !== undefined ||
    request.replicas !== undefined ||
    namesRestart(request) ||
    namesReboot(request) ||
    namesEdits(request) ||
    request.move.length > 0
  );
}

function namesReboot({ reboot }: Pick<ChangeRequest, 'reboot'>): boolean {
  return reboot === 'all' || reboot.length > 0;
}

function namesRestart({ restart, upgradeTo }: Pick<ChangeRequest, 'restart' | 'upgradeTo'>): boolean {
  return restart === 'all' || restart.length > 0 || upgradeTo !== undefined;
}

function namesEdits(request: Omit<ChangeRequest, 'platform'>): boolean {
  return editFields.some((name) => request[name].length > 0);
}

/** Bad input for a request without a change. `usualRemedy`: for one that names no lost member either. */
export function noChangeError(
  { gone, down }: Pick<ChangeRequest, 'gone' | 'down'>,
  usualRemedy: string,
): ProblemError {
  const lost = [...new Set([...gone, ...down])];
  if (lost.length === 0) return badInput('No change is named.', `  ${usualRemedy}`);
  return badInput(
    `No change is named: ${gone.length > 0 ? '--gone' : '--down'} only says what has happened to a member. Add what the run must do:`,
    ...lost.flatMap((host) => [
      `  --replace ${host}=NEW, if a new host takes its place`,
      `  --rebuild ${host}, if it starts again with an empty disk, under the same address`,
    ]),
  );
}

function requestedPods({ keepPods, newPods }: ChangeRequest): Pick<RestartRequest, 'keepsPods' | 'newPods'> {
  if (keepPods === true && newPods === true)
    throw badInput('--keep-pods can’t be combined with --new-pods.', '  Give one or the other, or neither.');
  if (keepPods === true) return { keepsPods: true };
  return newPods === true ? { newPods: true } : {};
}

export function requestedChange(request: ChangeRequest): Change {
  const option = podsOptionOf(requestedPods(request));
  if (option !== null && !namesRestart(request))
    throw badInput(
      `${option} works only with --restart.`,
      '  Each other change makes new pods, so leave it out there.',
    );
  if (request.replicas !== undefined) {
    checkAlone('--replicas', { ...request, replicas: undefined });
    return { kind: 'replicas', count: request.replicas };
  }
  if (request.move.length > 0) return requestedMoves(request);
  if (namesReboot(request)) return requestedReboot(request);
  if (request.rebootLimit !== undefined)
    throw badInput('--reboot-limit needs --reboot.', '  Add --reboot for all hosts, or --reboot A.');
  return requestedWithoutReboot(request);
}

function requestedMoves(request: ChangeRequest): Change {
  checkAlone('--move', { ...request, move: [] });
  return { kind: 'move', moves: replacements(request.move, request.platform, '--move') };
}

/** `rest`: the request without this option. */
function checkAlone(option: string, rest: ChangeRequest): void {
  if (namesChange(rest) || rest.set.length > 0 || (rest.whileStopped ?? rest.rebootLimit) !== undefined)
    throw badInput(
      `${option} can’t be combined with another change, such as --replace, --restart or --set.`,
      '  Make two plans, one after the other.',
    );
}

function replacements(texts: readonly string[], platform: string, option: string): readonly Replacement[] {
  const { addressKind } = traitsOf(platform);
  return valueOf(
    allOf(texts.map((text, index) => parseReplacement(text, addressKind, `${option}, item ${index + 1}`))),
  );
}

function requestedReboot(request: ChangeRequest): Change {
  const { reboot, platform } = request;
  if (namesChange({ ...request, reboot: [] }) || request.set.length > 0)
    throw badInput(
      '--reboot can’t be combined with another change, such as --restart, --set or --replace.',
      '  Make two plans, one after the other.',
    );
  return rebootRequest(
    addresses(reboot === 'all' ? [] : reboot, traitsOf(platform).addressKind, '--reboot'),
    request,
  );
}

function requestedWithoutReboot(request: ChangeRequest): Change {
  const { addressKind: kind } = traitsOf(request.platform);
  const edits = namesEdits(request);
  const { restart, whileStopped, set, upgradeTo } = request;
  const restarts = namesRestart(request);
  const upgrade = requestedUpgrade(request);
  if ((whileStopped !== undefined || set.length > 0) && !restarts)
    throw badInput(
      '--while-stopped and --set need --restart.',
      '  Add --restart for all members, or --restart A. --while-stopped also works with --reboot.',
    );
  if (restarts) {
    if (edits || request.target !== undefined)
      throw badInput(
        `${upgradeTo === undefined ? '--restart' : '--upgrade-to'} can’t be combined with options that change the members.`,
        '  Make two plans, one after the other.',
      );
    return {
      kind: 'restart',
      ...upgrade,
      ...requestedPods(request),
      work: {
        ...(whileStopped === undefined ? {} : { whileStopped }),
        ...(set.length === 0 ? {} : { settings: newSettings(set) }),
      },
      members: addresses(restart === 'all' ? [] : restart, kind, '--restart'),
    };
  }
  if (request.target !== undefined) {
    if (edits)
      throw badInput(
        '--target can’t be combined with options for single changes, such as --replace or --add.',
        '  Give one or the other.',
      );
    return namesIds(request.target, 'possible')
      ? { kind: 'target-with-ids', members: valueOf(parseEnsemble(request.target, kind, '--target')) }
      : { kind: 'target', addresses: valueOf(parseAddressList(request.target, kind, '--target')) };
  }
  if (!edits)
    throw noChangeError(
      request,
      'Give --target A,B,C, or any of --replace OLD=NEW, --add A, --remove A, --rebuild A, --restart, --add-observer A.',
    );
  return {
    kind: 'edits',
    replace: replacements(request.replace, request.platform, '--replace'),
    add: addresses(request.add, kind, '--add'),
    remove: addresses(request.remove, kind, '--remove'),
    rebuild: addresses(request.rebuild, kind, '--rebuild'),
    observers: {
      add: addresses(request.addObserver, kind, '--add-observer'),
      promote: addresses(request.promote, kind, '--promote'),
      demote: addresses(request.demote, kind, '--demote'),
    },
  };
}

function requestedUpgrade({
  upgradeTo,
  whileStopped,
  restart,
}: ChangeRequest): Pick<RestartRequest, 'upgradeTo'> {
  if ((upgradeTo !== undefined) !== (whileStopped?.match(versionPlaceholder) != null))
    throw badInput(
      '--upgrade-to and a command with {version} need each other.',
      "  For example: --upgrade-to 3.9.x --while-stopped 'ln -sfn /opt/zookeeper-{version} /opt/zookeeper'",
    );
  if (upgradeTo === undefined) return {};
  if (restart !== 'all' && restart.length > 0)
    throw badInput(
      '--upgrade-to changes all servers, so --restart can’t name some.',
      '  To wait after each member, add --approve steps to `apply`.',
    );
  return {
    upgradeTo: valueOf(allOf(upgradeTo.split(',').map((text) => parseRelease(text, '--upgrade-to')))),
  };
}

function newSettings(texts: readonly string[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    valueOf(allOf(texts.map((text, index) => parseSetting(text, `--set, item ${index + 1}`)))),
  );
}
