// The shortcuts of a plan, for the operator who approves it.

import type { Plan, Shortcut } from '../../planner/plan.js';
import { earlyStartIn, gateOfUpdated } from '../../planner/shortcuts.js';
import { list, paragraph, type Section, section } from '../text/document.js';

const earlyStart =
  'The services of an updated master start as soon as its own ZooKeeper serves, as they do from DC/OS 2.1.1 on. For that, the run writes /var/lib/dcos/bootstrap/exhibitor_pid_stat, whose value lapses when ZooKeeper restarts. It then restarts the name server (dcos-spartan or dcos-net) if that waits, dcos-gen-resolvconf, and dcos-mesos-master if that waits.';

const words: Readonly<Record<Shortcut, string>> = {
  'early-start': earlyStart,
  'early-start-at-new-size': earlyStart,
  'leader-node':
    'When a step stops the leading Mesos master and its process has ended, the run deletes its znode in /mesos/log_replicas, and its znode /mesos/json.info_N as soon as a quorum of replicas can vote. Another master then leads at once, and not after 10 s. Before the stop, the run deletes the znodes of ended Mesos masters that would be elected next. If the leading master also leads ZooKeeper, the run first restarts only its Mesos.',
  'unreachable-route':
    'During an election, the other masters get the route `unreachable` for the lost one, so that ZooKeeper 3.4 does not wait for it. The run deletes the route after the step. If the run is killed, the route goes by itself within 3 minutes.',
};

export function shortcutsSection(plan: Plan): readonly Section[] {
  const explained = [...new Set(plan.shortcuts?.map((shortcut) => words[shortcut]))];
  if (explained.length === 0) return [];
  return section(
    'Shortcuts',
    list(explained),
    ...(plan.stages.some(
      ({ from, ensemble }) =>
        earlyStartIn(plan, from, ensemble) !== null && gateOfUpdated(plan, from, ensemble) !== 'own',
    )
      ? [
          paragraph(
            'While the number of masters changes, the early start waits until as many ZooKeepers serve as DC/OS demands. It saves only the time until Exhibitor reports them.',
          ),
        ]
      : []),
    paragraph(
      'If a shortcut fails, the run waits longer, and is just as safe. --no-shortcuts plans without them.',
    ),
  );
}
