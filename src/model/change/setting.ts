import { type Checked, refuse } from '../fault.js';
import { isSecretSetting } from '../secrets.js';

/** The plan, or the place of the data, depends on these keys of `zoo.cfg`. */
const fixed =
  /^(?:(?:server|group|weight)\..*|dataDir|dataLogDir|(?:c|secureC)lientPort(?:Address)?|dynamicConfigFile|electionAlg|peerType)$/;

export const reconfigKey = 'reconfigEnabled';

/** Whether these lines turn dynamic reconfiguration on. */
export function enablesReconfiguration(settings: Readonly<Record<string, string>>): boolean {
  return settings[reconfigKey]?.toLowerCase() === 'true';
}

/** Parses `KEY=VALUE`, a line for `zoo.cfg`. */
export function parseSetting(text: string, place: string): Checked<readonly [key: string, value: string]> {
  const parsed = parseStoredSetting(text, place);
  if (!parsed.ok) return parsed;
  const [key, value] = parsed.value;
  if (isSecretSetting(key, value))
    return refuse({
      rule: 'secret-setting',
      place,
      message: `${key} is a secret, and plan and journal would show its value.`,
      remedy:
        'Let the command of --while-stopped copy it from a file on the host. For a key store or trust store, set its passwordPath key (ZooKeeper 3.8 or later).',
    });
  return parsed;
}

/** The same for a line of a plan file. It has only the rules that all releases had, so do not add one here. */
export function parseStoredSetting(
  text: string,
  place: string,
): Checked<readonly [key: string, value: string]> {
  const [, key = '', value = ''] = /^([\w.-]+)=([^\r\n]*)$/.exec(text) ?? [];
  if (key === '')
    return refuse({
      rule: 'malformed-setting',
      place,
      message: `'${text}' is no line for zoo.cfg.`,
      remedy: 'Write KEY=VALUE, such as tickTime=3000.',
    });
  if (fixed.test(key))
    return refuse({
      rule: 'fixed-setting',
      place,
      message: `A restart can't change ${key}: the plan or the place of the data depends on it.`,
      remedy: 'Change members with --replace, --add or --remove. Change other keys by hand, without a run.',
    });
  if (key === reconfigKey && !enablesReconfiguration({ [key]: value.trim() }))
    return refuse({
      rule: 'fixed-setting',
      place,
      message: `A restart can only turn reconfiguration on, with ${key}=true.`,
      remedy: `To turn it off, write ${key}=false into each zoo.cfg, keep dynamicConfigFile, and then use --restart.`,
    });
  return { ok: true, value: [key, value.trim()] };
}
