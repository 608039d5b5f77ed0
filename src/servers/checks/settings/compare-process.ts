// The one comparison of a running server with its files: options, heap, settings, version and certificates. Pure.
// `status` shows it, a plan lists it, and a run repeats it after each restart.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { offer } from '../../../engine/contract/next-command.js';
import {
  secretValue,
  ownSetting,
  type PendingChange,
  pendingWords,
  type ProcessComparison,
} from '../../../engine/contract/process-changes.js';
import type { Address } from '../../../model/ensemble.js';
import { hasSecret } from '../../../model/secrets.js';
import { formatList, moment } from '../../../model/wording.js';
import type { OptionChange, StartDefinition } from '../../member/next-start/next-options.js';
import { optionsInForce, type OptionValue, optionValue } from '../../member/next-start/option-values.js';
import type { ConfiguredMember } from '../../member/read-member.js';
import { isSettingOn } from '../../member/read-server.js';
import {
  awaitsRestart,
  type Certificate,
  type CertificateReading,
  tlsUses,
} from '../security/read-certificates.js';

type Part = Partial<Pick<ProcessComparison, 'options' | 'values' | 'pending' | 'unread' | 'obstacles'>>;

/** `settings`: the lines that a plan will add to its `zoo.cfg`. */
export function compareProcess(
  member: ConfiguredMember,
  certificates: readonly CertificateReading[],
  settings: Readonly<Record<string, string>> = {},
): ProcessComparison {
  const { next, startFacts, definition } = member;
  const ofOptions = compareOptions(member);
  const parts = [
    ofOptions,
    compareSettings(member, settings),
    compareVersion(member),
    compareJava(member),
    ...(definition === null ? [] : [compareDefinition(definition)]),
    ...certificates.filter((one) => !beginsWithNextStart(member, one)).map(compareCertificate),
  ];
  return {
    options: ofOptions.options ?? null,
    values: Object.fromEntries(parts.flatMap(({ values = {} }) => Object.entries(values))),
    hasNewFiles: next.files.length > 0 || startFacts.hasNewSettings,
    pending: parts.flatMap(({ pending = [] }) => pending),
    unread: parts.flatMap(({ unread = [] }) => unread),
    obstacles: parts.flatMap(({ obstacles = [] }) => obstacles),
  };
}

function shownOption(option: string): OptionValue {
  const { name, value } = optionValue(option);
  return { name: hasSecret(name) ? '-Xlog' : name, value: hasSecret(option) ? secretValue : value };
}

/** Java uses these only without `-Xmx`, which the scripts of Apache and Kafka always set. */
const sizesHeap = /^-XX:MaxRAM(?:Percentage|Fraction)?=/;

function compareOptions({ host: { options }, next, startFacts, starter }: ConfiguredMember): Part {
  const { files, changes, source } = next;
  const since = `${formatList(files)} ${files.length === 1 ? 'has' : 'have'} changed since its start`;
  const heap = options.findLast((option) => option.startsWith('-Xmx'));
  const inVain = heap === undefined ? undefined : options.find((option) => sizesHeap.test(option));
  const inForce = [...optionsInForce(options).values()].map((option) => {
    const { name, value } = shownOption(option);
    return {
      name,
      value: inVain !== undefined && sizesHeap.test(option) ? `${value}, overridden by -Xmx` : value,
    };
  });
  const byName =
    options.length === 0 ? null : Object.fromEntries(inForce.map(({ name, value }) => [name, value]));
  const pending = changes.map(pendingOption);
  if (source === 'command-line' && pending.length > 0)
    return { options: byName, unread: [`${since}, but a run repeats the present command line of its Java`] };
  const heaps = new Set(options.filter((option) => option.startsWith('-Xmx')));
  const obstacles = [
    ...(heaps.size > 1
      ? [`it has ${formatList([...heaps])}, and Java takes the last: change or remove that one`]
      : []),
    ...(options.some((option) => option.startsWith('-Dzookeeper.log.file='))
      ? [
          'zkServer.sh reads only JVMFLAGS, SERVER_JVMFLAGS and, except on Debian, ZK_SERVER_HEAP: use one of them, and set it in one place',
        ]
      : []),
    ...(inVain === undefined
      ? []
      : [`Java ignores ${inVain} beside ${heap}: set the heap in megabytes instead`]),
    ...(startFacts.loadedUnit === undefined
      ? []
      : ['systemd has not loaded the changed unit: run systemctl daemon-reload']),
    ...(starter.command.includes('supervisorctl')
      ? ['supervisord loads a changed file only with supervisorctl update, which restarts the whole group']
      : []),
  ];
  return { options: byName, pending, obstacles };
}

function pendingOption({ running, asked, source, isCertain }: OptionChange): PendingChange {
  const [before, after] = [running, asked].map((option) => (option === null ? null : shownOption(option)));
  return {
    subject: 'option',
    name: after?.name ?? before?.name ?? '',
    running: before?.value ?? null,
    asked: after?.value ?? null,
    source,
    isCertain,
  };
}

