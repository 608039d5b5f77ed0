// Compares `genconf/` with what a master runs, and decides whether an upgrade can roll the difference out.
// Pure.

import { ownProperty } from '../../../../model/own-property.js';
import { formatList } from '../../../../model/wording.js';
import type { Finding, NewConfiguration } from '../../../../planner/plan.js';
import { compact } from '../../../../model/compact.js';
import { jsonIn } from '../../../../model/json-text.js';
import type { DetectScripts } from '../configuration/genconf-files.js';
import {
  differentKeys,
  differentScripts,
  hiddenValue,
  installerKeys,
  type UserConfig,
} from '../configuration/master-configuration.js';

type Changes = NewConfiguration['changes'];

/** The keys of config.yaml with their secrets, and the scripts that it names. */
export interface GenconfSettings {
  readonly keys: UserConfig;
  readonly scripts: DetectScripts;
}

/** What the vendor calls modifiable ("Modifying DC/OS configuration" in the manuals of 1.9 to 2.2). */
const modifiable: readonly string[] = [
  'dns_search',
  'docker_remove_delay',
  'enable_mesos_input_plugin',
  'gc_delay',
  'http_proxy',
  'https_proxy',
  'ip-detect',
  'no_proxy',
  'resolvers',
  'telemetry_enabled',
  'use_proxy',
];

/**
 * Settings that masters must share while only some of them have restarted, or that DC/OS has stored
 * elsewhere.
 */
const fixed: readonly (readonly [keys: RegExp, reason: string])[] = [
  [/^exhibitor_/, 'all Exhibitors must have the same storage, password and certificates to reach each other'],
  [/^zk_\w+_credentials$/, 'the access lists in ZooKeeper have the present credentials'],
  [/^security$/, 'the run could not check masters in two security modes'],
  [/^ca_certificate_/, 'the present authority has signed the certificates of all hosts'],
  [/^dcos_overlay_(?:enable|network)$/, 'the overlay log of Mesos has the present networks'],
];

/**
 * The differences, without the master list and without keys that no host reads. The result has no secrets.
 */
export function changedSettings(running: GenconfSettings, wanted: GenconfSettings): Changes {
  const keys = differentKeys(running.keys, wanted.keys).filter((key) => !installerKeys.includes(key));
  return [
    ...keys.map((key) => {
      const [before, after] = [
        shown(key, ownProperty(running.keys, key)),
        shown(key, ownProperty(wanted.keys, key)),
      ];
      return { key, before, after: after === before ? '(another value)' : after };
    }),
    ...differentScripts(running.scripts, wanted.scripts).map((key) => ({
      key,
      before: '(a script)',
      after: '(another script)',
    })),
  ];
}

/**
 * Any unknown key can hold a secret, so its value is shown only if it is a switch. The address of a proxy can
 * begin with a password.
 */
function shown(key: string, value: string | undefined): string {
  if (value === undefined) return '(not set)';
  const text = value.trim();
  if (!modifiable.includes(key)) return /^(?:true|false)$/.test(text) ? text : '(not shown)';
  const list = jsonIn(text);
  return (Array.isArray(list) ? list.join(', ') : text).replace(/^[^]*@/, '(not shown)@') || '(empty)';
}

/** Why these changes can't be rolled out, one sentence each. `running`: the keys of a master. */
export function obstacles(changes: Changes, running: UserConfig): readonly string[] {
  return changes.flatMap(({ key }) => {
    if (running[key] === hiddenValue)
      return [`'${key}' can't be compared: the masters hide it, and have no etc/user.config.full.yaml`];
    const reason = fixed.find(([keys]) => keys.test(key))?.[1];
    return reason === undefined ? [] : [`'${key}' can't change in a rolling restart: ${reason}`];
  });
}

/** What the operator must know about these changes. */
export function changeFindings(changes: Changes): readonly Finding[] {
  const others = changes.map(({ key }) => key).filter((key) => !modifiable.includes(key));
  return compact<Finding>([
    others.length > 0 && {
      rule: 'unlisted-setting',
      severity: 'warning',
      subject: formatList(others),
      message: `The vendor of DC/OS does not list ${formatList(others)} as modifiable after the install.`,
      remedy:
        'Check the spelling, because the generator ignores unknown keys. Try the change on a test cluster.',
    },
    ...changes.map(({ key, before, after }): Finding => ({
      rule: 'changed-setting',
      severity: 'info',
      subject: key,
      message: `${key} changes from ${before} to ${after}.`,
      remedy: 'If you did not intend this, correct genconf/ on the bootstrap node, and plan again.',
    })),
  ]);
}
