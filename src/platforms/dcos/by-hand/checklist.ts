// A DC/OS plan as a checklist, with the commands of the manual runbook wherever they serve.

import { missingFrom } from '../../../model/change.js';
import { type Address, addressesIn, sameEnsemble } from '../../../model/ensemble.js';
import { at, invariant } from '../../../model/invariant.js';
import { isByRestart, type RestartStepKind, type ServerState } from '../../../model/stage.js';
import { formatList } from '../../../model/wording.js';
import type { Plan, Stage } from '../../../planner/plan.js';
import { playSteps, predict } from '../../../planner/predict/predict.js';
import type { StageState } from '../../../planner/stage-state.js';
import { type DependentStep, dependentSteps } from '../../../planner/timeline/dependents.js';
import { prepareStages } from '../../../planner/verify/verify-plan.js';
import { stageChange } from '../../../planner/wording.js';
import { quote } from '../../../remote/quote.js';
import {
  type Checklist,
  type ChecklistItem,
  checklistItem,
  type HandCheck,
  type Note,
} from '../../contract/checklist.js';
import type { DcosCluster } from '../cluster-file.js';
import { cockroachCommand, etcdStatusCommand, manualLeave } from '../tasks/databases/remedies.js';
import { storesOf } from '../tasks/databases/stores.js';
import { clusterVersion } from '../versions.js';
import {
  emptyCheck,
  fencedCheck,
  leaderCheck,
  listCheck,
  mesosCheck,
  rolesCheck,
  stoppedCheck,
} from './hand-checks.js';

/** What the commands depend on. `bootstrap` is null without a cluster file. */
export interface DcosSite extends Pick<DcosCluster, 'dcos'> {
  readonly bootstrap: DcosCluster['bootstrap'] | null;
}

/** `plan` changes members, and was made without shortcuts. */
export function dcosChecklist(site: DcosSite, plan: Plan): Checklist {
  const starts = prepareStages(plan).map((prepared) => {
    invariant(prepared.kind === 'task', 'each stage of a plan that was just made can be played');
    return prepared.task.stageState;
  });
  const steps = dependentSteps(plan.stages, plan);
  const items = plan.stages.flatMap((stage, index) => [
    startItem(plan, stage, at(starts, index)),
    configurationItem(site, stage),
    ...steps
      .filter((now) => now.stage === stage)
      .flatMap((now) => [...emptyHostItems(now), stepItem(site, now, at(starts, index))]),
    ...databaseItems(site, stage),
    ...agentItems(site, stage),
  ]);
  return { assumptions: assumptionsOf(site), items: [...items, ...dnsItems(plan)] };
}

function assumptionsOf({ dcos: { version, variant, security }, bootstrap }: DcosSite): readonly string[] {
  const edition = `The commands are for DC/OS ${version}, ${variant === 'open' ? 'open' : 'Enterprise'}.`;
  return [
    bootstrap === null && variant === 'enterprise'
      ? `${edition} For the open variant, use --by-hand open.`
      : edition,
    ...(variant === 'enterprise'
      ? [
          'A certificate authority of your own needs its key on each new master, and Exhibitor over TLS its certificates.',
        ]
      : []),
    ...(variant === 'enterprise' && (bootstrap === null || security === 'strict')
      ? ['Under strict security, the check of Mesos needs https and your token.']
      : []),
  ];
}

/** The order of a stage is proved from this state, and for this leader. */
function startItem({ gone }: Plan, { number }: Stage, start: StageState): ChecklistItem {
  const { serving, leader } = predict(start);
  invariant(leader !== null, `the ensemble serves before stage ${number}`);
  const first = [
    'Save genconf/config.yaml. Lower the TTL of the DNS names of the masters.',
    ...(gone.length === 0
      ? []
      : [`Make sure that ${formatList(gone)} can never start again with the old disk.`]),
  ];
  return checklistItem(`Before stage ${number}`, {
    notes: number === 1 ? first : [],
    checks: [
      rolesCheck(leader, { hosts: addressesIn(start.from), running: runningIn(start.servers), serving }),
      leaderCheck(leader),
      listCheck(leader, start.from),
    ],
  });
}

