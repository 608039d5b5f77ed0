import type { ServiceObservation } from '../../model/server-report.js';
import { withLimit } from '../../time/limit.js';
import { speaksTlsInstead } from '../tls.js';
import { type LoadAccess, loadAccess } from './access.js';
import { adminPlaceIn, queryAdminServer } from './admin-server.js';
import { sendFourLetterWord, type FourLetterAnswer, type FourLetterWord } from './four-letter.js';
import {
  type ConfigurationAnswer,
  isMonitorLine,
  type MonitorAnswer,
  type Parsed,
  parseConfigurationAnswer,
  parseMonitorAnswer,
  parseServerAnswer,
  type ServerAnswer,
} from './four-letter-answers.js';
import { type LoadFigures, parseLoad, parseLoadFigures } from './load-figures.js';
import { readLoadedList } from './reconfigure.js';
import type { NameServer } from './server-lines.js';

/** The answers to commands that a server does not allow. It reads `4lw.commands.whitelist` only when it starts. */
export type Refusals = Map<FourLetterWord, FourLetterAnswer>;

/** `timeoutMs`: for all questions together; default 2 s. */
interface ObserveOptions {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
  readonly access?: LoadAccess | undefined;
  /** The settings of the server, for its admin server and `reconfigEnabled`. Absent: the defaults. */
  readonly findSettings?: () => Promise<ReadonlyMap<string, string>>;
  /** Kept between observations of one server. */
  readonly refusals?: Refusals;
  /** Gives the addresses of the server list. */
  readonly nameServer?: NameServer;
  /** A session is two transactions. Without one, the server list can stay unknown. */
  readonly withoutSession?: true;
}

/** The answers to `srvr`, `mntr` and `conf`. Null: no answer. */
interface Answers {
  readonly server: Parsed<ServerAnswer> | null;
  readonly monitor: Parsed<MonitorAnswer> | null;
  readonly configuration: Parsed<ConfigurationAnswer> | null;
  readonly unanswered?: string;
  readonly figures: LoadFigures | undefined;
  readonly listLines: string | undefined;
}

/**
 * Sends `srvr`, `mntr` and `conf` concurrently. Where the server does not allow the last two, asks its admin server, then a client
 * session. No `4lw.commands.whitelist` forbids `srvr` (`FourLetterCommands`, 3.4.10 to 3.9). Never rejects.
 */
