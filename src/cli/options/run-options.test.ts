import { expect, test } from 'vitest';
import { journalRecordSchema } from '../../engine/journal/events.js';
import { buildProgram } from '../program.js';
import { processTerminal } from '../terminal/terminal.js';

/** Each option that shapes a run, under the field of the journal that holds it. */
const journalled = {
  plan: `--platform --current --ensemble --target --replace --replicas --move --add --remove --rebuild --restart --upgrade-to --while-stopped --run-while-stopped --set
    --add-observer --promote --demote --down --gone --leader --spare --candidate --zookeeper --dcos --allow-rebuild --allow-renumber
    --allow-outage --reconfig --faults --recover --from-disk --from-backup --from-folder --take-over --reboot --reboot-limit
    --allow-damaged-source --before --before-delete --from-file --sessions --no-shortcuts --keep-pods --new-pods`,
  clusterFile: '--cluster',
  settings: '--tick',
  approvals: '--approve',
  simulation: '--simulate --seed --simulate-faults',
  options:
    '--no-backup --ignore --clients --pause --notify-command --notify-url --soak --allow-task-loss --clients-ready --give-up-disk',
  force: '--force',
};

/** Each option that leaves no mark on a run, under the reason. */
const others = {
  'answers a question before the run exists': '--yes --confirm --ignore-logs',
  'starts no run': '--dry-run --counterexample --version',
  'says where the journal is': '--home',
  'changes only what one command shows': '--output --no-color --quiet --verbose --details --watch',
};

// Each environment variable of a command is one of its options. A hidden option is an earlier name of another
// one.
test('each option of a command that drives a run is in the journal, or has a reason not to be', async () => {
  const program = await buildProgram(processTerminal(), () => undefined, null);
  const commands = program.commands.filter((one) =>
    ['apply', 'rehearse', 'resume', 'rollback', 'recover'].includes(one.name()),
  );
  const options = [program, ...commands].flatMap((one) =>
    one.options.filter(({ hidden }) => !hidden).map(({ long }) => long),
  );
  const classified = [...Object.values(journalled), ...Object.values(others)].flatMap((names) =>
    names.split(/\s+/),
  );
  expect(new Set(options)).toEqual(new Set(classified));
  expect(Object.keys(journalRecordSchema.options[0].shape)).toEqual(
    expect.arrayContaining(Object.keys(journalled)),
  );
});
