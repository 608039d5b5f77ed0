// Every parser of external text takes linear time, and returns a value or a documented failure.

import { describe, expect, test } from 'vitest';
import {
  parseAddressList,
  parseEnsemble,
  parseReplacement,
} from '../../../../src/model/address-sets/address-list.js';
import { parseBlock } from '../../../../src/model/address-sets/address-block.js';
import { hostLines } from '../../../../src/servers/host/shell-libraries.js';
import { agentHostIn, masterListIn } from '../../../../src/platforms/dcos/tasks/agents/agent-host.js';
import { addressesNamedIn } from '../../../../src/platforms/dcos/tasks/audit/audit-findings.js';
import { parseDcosClusterFile } from '../../../../src/platforms/dcos/cluster-file.js';
import { readConfig } from '../../../../src/platforms/dcos/tasks/configuration/config-yaml.js';
import { editableList } from '../../../../src/platforms/dcos/tasks/configuration/master-list.js';
import {
  otherBuild,
  readGeneratorEnd,
  versionIn,
} from '../../../../src/platforms/dcos/tasks/configuration/generator.js';
import { userConfigIn } from '../../../../src/platforms/dcos/tasks/configuration/master-configuration.js';
import { parseClusterFile } from '../../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { parseServersSpec } from '../../../../src/clients/exhibitor.js';
import {
  parseConfigurationAnswer,
  parseMonitorAnswer,
  parseServerAnswer,
} from '../../../../src/clients/zookeeper/four-letter-answers.js';
import { WireFormatError } from '../../../../src/clients/zookeeper/jute.js';
import { decodeEntry } from '../../../../src/clients/write-probe/ledger.js';
import { parseConfiguration } from '../../../../src/clients/zookeeper/reconfigure.js';
import { etcdView } from '../../../../src/platforms/dcos/tasks/databases/etcd-reading.js';
import { explainSshFailure, lastLines } from '../../../../src/remote/ssh-outcome.js';
import { readJournalText } from '../../../../src/engine/journal/read-journal.js';

/** Each piece is repeated after each prefix. */
const pieces = [
  ' ',
  '\t',
  '\n',
  '\r',
  ' \r',
  '0',
  'a',
  '.',
  ':',
  '- ',
  '[',
  '{',
  '"',
  '\\',
  'a:',
  '1.',
  'server.1=',
  ' \n',
  '/',
  '=',
];
const beginnings = ['', 'server.1=', 'a: ', 'Zookeeper version: 3.8.0\nMode: '];

/** A linear parser needs milliseconds for this number of characters, a quadratic one needs seconds. */
const characters = 40_000;
const maxCpuMs = 1500;
/** The YAML library is linear but slow, above all when every character is an error. */
const yamlCharacters = 2000;
const yamlParsers = ['parseDcosClusterFile', 'parseClusterFile', 'readConfig', 'userConfigIn'];

const wanted = { version: '1.9.10', variant: 'open' } as const;
const parsers: Readonly<Record<string, (text: string) => unknown>> = {
  parseAddressList: (text) => parseAddressList(text, 'ip-or-host-name', 'list'),
  parseEnsemble: (text) => parseEnsemble(text, 'ip-or-host-name', 'list'),
  parseReplacement: (text) => parseReplacement(text, 'ip-or-host-name', 'place'),
  parseBlock: (text) => parseBlock(text, 'place'),
  masterListIn,
  agentHostIn: (text) => agentHostIn('10.0.0.1', hostLines(text), 'dcos-check-runner'),
  addressesNamedIn: (text) => addressesNamedIn(text, ['10.0.0.1']),
  parseDcosClusterFile: (text) => parseDcosClusterFile(text, 'file'),
  parseClusterFile: (text) => parseClusterFile(text, 'file'),
  hostLines,
  readConfig: (text) => {
    const config = readConfig(text, 'file');
    return config.ok ? editableList(config.value) : config;
  },
  otherBuild: (text) => otherBuild(text, wanted),
  versionIn,
  readGeneratorEnd: (text) => readGeneratorEnd({ status: 1, stdout: text, stderr: text }),
  userConfigIn,
  parseServersSpec,
  parseServerAnswer,
  parseMonitorAnswer,
  parseConfigurationAnswer,
  parseConfiguration: (text) => {
    try {
      return parseConfiguration(text);
    } catch (error) {
      if (error instanceof WireFormatError) return error;
      throw error;
    }
  },
  decodeEntry,
  explainSshFailure: (text) => explainSshFailure('host', {}, text),
  lastLines,
  readJournalText,
};

describe('hostile text', () => {
  test.each(Object.entries(parsers))('%s', (name, parse) => {
    const faults: string[] = [];
    const size = yamlParsers.includes(name) ? yamlCharacters : characters;
    for (const beginning of beginnings) {
      for (const piece of pieces) {
        const body = piece.repeat(size / piece.length);
        for (const text of [`${beginning}${body}`, `${beginning}${body}x`]) {
          const before = process.cpuUsage();
          try {
            parse(text);
          } catch (error) {
            faults.push(`${JSON.stringify([beginning, piece])}: ${String(error).slice(0, 100)}`);
          }
          const { user, system } = process.cpuUsage(before);
          const cpuMs = (user + system) / 1000;
          if (cpuMs > maxCpuMs) faults.push(`${JSON.stringify([beginning, piece])}: ${Math.round(cpuMs)} ms`);
        }
      }
    }
    expect(faults).toEqual([]);
  });

  test.each(['[', '{', '- ', '\n['])('YAML of 20,000 levels by %j does not end the process', (piece) => {
    const text = piece.repeat(20_000);
    expect(parseClusterFile(text, 'file')).toMatchObject({ ok: false });
    expect(readConfig(text, 'file')).toMatchObject({ ok: false });
    expect(userConfigIn(text)).toBeNull();
  });

  test('YAML with 20,000 aliases or keys, and a long answer of etcd, take linear time', () => {
    const texts: readonly (() => unknown)[] = [
      () => parseClusterFile(`a: &a [1]\nb: [${'*a,'.repeat(20_000)}]`, 'file'),
      () => parseClusterFile(Array.from({ length: 20_000 }, (_, index) => `k${index}: 1\n`).join(''), 'file'),
      () => etcdView('a', 0, `cmd \`member list -w json\`, ${'stdout: `{}'.repeat(20_000)}`),
      () => parseEnsemble(`1:${' '.repeat(60_000)}x\u2028y`, 'ip-or-host-name', 'list'),
    ];
    for (const read of texts) {
      const before = process.cpuUsage();
      read();
      expect(process.cpuUsage(before).user / 1000).toBeLessThan(maxCpuMs);
    }
  });
});