function configurationItem({ dcos, bootstrap }: DcosSite, stage: Stage): ChecklistItem {
  const generator = bootstrap?.generator ?? `dcos_generate_config${dcos.variant === 'open' ? '' : '.ee'}.sh`;
  const generate = `sudo bash ${generator} --generate-node-upgrade-script ${dcos.version}`;
  return checklistItem(`Stage ${stage.number}: ${stageChange(stage)}`, {
    notes: [
      [
        'The generator below prints "Node upgrade script URL: ADDRESS". In this stage, type ',
        { command: 'URL=ADDRESS' },
        ' on each host before its commands.',
      ],
      'On the bootstrap node, replace master_list in genconf/config.yaml by this, and change nothing else:',
    ],
    paste: ['master_list:', ...addressesIn(stage.ensemble).map((address) => `- ${address}`)],
    commands: [
      bootstrap === null
        ? { on: 'the bootstrap node, in the folder with genconf/', lines: [generate] }
        : {
            on: bootstrap.address,
            lines: [
              `sudo sh -c ${quote(`cd ${quote(bootstrap.directory)} && ${generate.replace('sudo ', '')}`)}`,
            ],
          },
    ],
  });
}

function emptyHostItems({ step: { id, kind, host } }: DependentStep): readonly ChecklistItem[] {
  if (kind !== 'install') return [];
  return [checklistItem(`Before ${id}: ${host} must be empty`, { checks: [emptyCheck(host)] })];
}

function stepItem(site: DcosSite, now: DependentStep, start: StageState): ChecklistItem {
  const { stage, step } = now;
  const { id, kind, host, reason, serving } = step;
  invariant(isByRestart(kind), `DC/OS has no step ${kind}`);
  const serversAfter = (count: number): readonly ServerState[] =>
    playSteps(start, stage.steps.slice(0, count)).end.servers;
  const index = stage.steps.indexOf(step);
  const running = runningIn(serversAfter(index + 1));
  const isFenced = serversAfter(index).some(({ address, fenced }) => address === host && fenced);
  const canRecover = now.hasQuorumAfter && step.leader !== null;
  const withMesos = canRecover
    ? running.filter((address) => now.running.includes(address) && serving.includes(address))
    : [];
  const later = running.filter((address) => !withMesos.includes(address));
  const { lines, checks } = actionOf(site, kind, host, stage);
  const enable =
    isFenced && kind !== 'install' ? ['sudo systemctl enable dcos.target dcos-setup.service'] : [];
  return checklistItem(`${id} ${kind} ${host}`, {
    notes: [
      `Why now: ${reason}.`,
      ...(step.failureTolerance < 0 ? ['ZooKeeper does not serve during this step. Do not pause.'] : []),
      ...(kind === 'fence' || later.length === 0
        ? []
        : [
            `Afterwards, do not wait for Mesos or the health checks on ${formatList(later)}: they need a later step.`,
          ]),
    ],
    commands: [{ on: host, lines: [...enable, ...lines] }],
    checks: [
      ...checks,
      ...(kind === 'fence'
        ? []
        : [rolesCheck(host, { hosts: addressesIn(stage.from, stage.ensemble), running, serving })]),
      ...(kind === 'fence' || withMesos.length === 0 ? [] : [mesosCheck(host, withMesos)]),
    ],
  });
}

