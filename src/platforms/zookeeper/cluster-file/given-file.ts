// Cluster files that need not be complete: read them, and write their members.

import { isScalar } from 'yaml';
import { type Address, type Ensemble, idOf } from '../../../model/ensemble.js';
import { type Checked, refuse } from '../../../model/fault.js';
import { parseClusterDocument, replaceMembers } from '../../../cluster-file/cluster-document.js';
import { type ServerPlace, serverPlace } from '../../../cluster-file/cluster-identity.js';
import { readYaml } from '../../../cluster-file/yaml-text.js';
import { type GivenCluster, givenSchema, hostPlaces, parseClusterFile } from './cluster-file.js';

/** Parses the text of a cluster file. Faults have `file:line`. */
export function parseGivenFile(text: string, fileName: string): Checked<GivenCluster> {
  const example = '`succession init HOST` writes a file for a running ensemble.';
  return parseClusterDocument(text, fileName, givenSchema, hostPlaces(undefined), example);
}

/** Whether the file says everything, so that no member must be asked. */
export function saysEverything({
  idPolicy,
  transport,
  commands,
  zookeeper,
  ensemble,
  hosts,
  paths,
}: GivenCluster): boolean {
  return (
    idPolicy !== undefined &&
    transport !== undefined &&
    commands !== undefined &&
    zookeeper.version !== undefined &&
    paths.configuration !== undefined &&
    paths.dataDirectory !== undefined &&
    ensemble.every(({ id }) => id !== undefined) &&
    hosts.length > 0 &&
    hosts.every(({ directory }) => directory !== undefined)
  );
}

/** Whether the file names these members. Without ids, it need not name all of them. */
export function namesMembers(given: GivenCluster, ensemble: Ensemble): boolean {
  const hasIds = given.ensemble.some(({ id }) => id !== undefined);
  return (
    (!hasIds || given.ensemble.length === ensemble.length) &&
    given.ensemble.every(({ id, address }) => {
      const real = idOf(ensemble, address);
      return real !== undefined && (id === undefined || id === real);
    })
  );
}

/** Where the server with this address is, as far as the file tells it. */
export function placeIn(
  { transport = 'ssh', ssh, hosts, zookeeper }: GivenCluster,
  address: Address,
): ServerPlace {
  const host = hosts.find((candidate) => candidate.address === address);
  return serverPlace(
    { transport, ssh },
    address,
    host?.clientPort ?? zookeeper.clientPort ?? null,
    host?.standIn,
  );
}

/** The text with `ensemble` as its members, with ids if it has ids now. Every other byte stays. */
export function withEnsemble(text: string, ensemble: Ensemble, fileName: string): Checked<string> {
  const given = parseGivenFile(text, fileName);
  if (!given.ok) return given;
  const hasIds = given.value.ensemble.every(({ id }) => id !== undefined);
  const items = (login: string): readonly string[] =>
    ensemble.map(({ id, address }) => {
      const name = JSON.stringify(`${login}${address}`);
      return hasIds ? `{ id: ${id}, address: ${name} }` : name;
    });
  const value = hasIds ? ensemble : ensemble.map(({ address }) => ({ address }));
  const edited = replaceMembers(text, fileName, { key: 'ensemble', items, value }, parseGivenFile);
  if (!edited.ok || !saysEverything(given.value)) return edited;
  const complete = parseClusterFile(edited.value, fileName);
  return complete.ok ? edited : complete;
}

/** The text with this value of `zookeeper.version`. Every other byte stays. */
export function withZookeeperVersion(text: string, version: string, fileName: string): Checked<string> {
  const yaml = readYaml(text);
  const node = yaml.kind === 'read' ? yaml.document.getIn(['zookeeper', 'version'], true) : null;
  const [start = 0, end = 0] = (isScalar(node) && node.range) || [];
  const edited = `${text.slice(0, start)}"${version}"${text.slice(end)}`;
  const after = parseGivenFile(edited, fileName);
  if (after.ok && after.value.zookeeper.version === version) return { ok: true, value: edited };
  return refuse({
    rule: 'cluster-file-edit',
    place: fileName,
    message: "The new version can't be written into the cluster file.",
    remedy: `Set zookeeper.version to ${version} by hand.`,
  });
}
