// Finds out whether a line of `zoo.cfg` would have the effect that it names.

import { editDistance } from '../edit-distance.js';
import type { Fault } from '../fault.js';
import { isReadBy, knownSetting, knownSettings, type ValueType } from './known-settings.js';
import { compareVersions } from '../change/upgrade.js';

const prefix = 'zookeeper.';

/** Why a server of this version would ignore the line, or would not start with it. Null also for an unknown key. */
export function settingFault(key: string, value: string, version: string): Fault | null {
  const place = `--set ${key}`;
  const withoutEffect = (message: string, remedy: string): Fault => ({
    rule: 'setting-without-effect',
    place,
    message,
    remedy,
  });
  const bare = key.startsWith(prefix) ? key.slice(prefix.length) : key;
  const known = knownSetting(key) ?? knownSetting(bare);
  if (known?.place === 'java-option')
    return withoutEffect(
      `${key} has no effect in zoo.cfg: ZooKeeper reads it only as a Java option.`,
      `Add -D${known.key.startsWith(prefix) ? key : bare}=${value} to the Java options of each server, such as SERVER_JVMFLAGS in conf/java.env. Then use --restart without this key.`,
    );
  if (bare !== key)
    return withoutEffect(
      `${key} has no effect in zoo.cfg: only a Java option begins with "${prefix}".`,
      `Write --set ${bare}=${value}.`,
    );
  if (known === undefined) return null;
  if (!isReadBy(known, version))
    return known.removedIn === null
      ? withoutEffect(
          `ZooKeeper ${version} ignores ${key}. It came with ${known.since.join(', ')}.`,
          'Set it together with --upgrade-to, or after the upgrade.',
        )
      : withoutEffect(
          `ZooKeeper ${version} ignores ${key}. It exists from ${known.since.join(', ')}, and was removed in ${known.removedIn}.`,
          'Leave it out.',
        );
  const expected = expectedInstead(known.type, value);
  if (expected === null || isIntervalWithUnit(key, value, version)) return null;
  return {
    rule: 'setting-value',
    place,
    message: `'${value}' is no value for ${key}. A server would ignore it, or would not start.`,
    remedy: `Give ${expected}.`,
  };
}

/** From 3.10, the interval between two purges can have a unit. */
function isIntervalWithUnit(key: string, value: string, version: string): boolean {
  return (
    key === 'autopurge.purgeInterval' &&
    compareVersions(version, '3.10') >= 0 &&
    /^\d{1,9}(?:ms|[smhd])$/.test(value)
  );
}

/** Null if the value has the type. */
function expectedInstead(type: ValueType, value: string): string | null {
  switch (type.kind) {
    case 'text':
      return null;
    case 'word': {
      const isMeant = (word: string): boolean =>
        type.caseMatters.includes(word) ? word === value : word.toLowerCase() === value.toLowerCase();
      return type.words.some(isMeant) ? null : type.words.filter((word) => word !== '').join(' or ');
    }
    case 'integer': {
      // `Integer.getInteger` reads 010 as 8, and `Integer.parseInt` as 10.
      const number = /^[+-]?(?:0|[1-9]\d*)$/.test(value) ? Number(value) : Number.NaN;
      if (number >= type.least && number <= type.most) return null;
      const from = type.least < -1 ? 'up' : `from ${type.least}`;
      return `a whole number ${from} to ${type.most}, without a unit`;
    }
  }
}

/** The known key that an unknown one most resembles. Null if each differs in half of its characters or more. */
export function nearestKey(unknown: string): string | null {
  const text = unknown.toLowerCase();
  const [nearest] = knownSettings
    .filter(({ key }) => !key.endsWith('*'))
    .map(({ key }) => {
      const name = key.toLowerCase();
      // `purgeInterval` is near to `autopurge.purgeInterval`.
      return { key, distance: name.endsWith(`.${text}`) ? 1 : editDistance(text, name) };
    })
    .sort((a, b) => a.distance - b.distance);
  return nearest !== undefined && 2 * nearest.distance < text.length ? nearest.key : null;
}
