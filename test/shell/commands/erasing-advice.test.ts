// No message and no page of the manual tells the operator to erase data. src/model/data-advice.ts says how to keep them.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const top = join(import.meta.dirname, '../../..');

const verb = /(?:erase|wipe|empty|clear|delete|remove|purge|discard|destroy)/.source;
const data =
  /(?:data|dataDir|disks?|folders?|director(?:y|ies)|claims?|volumes?|pods?|snapshots?|logs?|backups?|version-2|paths)/
    .source;
/** What stands before an imperative: the start of a text or a clause, or a word that joins two instructions. */
const clauseStart = /(?:^|['"`*]|[.,:;}] |^\s*- |\b(?:and|or|then|first|only|just|otherwise|must|should) )/
  .source;

const signs: readonly RegExp[] = [
  new RegExp(`${clauseStart}${verb} (?!no )(?:[^\\s.,:;]+ ){0,5}?[\`*]*${data}\\b(?!-)`, 'i'),
  new RegExp(`\\bby (?:eras|wip|empty|clear|delet|remov|purg)ing (?:\\S+ ){0,3}?${data}\\b`, 'i'),
  /\bmust start (?:again )?from an empty disk/,
  /\bmove (?:\S+ ){0,4}?(?:data|content|version-2)\b(?: \S+){0,2} away\b/i,
  /\brm -r|'rm', '-r|zkCleanup|\bvolume (?:rm|prune)|\bdown (?:-v|--volumes)/,
  /kubectl delete (?:pod|pv)|(?<!podDeletionAdvice\()kubectlLine\([\w.]+, 'delete', '(?:pod|pv)/,
];

/** The sentences that have such a sign. */
function erasingSentences(text: string): readonly string[] {
  return text.split(/\n|(?<=[a-z`)]\.) (?=[A-Z*])/).filter((one) => signs.some((sign) => sign.test(one)));
}

/** A file, a part of its sentence, and why that sentence can lose no data. */
const exceptions: readonly (readonly [string, string, string])[] = [
  ['lab.ts', 'delete the folder of the lab', 'a lab has no real data'],
  ['lab.ts', 'Kill a server and delete its data', 'a lab has no real data'],
  ['program.ts', 'List or delete the backups', 'the command that compares a copy first'],
  ['backups.ts', "'Delete a ", 'the help of that command'],
  ['search-words.ts', 'clean cleanup retention', 'words of a question, which are never printed'],
  ['counterexample.ts', 'finds only empty replicas', 'no advice'],
  ['proof.md', 'Empty disks have a vote', 'no advice'],
  ['dcos-masters.md', 'begins a new, empty log', 'no advice'],
  ['check-pages.ts', 'or a tool that prunes objects', 'a cause, and no advice'],
  ['move-tasks.ts', 'if it never had a vote', 'a task of the run, which compares the disk first'],
  ['end-pod.ts', 'the StatefulSet without its pods', 'pods and claims stay'],
  [
    'list-findings.ts',
    "'delete', 'pod', name",
    'a quorum serves without this pod, whose claims were checked',
  ],
  ['used-hosts.ts', "quote('rm', '-rf'", 'the same command has copied the data before'],
  ['kubernetes.md', 'kubectl delete pvc "$claim"', 'the same command has set the volume to Retain'],
  ['kubernetes.md', 'If the claim still has a pod', 'its volume is retained'],
  ['kubernetes.md', 'Then delete the pod', 'after `succession verify` has passed the copy'],
  ['statefulsets.md', 'the pod with the highest weight first', 'step 1 has checked the claims'],
  ['statefulsets.md', 'Delete the other pods, one at a time', 'step 1 has checked the claims'],
];

/** The owner of the advice; labs, whose data are made up; and pages that are generated from `src/` or are no manual. */
const unsearched =
  /\.test\.ts$|^src\/(?:model\/data-advice\.ts|lab\/)|^docs\/(?:internals\/|reference\/(?:checks|failures)\.md)/;

/** Code without its comments, a page without the breaks inside its paragraphs, and what a script prints. */
function shownText(file: string): string {
  const text = readFileSync(join(top, file), 'utf8');
  if (file.endsWith('.ts')) return text.replace(/^\s*(?:\/\/|\/?\*).*$/gm, '');
  if (file.endsWith('.md')) return text.replace(/(?<=[^\n|`])\n *(?=[A-Za-z[*]|`[^`])/g, ' ');
  return [...text.matchAll(/^[^#\n]*?\b(?:echo|printf|(?:fail|say) \S+) ([^|&\n]*)/gm)]
    .map(([, said]) => said)
    .join('\n');
}

const found = ['src', 'docs']
  .flatMap((folder) =>
    readdirSync(join(top, folder), { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`),
  )
  .concat('README.md')
  .filter((file) => /\.(?:ts|sh|md)$/.test(file) && !unsearched.test(file))
  .flatMap((file) => erasingSentences(shownText(file)).map((line) => ({ file, line: line.trim() })));

const excuses = (
  [name, part]: (typeof exceptions)[number],
  { file, line }: (typeof found)[number],
): boolean => file.endsWith(`/${name}`) && line.includes(part);

test('no message and no page advises to erase data', () => {
  const unexcused = found.filter((one) => !exceptions.some((exception) => excuses(exception, one)));
  expect(unexcused.map(({ file, line }) => `${file}: ${line}`)).toEqual([]);
});

test('each exception is still needed', () => {
  expect(exceptions.filter((exception) => !found.some((one) => excuses(exception, one)))).toEqual([]);
});

test.each([
  '`Never start ZooKeeper on ${hosts} again. ${danger} Erase the data of a lost host before it returns.`',
  '`while a quorum of the other members serves, stop ${host}, empty its data directory and start it`',
  "'no digest mismatches: a server that differs must start again from an empty disk'",
  'Then delete the pod. If a quorum of the others serves your data, the new pod copies them',
  '5. On each plain member or pod, delete the folder `succession-backup` in `dataDir`',
  '- These backups have the secrets in your znodes. To free the space of one, delete its folder.',
  "clearHost: 'clear the data directory on',",
  "clearHost: 'delete the claims of',",
  "clearHost: 'remove DC/OS and its data from',",
  "`give it a new pod, and resume the run: ${kubectlLine(api.place, 'delete', 'pod', address)}`",
  "`if you do not need these data: ${kubectlLine(cluster.kubernetes, 'delete', 'pvc', ...left)}`",
  "'On Kubernetes, delete all pods at once.'",
  'Never start DC/OS there again. Wipe its disk when you no longer need it.',
  '`, for example by deleting backups of earlier runs in ${folders}`',
  "'Free space with `zkCleanup.sh -n 3`'",
  "paths.length > 0 && quote('rm', '-rf', ...paths),",
  "'stop it, and move its data away'",
])('the search finds %s', (text) => {
  expect(erasingSentences(text)).toHaveLength(1);
});
