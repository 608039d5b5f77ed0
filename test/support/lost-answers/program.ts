// Runs in the network of a lab. Records each command of a job, replays it with each loss, and prints a report for each.

import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { plan, recover, status } from '../../../src/index.js';
import { withConnections } from '../../../src/servers/host/connections/connections.js';
import { type Command, jobSchema, type LossReport } from './job.js';
import { type Loss, Replay, replays } from './tape.js';

const { commands, maxTurns, ...place } = jobSchema.parse(JSON.parse(process.argv[2] ?? ''));

interface Said {
  readonly text: string;
  /** What the operator may now do or believe. */
  readonly permissions: readonly string[];
}

async function run(command: Command): Promise<Said> {
  const end = await (command === 'status'
    ? status(place)
    : command === 'recover'
      ? recover({ ...place, dryRun: true })
      : plan({ ...place, ...command }));
  if (end.kind === 'failed') return { text: end.message, permissions: [] };
  if (end.kind === 'planned') {
    const source = end.plan.stages[0]?.recovery?.source;
    if (source !== undefined)
      return { text: source.kind, permissions: [`recover up to ${source.last.zxid}`] };
    // With `assumesHealth`, a plan is not called safe, and its run waits for the silent member.
    const { notReady = [], notes, assumesHealth } = end;
    return {
      text: [...notReady, ...notes].join('\n'),
      permissions: notReady.length === 0 && !assumesHealth ? ['run'] : [],
    };
  }
  if (end.kind !== 'healthy' && end.kind !== 'unhealthy') return { text: end.kind, permissions: [] };
  const { verdict, next = [], checks } = end.status;
  const findings = checks?.findings ?? [];
  const destructive = [...next, ...findings.flatMap((one) => one.commands ?? [])]
    .map((offered) => offered.command.replace(/ --cluster \S+/, ''))
    .filter((line) => / (?:recover|--rebuild|--gone|--replace)\b/.test(line) && !line.includes('--dry-run'));
  return {
    text: [verdict, checks?.dataCompared, ...findings.map(({ code, host }) => `${code} on ${host}`)].join(
      ', ',
    ),
    permissions: [...(verdict === 'healthy' ? [verdict] : []), ...destructive],
  };
}

/** Each answer alone, all answers to one question, and all answers of one host or port. */
function lossesOf({ asked }: Replay): Loss[] {
  const places = new Set([...asked.keys()].flatMap((question) => /^(?!kubectl).*?: /.exec(question) ?? []));
  return [
    ...[...places, ...asked.keys()].map((question) => ({ question, turn: 'always' as const })),
    ...[...asked].flatMap(([question, times]) =>
      times > 1 ? { question, turn: 'after-the-first' as const } : [],
    ),
    ...[...asked].flatMap(([question, times]) =>
      Array.from({ length: Math.min(times, maxTurns) }, (_, index) => ({ question, turn: index + 1 })),
    ),
  ];
}

/** Some commands repeat a question for minutes. */
const waitMs = 40_000;

async function loseEach(command: Command): Promise<LossReport> {
  await replays.run(new Replay('recording'), run, command);
  const whole = new Replay('none');
  const known = await replays.run(whole, run, command);
  const report: LossReport = {
    command,
    said: known.text,
    permissions: [...known.permissions],
    lost: 0,
    waiting: [],
    holes: [],
  };
  const losses = lossesOf(whole).values();
  const work = async (): Promise<void> => {
    for (const loss of losses) {
      const replay = new Replay(loss);
      const said = await Promise.race([replays.run(replay, run, command), sleep(waitMs, null)]);
      const added = said?.permissions.filter((one) => !known.permissions.includes(one)) ?? [];
      const name = `${loss.question} (${loss.turn})`;
      if (replay.hasLost) report.lost += 1;
      if (said === null) report.waiting.push(name);
      if (added.length > 0) report.holes.push(`${name} => ${added.join(', ')}: ${said?.text.slice(0, 300)}`);
    }
  };
  await Promise.all(Array.from({ length: 12 }, work));
  return report;
}

await withConnections(async () => {
  const reports = [];
  for (const command of commands) reports.push(await loseEach(command));
  writeFileSync(`${place.home}/reports.json`, JSON.stringify(reports));
});
process.exit(0);
