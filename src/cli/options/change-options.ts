// Options that describe a change of the ensemble.

import { type Command, Option } from 'commander';
import { copiedOutput } from '../../model/address-sets/copied-output.js';
import { statusServers } from '../../model/address-sets/exhibitor-status.js';
import { listItems } from '../../model/address-sets/list-items.js';
import { type ChangeFields, editFields } from '../../operations/planning/change-request.js';
import { registeredPlatforms } from '../../planner/platform-traits.js';
import { integer } from './environment-command.js';

export interface ChangeOptions {
  readonly platform?: string | undefined;
  readonly current?: string | undefined;
  readonly ensemble?: string | undefined;
  readonly target?: string | undefined;
  readonly replace: readonly string[];
  readonly move: readonly string[];
  readonly add: readonly string[];
  readonly remove: readonly string[];
  readonly replicas?: number | undefined;
  readonly rebuild: readonly string[];
  /** An empty text names all members. */
  readonly restart: readonly string[];
  /** An empty text names all members. */
  readonly reboot: readonly string[];
  readonly keepPods?: true | undefined;
  readonly newPods?: true | undefined;
  readonly rebootLimit?: string | undefined;
  readonly whileStopped?: string | undefined;
  readonly upgradeTo?: string | undefined;
  readonly set: readonly string[];
  readonly addObserver: readonly string[];
  readonly promote: readonly string[];
  readonly demote: readonly string[];
  readonly down: readonly string[];
  readonly gone: readonly string[];
  readonly leader?: string | undefined;
  readonly spare: readonly string[];
  readonly candidate: readonly string[];
  readonly zookeeper?: string | undefined;
  readonly dcos?: string | undefined;
  readonly allowRebuild?: true | undefined;
  readonly allowRenumber?: true | undefined;
  readonly allowOutage?: true | undefined;
  readonly shortcuts: boolean;
  readonly reconfig?: true | undefined;
  readonly faults: number;
}

/** The options that name a change, for the short help of a command. */
export const commonChangeOptions = [
  '--target',
  '--replace',
  '--move',
  '--add',
  '--remove',
  '--rebuild',
  '--restart',
];

/** An option that can be repeated, or take a list in any form of `listItems`. */
export function repeatable(flags: string, description: string): Option {
  const none: readonly string[] = [];
  return new Option(flags, `${description} (repeatable)`)
    .argParser((value: string, before: readonly string[]) => [...before, ...typedItems(value)])
    .default(none);
}

/** Only an empty text gives an empty first item: for `--restart`, a text without any host must not mean all members. */
function typedItems(value: string): readonly string[] {
  const items = listItems(value);
  return value !== '' && items.every((item) => item === '') ? [' '] : items;
}

/** The parser of an option with one list of hosts. A printed command then repeats the hosts, and not a pasted file. */
export function hostsValue(value: string): string {
  return listItems(value).join();
}

/** Exhibitor's status also names the leader and the members that are down, so all of it stays, on one line. */
function currentValue(value: string): string {
  const output = copiedOutput(value);
  return statusServers(output) === null ? hostsValue(value) : output.replaceAll(/\s+/g, ' ');
}

export function platformOption(): Option {
  return new Option(
    '--platform <name>',
    'platform; default: dcos for IP addresses, zookeeper for host names',
  ).choices(registeredPlatforms().map(({ name }) => name));
}

/** Adds the options that name the current members and a change. */
export function withChangeOptions<C extends Command>(command: C): C {
  return withEditOptions(
    command
      .addOption(platformOption())
      .option('--current <A,B,C>', 'current members', currentValue)
      .option('--ensemble <1:A,2:B>', 'current members with their server ids', hostsValue),
  );
}