export async function observeService(
  address: string,
  clientPort: number,
  options: ObserveOptions,
): Promise<ServiceObservation> {
  const limits = { ...options, timeoutMs: options.timeoutMs ?? 2000 };
  const send = (word: FourLetterWord, further = {}): Promise<FourLetterAnswer> =>
    sendFourLetterWord(address, clientPort, word, { ...limits, ...further });
  const { refusals = new Map<FourLetterWord, FourLetterAnswer>() } = options;
  const sendUnlessRefused = (word: 'mntr' | 'conf', further = {}): Promise<FourLetterAnswer> => {
    const refusal = refusals.get(word);
    return refusal === undefined ? send(word, further) : Promise.resolve(refusal);
  };
  const access = await loadAccess(options.access).catch(() => null);
  // Files that can't be read are those for TLS, or credentials.
  const isSecured = access?.tls !== null;
  // A follower that leaves its leader closes all connections, even unanswered ones. So an empty answer gets a second try.
  const pendingSrvr = send('srvr').then((answer) =>
    answer.kind === 'answered' && answer.text === '' ? send('srvr') : answer,
  );
  // A server that has just started needs seconds for a handshake. The others wait for the first, and continue its session.
  const first = isSecured ? await pendingSrvr : null;
  const isSilent = first !== null && first.kind !== 'answered';
  const [srvr, isTls, mntr, conf] = await Promise.all([
    pendingSrvr,
    access?.tls === null &&
      speaksTlsInstead(pendingSrvr, access.connector, address, clientPort, limits.timeoutMs / 2),
    isSilent ? first : sendUnlessRefused('mntr', { keeps: isMonitorLine }),
    isSilent ? first : sendUnlessRefused('conf'),
  ]);
  const words = {
    server: read(srvr, parseServerAnswer),
    monitor: read(mntr, parseMonitorAnswer),
    configuration: read(conf, (text) => parseConfigurationAnswer(text, options.nameServer)),
    figures: parseLoadFigures(textOf(mntr)),
    listLines: textOf(conf)
      .match(/^(?:server|group)\.\d+=.*$/gm)
      ?.join('\n'),
  };
  if (words.monitor?.kind === 'not-allowed') refusals.set('mntr', mntr);
  if (words.configuration?.kind === 'not-allowed') refusals.set('conf', conf);
  // The server restarts, and then reads `4lw.commands.whitelist` again.
  if (portStates[srvr.kind] === 'refused') refusals.clear();
  const answers = await withOtherSources(words, { address, port: clientPort }, limits);
  const { server } = answers;
  const monitor = parsedValue(answers.monitor);
  const configuration = parsedValue(answers.configuration);
  const { mode = null, zxid = null, version = null, outstanding = null } = parsedValue(server) ?? {};
  return {
    address,
    port: isTls ? 'open' : portStates[srvr.kind],
    speaksTls: isTls,
    isStatusUnknown:
      isTls ||
      srvr.kind === 'insecure' ||
      srvr.kind === 'no-path' ||
      (srvr.kind === 'answered' && isStatusUnknown(srvr.text, server)),
    mode,
    zxid,
    // The upper 32 bits.
    epoch: zxid === null ? null : Number(BigInt(zxid) >> 32n),
    version,
    serverId: configuration?.serverId ?? null,
    ensemble: configuration?.ensemble ?? null,
    listVersion: configuration?.listVersion ?? null,
    ...(configuration?.settings && { settings: configuration.settings }),
    syncedFollowers: monitor?.syncedFollowers ?? null,
    followers: monitor?.followers ?? null,
    leaderUptimeMs: monitor?.leaderUptimeMs ?? null,
    digestMismatches: monitor?.digestMismatches ?? null,
    dataBytes: monitor?.dataBytes ?? null,
    outstanding,
    nodeCount: parsedValue(server)?.nodeCount ?? null,
    connections: parsedValue(server)?.connections ?? null,
    ...(mode !== null && { load: parseLoad(textOf(srvr), answers.figures) }),
    ...(answers.listLines !== undefined && { listLines: answers.listLines }),
    isMonitored: answers.monitor?.kind !== 'not-allowed',
    ...(answers.unanswered !== undefined && { unanswered: answers.unanswered }),
    ...unansweredOf(version, mntr, conf),
    evidence: isTls
      ? `the client port speaks TLS: ${tlsRemedy}`
      : describeAnswers(clientPort, srvr, server, monitor, mntr),
  };
}

/** Before 3.6, `mntr` has no digests, and can take long because it adds up all data. */
function unansweredOf(
  version: string | null,
  mntr: FourLetterAnswer,
  conf: FourLetterAnswer,
): Pick<ServiceObservation, 'unanswered'> {
  if (version === null) return {};
  const needed = Object.entries(/^3\.[45]\./.test(version) ? { conf } : { mntr, conf });
  const [word] = needed.find(([, { kind }]) => kind === 'silent' || kind === 'no-path') ?? [];
  return word === undefined ? {} : { unanswered: `its client port has not answered ${word}` };
}

const portStates = {
  answered: 'open',
  insecure: 'open',
  refused: 'refused',
  'unconfirmed-refusal': 'refused',
  silent: 'silent',
  'no-path': 'silent',
} as const satisfies Record<FourLetterAnswer['kind'], ServiceObservation['port']>;

