// Checks the settings and releases of the members, and compares the members. Pure.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { spell } from '../../../engine/contract/next-command.js';
import { hazardIn, hazardWords, nextUsableRelease } from '../../../model/releases.js';
import { shownSetting } from '../../../model/secrets.js';
import { knownSetting, knownSettings } from '../../../model/settings/known-settings.js';
import { bytesWords } from '../../../model/wording.js';
import type { ConfiguredMember } from '../../member/read-member.js';
import { isSettingOn, foundOn } from '../../member/read-server.js';
import { quorumByOracle } from '../../member/zoo-cfg/proof-assumptions.js';

export function settingFindings(members: readonly ConfiguredMember[]): readonly MemberFinding[] {
  return [
    ...members.flatMap((member) => [
      ...unsupported(member),
      ...oracle(member),
      ...ignoredSettings(member),
      ...ignoredOptions(member),
      ...ignoredVariables(member),
      ...release(member),
      ...purging(member),
    ]),
    ...differences(members),
    ...evenVoters(members),
  ];
}

/** Settings with which a run would wait in vain. */
const unsupportedSettings: readonly {
  readonly isSet: (member: ConfiguredMember) => boolean;
  readonly seen: string;
  readonly change: string;
}[] = [
  {
    // `Leader.lead`.
    isSet: ({ settings, service }) => settings.get('leaderServes') === 'no' && service.mode !== 'standalone',
    seen: "with leaderServes=no, a leader answers no client, so a run can't observe it",
    change: 'remove leaderServes',
  },
  {
    // `QuorumZooKeeperServer.checkUpgradeSession`. 3.4 ignores the key.
    isSet: (member) =>
      isSettingOn(member, 'localSessionsEnabled') &&
      !isSettingOn(member, 'localSessionsUpgradingEnabled') &&
      member.service.version?.startsWith('3.4.') === false,
    seen: 'with localSessionsEnabled alone, it refuses the ephemeral nodes that a run needs',
    change: 'add localSessionsUpgradingEnabled=true',
  },
];

function unsupported(member: ConfiguredMember): readonly MemberFinding[] {
  return unsupportedSettings
    .filter(({ isSet }) => isSet(member))
    .map(({ seen, change }) => {
      const edit = `${change}, and restart the members by hand, one at a time and the leader last`;
      return foundOn(member, 'unsupported-setting', seen, { kind: 'change-setting', edit });
    });
}

/** A server puts `zookeeper.` in front of each key of `zoo.cfg` that it does not know. */
function ignoredSettings(member: ConfiguredMember): readonly MemberFinding[] {
  const { observed, next, paths } = member;
  return [...observed.settings]
    .filter(
      ([key, value]) => knownSetting(key)?.place === 'java-option' && !next.all.includes(`-D${key}=${value}`),
    )
    .map(([key, value]) =>
      foundOn(
        member,
        'ignored-setting',
        `${key} in ${paths.configuration} has no effect: it works only as a Java option`,
        {
          kind: 'change-setting',
          edit: `give all members the Java option -D${shownSetting(key, value)}, and restart them`,
        },
      ),
    );
}

/** As Java options, most keys of `zoo.cfg` need `zookeeper.` in front, and `jute.maxbuffer` must not have it. */
function ignoredOptions(member: ConfiguredMember): readonly MemberFinding[] {
  const { next, settings, paths } = member;
  return next.all.flatMap((option) => {
    const [, key = '', value = ''] = /^-D([^=]+)=(.*)$/.exec(option) ?? [];
    const edit =
      key === 'zookeeper.jute.maxbuffer' && !next.all.includes(`-Djute.maxbuffer=${value}`)
        ? `call it -Djute.maxbuffer`
        : knownSetting(key)?.place === 'zoo.cfg' && !settings.has(key)
          ? `write ${shownSetting(key, value)} into ${paths.configuration} instead`
          : null;
    const seen = `ZooKeeper reads no Java option -D${key}`;
    return edit === null
      ? []
      : foundOn(member, 'ignored-setting', seen, {
          kind: 'change-setting',
          edit: `${edit}, and restart the members`,
        });
  });
}

