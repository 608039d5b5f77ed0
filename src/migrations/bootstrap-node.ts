// What release db89dd94 left on the bootstrap node of DC/OS.

import { isObject } from './json-edits.js';

/**
 * The name under which release db89dd94 kept a task's copy of config.yaml: without `.configure` at the end.
 */
export function earlierConfigCopyName(taskId: string): string {
  return `config.yaml.succession-${taskId.replace(/\.\w+$/, '')}`;
}

/**
 * The parsed state file of the task `configure` of any release, with today's fields. It is not validated.
 * Release db89dd94 left out the masters before and after the stage, so the caller names them.
 */
export function currentConfigurationState(
  value: unknown,
  before: readonly string[],
  after: readonly string[],
): unknown {
  if (!isObject(value) || !('configurationPackage' in value)) return value;
  const {
    configSha,
    configurationPackage,
    upgradeUrl,
    installUrl,
    previousPackage,
    previousUrl = '',
  } = value;
  const previous = { masters: before.toSorted(), package: previousPackage, upgradeUrl: previousUrl };
  const masters = after.toSorted();
  return {
    configSha,
    configuration: { masters, package: configurationPackage, upgradeUrl, installUrl, previous },
  };
}