/** A server reports only its times and a few limits. With `reconfigEnabled`, it writes `zoo.cfg` itself. */
function compareSettings(member: ConfiguredMember, further: Readonly<Record<string, string>>): Part {
  const { service, observed, paths, startFacts } = member;
  const reported = Object.entries(service.settings ?? {});
  const asked = new Map([...observed.settings, ...Object.entries(further)]);
  const pending = reported.flatMap(([name, running]): readonly PendingChange[] => {
    const isOwn = Object.hasOwn(further, name);
    const value = isOwn || startFacts.hasNewSettings ? settingIn(asked, name) : running;
    if (Number.isNaN(value) || value === running) return [];
    const source = isOwn || !startFacts.hasNewSettings ? ownSetting : paths.configuration;
    const isCertain = asked.has(name);
    return [{ subject: 'setting', name, running: `${running}`, asked: `${value}`, source, isCertain }];
  });
  const isByOperator = startFacts.hasNewSettings && !isSettingOn(member, 'reconfigEnabled');
  const which = reported.length === 0 ? 'none of its settings' : 'only its times and maxClientCnxns';
  return {
    values: Object.fromEntries(reported.map(([name, value]) => [name, `${value}`])),
    pending,
    unread:
      isByOperator && observed.isBehind !== true && pending.length === 0
        ? [`${paths.configuration} has changed since its start, and the server reports ${which}`]
        : [],
  };
}

/** With the defaults of `QuorumPeerConfig`, for which -1 stands too. NaN: not known. */
function settingIn(settings: ReadonlyMap<string, string>, key: string): number {
  const value = Number(settings.get(key) ?? -1);
  const tickMs = Number(settings.get('tickTime'));
  const defaults: Readonly<Record<string, number>> = {
    maxClientCnxns: 60,
    minSessionTimeout: 2 * tickMs,
    maxSessionTimeout: 20 * tickMs,
  };
  return value < 0 ? (defaults[key] ?? Number.NaN) : value;
}

function versionsIn(texts: readonly string[]): readonly string[] {
  return [...new Set(texts.flatMap((text) => text.match(/(?<=zookeeper-)3\.\d+\.\d+/g) ?? []))];
}

/** The version that a vendor's server reports can differ from the name of its jar, so names are compared with names. */
function compareVersion({ service, startFacts, next }: ConfiguredMember): Part {
  const [open] = versionsIn(startFacts.openJar.map((path) => path.slice(path.lastIndexOf('/'))));
  const running = open ?? service.version;
  if (running === null) return {};
  const inFiles = next.source === 'files' ? versionsIn([next.changedText]) : [];
  const isNamed = inFiles.length === 1 && !inFiles.includes(running);
  const onDisk = versionsIn(startFacts.nextJar.map((path) => path.slice(path.lastIndexOf('/'))));
  const [asked = running, ...others] = isNamed ? inFiles : onDisk;
  const change = {
    subject: 'version',
    name: 'version',
    running,
    asked,
    source: (isNamed ? next.files[0] : startFacts.nextJar[0]) ?? '',
    isCertain: !isNamed && open !== undefined,
  } as const;
  return { values: { version: running }, pending: asked === running || others.length > 0 ? [] : [change] };
}

/** A changed file can name yet another Java. */
function compareJava({ startFacts: { openJava, nextJava } }: ConfiguredMember): Part {
  const running = openJava?.replace(/ \(deleted\)$/, '') ?? '';
  if (running === '') return {};
  const asked = nextJava ?? running;
  const change = {
    subject: 'version',
    name: 'Java',
    running,
    asked,
    source: 'a changed link',
    isCertain: false,
  } as const;
  return { values: { Java: running }, pending: asked === running ? [] : [change] };
}

function compareDefinition({ image, source, unread, obstacles }: StartDefinition): Part {
  if (image === undefined) return { unread, obstacles };
  const { former: running, next: asked } = image;
  // A webhook can give each new pod the image of a mirror.
  const change = { subject: 'image', name: 'image', running, asked, source, isCertain: false } as const;
  return { values: { image: running }, pending: running === asked ? [] : [change], unread, obstacles };
}

function certificateWords({ fingerprint, endsAt }: Certificate): string {
  return `${fingerprint.slice(0, 8)} until ${moment(endsAt)}`;
}

/** A plan or an edit of `zoo.cfg` adds this use of TLS, so the running server has no certificate to compare. */
function beginsWithNextStart(
  { observed, startFacts }: ConfiguredMember,
  { use, served }: CertificateReading,
): boolean {
  return served.kind === 'off' && (startFacts.hasNewSettings || !tlsUses(observed).includes(use));
}

function compareCertificate(reading: CertificateReading): Part {
  const { use, path, inFile, served } = reading;
  const name = `${use} certificate`;
  if (served.kind !== 'known')
    return { unread: [`the ${name} that it presents was not read: ${served.reason}`] };
  const running = certificateWords(served);
  const values = { [name]: running };
  if (inFile.kind === 'unread') return { values, unread: [`${path} was not read: ${inFile.reason}`] };
  const asked = certificateWords(inFile);
  const change = { subject: 'certificate', name, running, asked, source: path, isCertain: true } as const;
  return { values, pending: awaitsRestart(reading) ? [change] : [] };
}

/** One finding for each member that waits for a restart. If all do, one command restarts them all. */
export function pendingFindings(
  processes: ReadonlyMap<Address, ProcessComparison>,
): readonly MemberFinding[] {
  const waiting = [...processes].flatMap(([host, { pending }]) => {
    const changes = pending.filter(({ source }) => source !== ownSetting);
    return changes.length === 0 ? [] : [{ host, changes }];
  });
  return waiting.map(({ host, changes }) => {
    const sources = formatList([...new Set(changes.map(({ source }) => source))]);
    const seen = `the next start ${pendingWords(changes)}, because of ${sources}`;
    const restart = offer(
      { kind: 'restart', ...(waiting.length === 1 && { host }) },
      changes.some(({ asked }) => asked === null)
        ? 'to keep an option that no file has, first write it there. Then restart'
        : 'if you want that, restart',
    );
    return {
      ...memberFinding('options-changed', host, seen, { repair: 'other', commands: [restart] }),
      changes,
    };
  });
}