function actionOf(
  site: DcosSite,
  kind: RestartStepKind,
  host: Address,
  { from, ensemble }: Stage,
): { readonly lines: readonly string[]; readonly checks: readonly HandCheck[] } {
  switch (kind) {
    case 'stop':
      return {
        lines: ['sudo systemctl stop -- $(systemctl show -p Wants dcos.target | cut -d= -f2)'],
        checks: [stoppedCheck(host)],
      };
    case 'fence':
      return {
        lines: ['sudo systemctl disable dcos.target dcos-setup.service'],
        checks: [fencedCheck(host)],
      };
    case 'install':
      return {
        lines: ['curl -fsSO "${URL%/upgrade/*}/dcos_install.sh" && sudo bash dcos_install.sh master'],
        checks: [listCheck(host, ensemble)],
      };
    case 'update':
      return { lines: [upgradeCommand(site, 'master')], checks: [listCheck(host, ensemble)] };
    case 'start':
      return { lines: ['sudo systemctl start --no-block dcos.target dcos-exhibitor'], checks: [] };
    case 'restart':
      return { lines: ['sudo systemctl restart dcos-exhibitor'], checks: [listCheck(host, from)] };
  }
}

/** The script finds the role itself. Its own checks can't pass while the services of a master wait for a later step. */
function upgradeCommand(site: DcosSite, role: 'master' | 'slave'): string {
  const { skipsChecks, upgradeArgument } = clusterVersion(site);
  const words = [
    ...(skipsChecks && role === 'master' ? ['--skip-checks'] : []),
    ...(upgradeArgument === 'ignored' ? [role] : []),
  ];
  return ['curl -fsSO "$URL" && sudo bash dcos_node_upgrade.sh', ...words].join(' ');
}

function databaseItems(site: DcosSite, { number, from, ensemble }: Stage): readonly ChecklistItem[] {
  const { cockroach, etcd } = storesOf(site);
  const left = missingFrom(ensemble, from);
  if (left.length === 0 || (!cockroach && !etcd)) return [];
  const ofCockroach: Note = [
    'Find the id of each in CockroachDB with ',
    { command: cockroachCommand(site, 'status', '--all') },
    ', and remove it with ',
    { command: cockroachCommand(site, 'decommission', 'ID', '--wait=live') },
    '. Go on only when ranges_underreplicated is 0 on all masters: otherwise the next change can lose users and permissions.',
  ];
  const ofEtcd: Note = [
    'Remove each from etcd, in a shell of root: ',
    { command: manualLeave(site) },
    '. Then ',
    { command: etcdStatusCommand },
    ' must show only the masters, all healthy.',
  ];
  const notes = [
    'Type these commands on a master that stays.',
    ...(cockroach ? [ofCockroach] : []),
    ...(etcd ? [ofEtcd] : []),
  ];
  return [checklistItem(`After stage ${number}: remove ${formatList(left)} from the databases`, { notes })];
}

function agentItems(site: DcosSite, { number, from, ensemble }: Stage): readonly ChecklistItem[] {
  if (sameEnsemble(from, ensemble)) return [];
  const on = 'each agent';
  return [
    checklistItem(`After stage ${number}: update the agents`, {
      notes: [
        'Begin with one agent. The command is the same for public agents. Tasks of frameworks that do not checkpoint end.',
      ],
      commands: [{ on, lines: [`sudo docker ps && ${upgradeCommand(site, 'slave')}`] }],
      checks: [
        {
          on,
          lines: ["grep -o '[0-9][0-9.]*' /opt/mesosphere/etc/master_list | LC_ALL=C sort"],
          expected: addressesIn(ensemble),
          otherwise: 'Read the output of the script, and update no further agent until you know the cause.',
        },
      ],
    }),
  ];
}

function dnsItems({ from, to }: Plan): readonly ChecklistItem[] {
  if (sameEnsemble(from, to)) return [];
  const left = missingFrom(to, from);
  const notes = [
    `Let DNS names and load balancers point to ${formatList(addressesIn(to))}.`,
    ...(left.length === from.length
      ? ['No old master stays, so add each new master to them as soon as its stage is complete.']
      : []),
    ...(left.length === 0 ? [] : [`Never start DC/OS again on ${formatList(left)}.`]),
    'If you have a cluster file of Succession, write the new masters into it.',
  ];
  return [checklistItem('At the end', { notes })];
}

function runningIn(servers: readonly ServerState[]): readonly Address[] {
  return servers.filter(({ running }) => running).map(({ address }) => address);
}