function ignoredVariables(member: ConfiguredMember): readonly MemberFinding[] {
  return member.next.overridden.map(({ name, path, winner }) =>
    foundOn(
      member,
      'ignored-setting',
      `Environment=${name} in ${path} has no effect: the EnvironmentFile ${winner} also sets ${name}, and wins`,
      { kind: 'change-setting', edit: `set ${name} in ${winner} instead, before you restart the members` },
    ),
  );
}

function oracle(member: ConfiguredMember): readonly MemberFinding[] {
  const broken = quorumByOracle(member.settings);
  return broken === null
    ? []
    : [
        foundOn(member, 'unsupported-setting', broken.reason, {
          kind: 'change-setting',
          edit: broken.remedy,
        }),
      ];
}

function release(member: ConfiguredMember): readonly MemberFinding[] {
  const { version } = member.service;
  const bad = hazardIn([version ?? ''], 'avoid');
  if (bad === undefined) return [];
  return [
    foundOn(member, 'bad-release', hazardWords(bad), {
      kind: 'upgrade',
      version: `${nextUsableRelease(bad.release)} or later`,
    }),
  ];
}

/** ZooKeeper keeps 3 snapshots when it purges. So many show that no cron job purges instead. */
const manySnapshots = 20;

function purging({ address, settings, host }: ConfiguredMember): readonly MemberFinding[] {
  // From 3.10, a unit can follow the number.
  if (
    Number.parseInt(settings.get('autopurge.purgeInterval') ?? '', 10) > 0 ||
    host.snapshots < manySnapshots
  )
    return [];
  const seen = `nothing deletes old data: it has ${host.snapshots} snapshots (${bytesWords(host.allSnapshotBytes)}) and ${host.logs} logs`;
  const commands = [
    {
      purpose: 'let ZooKeeper delete old files every hour, and with them the history for `recover --before`',
      command: spell({ kind: 'restart', settings: ['autopurge.purgeInterval=1'] }),
    },
  ];
  return [memberFinding('no-autopurge', address, seen, { repair: 'other', commands })];
}

/** Clients or the other members notice if these differ. Paths and addresses differ for good reasons. */
const sharedKeys = knownSettings.filter(({ mixing }) => mixing !== 'free').map(({ key }) => key);

/** Each gives a phrase that follows the address. Null: it can't be compared for this member. */
const aspects: readonly ((member: ConfiguredMember) => string | null)[] = [
  ({ host, view }) => (view.container === null ? `runs as ${host.account}` : null),
  ({ starter }) => starter.phrase,
  ({ service: { version } }) => version && `runs ZooKeeper ${version}`,
  ...sharedKeys.map(
    (key) =>
      ({ settings }: ConfiguredMember): string =>
        settings.has(key) ? `has ${key}=${settings.get(key)}` : `has no ${key}`,
  ),
];

function differences(members: readonly ConfiguredMember[]): readonly MemberFinding[] {
  return aspects.flatMap((aspectOf) => {
    const groups = new Map<string, string[]>();
    for (const member of members) {
      const phrase = aspectOf(member);
      if (phrase !== null) groups.set(phrase, [...(groups.get(phrase) ?? []), member.address]);
    }
    const [usual, ...others] = [...groups].sort(([, a], [, b]) => b.length - a.length);
    if (usual === undefined) return [];
    const [usualPhrase, [model]] = usual;
    return others.flatMap(([phrase, addresses]) =>
      members
        .filter(({ address }) => addresses.includes(address))
        .map((member) =>
          foundOn(member, 'members-differ', `it ${phrase}, but ${model} ${usualPhrase}`, {
            kind: 'set-up-like',
            members: usual[1],
          }),
        ),
    );
  });
}

/** If the files of the members differ in the number of voters, a change is under way or a file is wrong. */
function evenVoters(members: readonly ConfiguredMember[]): readonly MemberFinding[] {
  const [voters = 0, ...otherSizes] = new Set(members.map(({ observed }) => observed.ensemble?.length ?? 0));
  const hasGroups = members.some(({ observed }) => observed.groups !== undefined);
  const [any] = members;
  if (any === undefined || voters === 0 || voters % 2 === 1 || otherSizes.length > 0 || hasGroups) return [];
  const seen = `${voters} voters tolerate no more failures than ${voters - 1}`;
  return [memberFinding('even-voters', null, seen, any.remedy({ kind: 'odd-voters' }, any))];
}