/** Adds the options that name a change of a known cluster. */
export function withEditOptions<C extends Command>(command: C): C {
  return command
    .option('--target <A,B,C>', 'members after the change; 1:A,2:B sets ids', hostsValue)
    .addOption(repeatable('--replace <OLD=NEW>', 'replace a member or an observer by a new host'))
    .addOption(repeatable('--move <A=NEW>', 'give a member a new machine under its name or address'))
    .addOption(repeatable('--add <A>', 'add a member'))
    .addOption(repeatable('--remove <A>', 'remove a member or an observer'))
    .option('--replicas <n>', 'on Kubernetes: number of members after the change', integer(1, 9))
    .addOption(repeatable('--rebuild <A>', 'restart a member or an observer with an empty disk'))
    .addOption(
      repeatable('--restart [A]', 'restart a member or an observer; without a value, all').preset(''),
    )
    .option(
      '--keep-pods',
      'with --restart on Kubernetes: keep each pod, also if only a new one gets a change',
    )
    .option('--new-pods', 'with --restart on Kubernetes: replace each pod, also if nothing has changed')
    .addOption(
      repeatable('--reboot [A]', 'reboot the host of a member or an observer; without a value, all').preset(
        '',
      ),
    )
    .option('--reboot-limit <duration>', 'with --reboot: time for a host to return; default: 15m')
    .option(
      '--upgrade-to <version>',
      'upgrade ZooKeeper, such as to 3.9.x; --while-stopped installs each {version}',
    )
    .option(
      '--while-stopped <command>',
      'with --restart or --reboot: command for each host while its server is stopped',
    )
    .addOption(
      new Option('--set <KEY=VALUE>', 'with --restart: line for zoo.cfg (repeatable)')
        .argParser((value: string, before: readonly string[]) => [...before, value])
        .default([]),
    )
    .addOption(repeatable('--add-observer <A>', 'add an observer, a server without a vote'))
    .addOption(repeatable('--promote <A>', 'make an observer a voting member'))
    .addOption(repeatable('--demote <A>', 'make a voting member an observer'))
    .addOption(repeatable('--down <A>', 'member whose server does not run'))
    .addOption(repeatable('--gone <A>', 'member whose machine is lost and stays off'))
    .option('--leader <A>', 'current leader; the order of the stages depends on it', hostsValue)
    .addOption(repeatable('--spare <A>', 'host that can be a member temporarily'))
    .addOption(
      repeatable('--candidate <A|CIDR>', 'address or subnet for suggestions when the change is impossible'),
    )
    .option('--zookeeper <version>', 'ZooKeeper version')
    .option('--dcos <version>', 'DC/OS version, such as 1.13.9; includes the ZooKeeper version')
    .option('--allow-rebuild', 'allow hosts that stay to be wiped and rebuilt')
    .option('--allow-renumber', 'allow hosts that stay to change their server id')
    .option('--allow-outage', 'allow all servers to stop at once for some seconds')
    .option('--no-shortcuts', 'on DC/OS: wait for Mesos as DC/OS does, and touch none of its files or znodes')
    .option('--reconfig', 'assume reconfigEnabled=true; the ensemble changes its server list itself')
    .option('--faults <n>', 'faults that each stage must tolerate', integer(0, 7), 1);
}

/**
 * Whether the command line names a change. A script can export SUCCESSION_REPLACE for `plan`, and then run
 * the plan file.
 */
export function typesChange(command: Command): boolean {
  return [
    'target',
    'restart',
    'keepPods',
    'newPods',
    'reboot',
    'upgradeTo',
    'move',
    'replicas',
    ...editFields,
  ].some((name) => command.getOptionValueSource(name) === 'cli');
}

/** The options of `withEditOptions` as fields of a request. */
export function changeFieldsOf(options: Omit<ChangeOptions, 'platform'>): {
  readonly [Field in keyof Required<ChangeFields>]: ChangeFields[Field];
} {
  const { target, replace, move, add, remove, replicas, rebuild, addObserver, promote, demote } = options;
  const { upgradeTo, whileStopped, set, down, gone, leader, spare, candidate } = options;
  const { zookeeper, dcos, allowRebuild, allowRenumber, allowOutage, reconfig, faults } = options;
  const restarts = {
    restart: namedOrAll(options.restart),
    keepPods: options.keepPods,
    newPods: options.newPods,
    reboot: namedOrAll(options.reboot),
    rebootLimit: options.rebootLimit,
  };
  const edits = { target, replace, move, add, remove, replicas, rebuild, addObserver, promote, demote };
  const assumptions = { down, gone, leader, spare, candidate, zookeeper, dcos, reconfig };
  const limits = { allowRebuild, allowRenumber, allowOutage, shortcuts: options.shortcuts, faults };
  return { ...edits, ...restarts, upgradeTo, whileStopped, set, ...assumptions, ...limits };
}

/** The option without a value gives an empty text. */
function namedOrAll(values: readonly string[]): readonly string[] | 'all' {
  const named = values.filter((text) => text !== '');
  return values.length > 0 && named.length === 0 ? 'all' : named;
}
