// A DC/OS plan as a checklist, with the commands of the manual runbook wherever they serve.

import { missingFrom } from '../../../model/change.js';
import { compact } from '../../../model/compact.js';
import { type Address, addressesIn, sameEnsemble } from '../../../model/ensemble.js';
import { at, invariant } from '../../../model/invariant.js';
import { isByRestart, type RestartStepKind, type ServerState } from '../../../model/stage.js';
import { formatList } from '../../../model/wording.js';
import { handoverOf, lastingConnectionString } from '../../../planner/client-impact.js';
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
} from '../../contract/checklist.js';
import type { DcosCluster } from '../cluster-file.js';
import { cockroachCommand, etcdStatusCommand, manualLeave } from '../tasks/databases/remedies.js';
import { storesOf } from '../tasks/databases/stores.js';
import { clusterVersion } from '../versions.js';
import {
  downloadCheck,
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
  const stepsOf = (stage: Stage): readonly DependentStep[] => steps.filter((now) => now.stage === stage);
  // With two lost masters, the services wait from the first stage into the second. So does the work that needs them.
  const settled = plan.stages.filter(
    (stage) => stage === plan.stages.at(-1) || stepsOf(stage).slice(-1).every(runsEverywhere),
  );
  const items = plan.stages.flatMap((stage, index) => [
    ...preparationItems(plan, stage),
    startItem(plan, stage, at(starts, index)),
    configurationItem(site, stage),
    ...stepsOf(stage).flatMap((now) => [...reinstallItems(now), stepItem(site, now, at(starts, index))]),
    ...(settled.includes(stage)
      ? itemsAfter(site, { ...stage, from: settled[settled.indexOf(stage) - 1]?.ensemble ?? plan.from })
      : []),
  ]);
  return { assumptions: assumptionsOf(site), items: [...items, ...dnsItems(plan)] };
}

function runsEverywhere({ step, running }: DependentStep): boolean {
  return step.serving.every((address) => running.includes(address));
}

/** `from`: the masters that the databases and the agents know. */
function itemsAfter(site: DcosSite, stage: Stage): readonly ChecklistItem[] {
  return [...databaseItems(site, stage), ...agentItems(site, stage)];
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

/** What takes time or can fail is done while all masters serve. */
function preparationItems(plan: Plan, stage: Stage): readonly ChecklistItem[] {
  const { from, to, gone, stages } = plan;
  const isFirst = stage === stages[0];
  const earlier = stages.slice(0, stages.indexOf(stage));
  const formerMasters = addressesIn(from, ...earlier.map(({ ensemble }) => ensemble));
  const wiped = missingFrom(stage.from, stage.ensemble).filter((host) => formerMasters.includes(host));
  const added = isFirst ? addressesIn(...stages.map(({ ensemble }) => ensemble)) : [];
  const empty = [...added.filter((host) => !formerMasters.includes(host)), ...wiped];
  const handover = handoverOf(plan);
  const notes = compact([
    isFirst &&
      'Save genconf/config.yaml. If the cluster has a database of users and permissions, back it up.',
    isFirst && !sameEnsemble(from, to) && 'Lower the TTL of the DNS names of the masters.',
    isFirst &&
      gone.length > 0 &&
      `Make sure that ${formatList(gone)} can never start again with the old disk.`,
    wiped.length > 0 && reinstallNote(wiped),
    handover?.stage === stage &&
      `No master of the start serves from step ${handover.lastStep.id} on. Go on only when DNS names, load balancers and clients know the new masters. This connection string is valid until the end: ${lastingConnectionString(plan)}`,
  ]);
  if (notes.length === 0) return [];
  return [checklistItem(`Prepare stage ${stage.number}`, { notes, checks: empty.map(emptyCheck) })];
}

function reinstallNote(hosts: readonly Address[]): string {
  return `Save the keys and your own files from ${formatList(hosts)}. Then install a new system with an empty disk there, at the same address.`;
}

/** The order of a stage is proved from this state, and for this leader. */
function startItem({ to }: Plan, { number }: Stage, start: StageState): ChecklistItem {
  const { serving, leader } = predict(start);
  invariant(leader !== null, `the ensemble serves before stage ${number}`);
  return checklistItem(`Before stage ${number}`, {
    checks: [
      rolesCheck(leader, { hosts: addressesIn(start.from), running: runningIn(start.servers), serving }),
      leaderCheck(leader, start.from, to),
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
        'The generator below prints "Node upgrade script URL: http://…". In this stage, type ',
        { command: 'URL=http://…' },
        ' on each host before its commands.',
      ],
      'On the bootstrap node, replace master_list in genconf/config.yaml by this, without indentation. Change nothing else:',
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
    checks: missingFrom(stage.from, stage.ensemble).map(downloadCheck),
  });
}

/** A master that is rebuilt within one stage can get its new system only after it has stopped. */
function reinstallItems({ stage, step: { id, kind, host } }: DependentStep): readonly ChecklistItem[] {
  if (kind !== 'install' || !addressesIn(stage.from).includes(host)) return [];
  const parts = { notes: [reinstallNote([host])], checks: [emptyCheck(host)] };
  return [checklistItem(`Before ${id}: ${host} must be empty`, parts)];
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

const stopCommand = 'sudo systemctl stop -- $(systemctl show -p Wants dcos.target | cut -d= -f2)';

function actionOf(
  site: DcosSite,
  kind: RestartStepKind,
  host: Address,
  { from, ensemble }: Stage,
): { readonly lines: readonly string[]; readonly checks: readonly HandCheck[] } {
  switch (kind) {
    case 'stop':
      return { lines: [stopCommand], checks: [stoppedCheck(host)] };
    case 'fence':
      // A master whose ZooKeeper is down has no step `stop`, but its Exhibitor and its Mesos can still run.
      return {
        lines: [stopCommand, 'sudo systemctl disable dcos.target dcos-setup.service'],
        checks: [stoppedCheck(host), fencedCheck(host)],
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
  const on = at(ensemble, 0).address;
  const ofCockroach = (left: Address): ChecklistItem =>
    checklistItem(`After stage ${number}: remove ${left} from CockroachDB`, {
      notes: [
        `The first command lists the nodes. In the second one, replace ID by the id of ${left}, and of no other node.`,
        'Then repeat the third one until ranges_underreplicated is 0 for all masters. Otherwise the next change can lose users and permissions.',
      ],
      commands: [
        ['status', '--all'],
        ['decommission', 'ID', '--wait=live'],
        ['status', '--ranges'],
      ].map((words) => ({ on, lines: [cockroachCommand(site, ...words)] })),
    });
  const ofEtcd = (left: Address): ChecklistItem =>
    checklistItem(`After stage ${number}: remove ${left} from etcd`, {
      notes: ['Go on only when the second command shows only the masters, all healthy.'],
      commands: [`sudo sh -c ${quote(manualLeave(site, left))}`, etcdStatusCommand].map((line) => ({
        on,
        lines: [line],
      })),
    });
  return missingFrom(ensemble, from).flatMap((left) =>
    compact([cockroach && ofCockroach(left), etcd && ofEtcd(left)]),
  );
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
    ...(left.length === 0 ? [] : [`Never start DC/OS again on ${formatList(left)}.`]),
    'If you have a cluster file of Succession, write the new masters into it.',
  ];
  return [checklistItem('At the end', { notes })];
}

function runningIn(servers: readonly ServerState[]): readonly Address[] {
  return servers.filter(({ running }) => running).map(({ address }) => address);
}
