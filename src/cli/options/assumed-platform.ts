// Tells the operator when DC/OS is only assumed. Its rules can lead to the advice to wipe a healthy host.

import { platformFor } from '../../operations/planning/change-request.js';
import type { ChangeOptions } from './change-options.js';

/** The first line of the output for members that the options list; none if the platform is not a guess. */
export function assumedPlatformLines(options: ChangeOptions): readonly string[] {
  const { platform, dcos, current, ensemble } = options;
  const isAssumed = platform === undefined && dcos === undefined && (current ?? ensemble) !== undefined;
  return isAssumed && platformFor(options) === 'dcos'
    ? ['Assuming DC/OS masters. For plain ZooKeeper, add --platform zookeeper.']
    : [];
}
