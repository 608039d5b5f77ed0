// Options that describe a change of the ensemble.

import { type Command, Option } from 'commander';
import { parseAddressList, parseEnsemble, parseReplacement } from '../../model/address-sets/address-list.js';
import { type AddressKind, parseAddress } from '../../model/address.js';
import type { Change, RestartRequest } from '../../model/change.js';
import { parseSetting } from '../../model/change/setting.js';
import { parseRelease, versionPlaceholder } from '../../model/change/upgrade.js';
import { type Address, type Ensemble, sortedEnsemble } from '../../model/ensemble.js';
import { allOf, type Checked } from '../../model/fault.js';
import { registeredPlatforms, traitsOf } from '../../planner/platform-traits.js';
import { badInput } from '../exit-status.js';
import { integer } from './environment-command.js';

/** The values of these options. */
export interface ChangeOptions {
  readonly platform: string;
  readonly current?: string | undefined;
  readonly ensemble?: string | undefined;
  readonly target?: string | undefined;
  readonly replace: readonly string[];
  readonly add: readonly string[];
  readonly remove: readonly string[];
  readonly rebuild: readonly string[];
  /** An empty text names all members. */
  readonly restart: readonly string[];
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
  readonly reconfig?: true | undefined;
  readonly faults: number;
}

/** The options that name a change, for the short help of a command. */
export const commonChangeOptions = ['--target', '--replace', '--add', '--remove', '--rebuild', '--restart'];

/** An option that can be repeated, or take a comma-separated list. */
export function repeatable(flags: string, description: string): Option {
  const none: readonly string[] = [];
  return new Option(flags, `${description} (repeatable)`)
    .argParser((value: string, before: readonly string[]) => [...before, ...value.split(',')])
    .default(none);
}

/** `--platform`. */
export function platformOption(): Option {
  return new Option('--platform <name>', 'platform; dcos assigns server ids by address order')
    .choices(registeredPlatforms().map(({ name }) => name))
    .default('dcos');
}

/** Adds the options that name the current members and a change. */
export function withChangeOptions<C extends Command>(command: C): C {
  return withEditOptions(
    command
      .addOption(platformOption())
      .option('--current <A,B,C>', 'current members')
      .option('--ensemble <1:A,2:B>', 'current members with their server ids'),
  );
}

/** Adds the options that name a change of a known cluster. */
export function withEditOptions<C extends Command>(command: C): C {
  return command
    .option('--target <A,B,C>', 'members after the change; 1:A,2:B sets ids')
    .addOption(repeatable('--replace <OLD=NEW>', 'replace a member or an observer by a new host'))
    .addOption(repeatable('--add <A>', 'add a member'))
    .addOption(repeatable('--remove <A>', 'remove a member or an observer'))
    .addOption(repeatable('--rebuild <A>', 'restart a member or an observer with an empty disk'))
    .addOption(
      repeatable('--restart [A]', 'restart a member or an observer; without a value, all').preset(''),
    )
    .option(
      '--upgrade-to <version>',
      'upgrade ZooKeeper, such as to 3.9.x; --while-stopped installs each {version}',
    )
    .option('--while-stopped <command>', 'with --restart: command for each host while its server is stopped')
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
    .option('--leader <A>', 'current leader; the order of the stages depends on it')
    .addOption(repeatable('--spare <A>', 'host that can be a member temporarily'))
    .addOption(
      repeatable('--candidate <A|CIDR>', 'address or subnet for suggestions when the change is impossible'),
    )
    .option('--zookeeper <version>', 'ZooKeeper version')
    .option('--dcos <version>', 'DC/OS version, such as 1.13.9; includes the ZooKeeper version')
    .option('--allow-rebuild', 'allow hosts that stay to be wiped and rebuilt')
    .option('--allow-renumber', 'allow hosts that stay to change their server id')
    .option('--allow-outage', 'allow all servers to stop at once for some seconds')
    .option('--reconfig', 'assume reconfigEnabled=true; the ensemble changes its server list itself')
    .option('--faults <n>', 'faults that each stage must tolerate', integer(0, 7), 1);
}

/** Throws bad input with every fault, its place and its remedy. Neighbours with the same remedy print it once. */
export function valueOf<T>(checked: Checked<T>): T {
  if (checked.ok) return checked.value;
  throw badInput(
    ...checked.faults.flatMap(({ place, message, rule, remedy }, index) => [
      `${place}: ${message} (${rule})`,
      ...(checked.faults[index + 1]?.remedy === remedy ? [] : [`  ${remedy}`]),
    ]),
  );
}