/** Replaces the answers that `4lw.commands.whitelist` forbids. 3.4 has no other source. */
async function withOtherSources(
  words: Answers,
  { address, port }: { readonly address: string; readonly port: number },
  { signal: stop, access, findSettings, nameServer, withoutSession }: ObserveOptions,
): Promise<Answers> {
  const version = parsedValue(words.server)?.version ?? '3.4.';
  const isComplete = [words.monitor, words.configuration].every((answer) => answer?.kind !== 'not-allowed');
  if (isComplete || version.startsWith('3.4.')) return words;
  const settings = (await findSettings?.()) ?? new Map<string, string>();
  const place = adminPlaceIn(settings);
  const { connector, tls } = await loadAccess(access);
  const admin =
    place === null
      ? null
      : await withLimit({ stop }, ({ signal }) =>
          // The first handshake of a server took more than a second on a busy machine.
          queryAdminServer(address, place, {
            timeoutMs: place.isSecure ? 3000 : 1000,
            signal,
            nameServer,
            connector,
            tls,
          }),
        );
  const monitor = allowed(words.monitor) ?? admin?.monitor ?? words.monitor;
  const configuration = allowed(words.configuration) ?? admin?.configuration ?? words.configuration;
  const lacksDigests =
    monitor?.kind === 'not-allowed' && admin?.isMonitorLost === true && !version.startsWith('3.5.');
  const known = {
    ...words,
    monitor,
    configuration,
    figures: admin?.figures ?? words.figures,
    listLines: words.listLines ?? admin?.listLines,
    ...(lacksDigests && { unanswered: 'its admin server has not answered monitor' }),
  };
  if (allowed(words.configuration) !== null || (parsedValue(configuration)?.ensemble ?? null) !== null)
    return known;
  if (withoutSession === true) return known;
  // `QuorumPeer.start` loads the list of an old snapshot. Only learners, and servers with `reconfigEnabled=true`, replace it by their own.
  const mode = parsedValue(words.server)?.mode;
  const isLearner = mode === 'follower' || mode === 'observer';
  if (!isLearner && settings.get('reconfigEnabled')?.toLowerCase() !== 'true') return known;
  const value = await withLimit({ limitMs: 1000, stop }, ({ signal }) =>
    readLoadedList({ address, port, access, signal }, nameServer),
  );
  if (value === null) return known;
  return { ...known, configuration: { kind: 'parsed', value: { ...parsedValue(configuration), ...value } } };
}

function allowed<T>(answer: Parsed<T> | null): Parsed<T> | null {
  return answer?.kind === 'not-allowed' ? null : answer;
}

/** For a client port that speaks TLS. */
export const tlsRemedy =
  'name the authority of its certificate in security.authorityFile of the cluster file';

function read<T>(answer: FourLetterAnswer, parse: (text: string) => Parsed<T>): Parsed<T> | null {
  return answer.kind === 'answered' ? parse(answer.text) : null;
}

function textOf(answer: FourLetterAnswer): string {
  return answer.kind === 'answered' ? answer.text : '';
}

function isStatusUnknown(text: string, server: Parsed<ServerAnswer> | null): boolean {
  return text === '' || server?.kind === 'not-allowed' || server?.kind === 'unreadable';
}

function parsedValue<T>(parsed: Parsed<T> | null): T | null {
  return parsed?.kind === 'parsed' ? parsed.value : null;
}

function describeAnswers(
  port: number,
  srvr: FourLetterAnswer,
  server: Parsed<ServerAnswer> | null,
  monitor: MonitorAnswer | null,
  mntr: FourLetterAnswer,
): string {
  if (srvr.kind === 'refused') return `port ${port} refuses connections`;
  if (srvr.kind === 'unconfirmed-refusal')
    return `port ${port} refuses connections, and ${srvr.whyUnconfirmed}`;
  if (srvr.kind === 'no-path') return `port ${port} can't be asked: ${srvr.reason}`;
  if (srvr.kind === 'silent') return `port ${port} is silent: ${srvr.reason}`;
  if (srvr.kind === 'insecure') return srvr.reason;
  if (srvr.text === '') return 'port open, closed without an answer';
  if (server === null || server.kind === 'not-serving') return 'port open, not serving';
  if (server.kind !== 'parsed')
    return `unreadable answer: ${server.kind === 'unreadable' ? server.reason : 'srvr is not allowed'}`;
  const { mode, zxid, version } = server.value;
  const synced = monitor?.syncedFollowers ?? null;
  const followers = synced === null ? '' : `, ${synced} synced followers`;
  const state = monitor?.peerState ?? null;
  const unread = mntr.kind === 'silent' || mntr.kind === 'no-path' ? `, mntr unknown: ${mntr.reason}` : '';
  return `${mode ?? 'no leader'}${followers}, zxid ${zxid}, version ${version}${state === null ? '' : `, ${state}`}${unread}`;
}