/** The current members, from `--current` or `--ensemble`. */
export function currentEnsemble(options: Pick<ChangeOptions, 'platform' | 'current' | 'ensemble'>): Ensemble {
  const { addressKind: kind } = traitsOf(options.platform);
  if (options.current !== undefined && options.ensemble !== undefined) {
    throw badInput('--current and --ensemble both name the current members.', '  Give one of them.');
  }
  if (options.ensemble !== undefined) return valueOf(parseEnsemble(options.ensemble, kind, '--ensemble'));
  if (options.current === undefined) {
    throw badInput(
      'The current members are not known.',
      '  Give --current A,B,C, or --ensemble 1:A,2:B,3:C. For a running cluster, `plan` and `apply` need a cluster file:',
      '  --cluster FILE, or succession.yaml in the current folder. `succession init` writes one.',
    );
  }
  // People who assign ids by hand number the members in this order.
  const members = valueOf(parseAddressList(options.current, kind, '--current'));
  return traitsOf(options.platform).idPolicy === 'sorted'
    ? sortedEnsemble(members)
    : members.map((address, index) => ({ id: index + 1, address }));
}

/** Whether an option names a change. */
export function namesChange(options: Omit<ChangeOptions, 'platform'>): boolean {
  const { target, restart, upgradeTo } = options;
  return (
    (target ?? upgradeTo) !== undefined ||
    [restart, ...editOptions.map((name) => options[name])].flat().length > 0
  );
}

/** Whether the command line names a change. A script can export SUCCESSION_REPLACE for `plan`, and then run the plan file. */
export function typesChange(command: Command): boolean {
  return ['target', 'restart', 'upgradeTo', ...editOptions].some(
    (name) => command.getOptionValueSource(name) === 'cli',
  );
}

/** The options that name single changes. */
const editOptions = ['replace', 'add', 'remove', 'rebuild', 'addObserver', 'promote', 'demote'] as const;

/** The requested change. */
export function requestedChange(options: ChangeOptions): Change {
  const { addressKind: kind } = traitsOf(options.platform);
  const edits = editOptions.some((name) => options[name].length > 0);
  const { restart, whileStopped, set, upgradeTo } = options;
  const restarts = restart.length > 0 || upgradeTo !== undefined;
  const upgrade = requestedUpgrade(options);
  if ((whileStopped !== undefined || set.length > 0) && !restarts)
    throw badInput(
      '--while-stopped and --set need --restart.',
      '  Add --restart for all members, or --restart A.',
    );
  if (restarts) {
    if (edits || options.target !== undefined)
      throw badInput(
        `${upgradeTo === undefined ? '--restart' : '--upgrade-to'} can’t be combined with options that change the members.`,
        '  Make two plans, one after the other.',
      );
    return {
      kind: 'restart',
      ...upgrade,
      work: {
        ...(whileStopped === undefined ? {} : { whileStopped }),
        ...(set.length === 0 ? {} : { settings: newSettings(set) }),
      },
      members: addresses(
        restart.filter((text) => text !== ''),
        kind,
        '--restart',
      ),
    };
  }
  if (options.target !== undefined) {
    if (edits)
      throw badInput(
        '--target can’t be combined with options for single changes, such as --replace or --add.',
        '  Give one or the other.',
      );
    return /(^|,)\s*\d+:/.test(options.target)
      ? { kind: 'target-with-ids', members: valueOf(parseEnsemble(options.target, kind, '--target')) }
      : { kind: 'target', addresses: valueOf(parseAddressList(options.target, kind, '--target')) };
  }
  if (!edits)
    throw badInput(
      'No change is named.',
      '  Give --target A,B,C, or any of --replace OLD=NEW, --add A, --remove A, --rebuild A, --restart, --add-observer A.',
    );
  return {
    kind: 'edits',
    replace: valueOf(
      allOf(
        options.replace.map((text, index) => parseReplacement(text, kind, `--replace, item ${index + 1}`)),
      ),
    ),
    add: addresses(options.add, kind, '--add'),
    remove: addresses(options.remove, kind, '--remove'),
    rebuild: addresses(options.rebuild, kind, '--rebuild'),
    observers: {
      add: addresses(options.addObserver, kind, '--add-observer'),
      promote: addresses(options.promote, kind, '--promote'),
      demote: addresses(options.demote, kind, '--demote'),
    },
  };
}

function requestedUpgrade({
  upgradeTo,
  whileStopped,
  restart,
}: ChangeOptions): Pick<RestartRequest, 'upgradeTo'> {
  if ((upgradeTo !== undefined) !== (whileStopped?.match(versionPlaceholder) != null))
    throw badInput(
      '--upgrade-to and a command with {version} need each other.',
      "  For example: --upgrade-to 3.9.x --while-stopped 'ln -sfn /opt/zookeeper-{version} /opt/zookeeper'",
    );
  if (upgradeTo === undefined) return {};
  if (restart.some((text) => text !== ''))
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

/** Parses addresses. `option`: for messages. */
export function addresses(texts: readonly string[], kind: AddressKind, option: string): readonly Address[] {
  return valueOf(allOf(texts.map((text, index) => parseAddress(text, kind, `${option}, item ${index + 1}`))));
}
