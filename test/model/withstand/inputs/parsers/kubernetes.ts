// Answers of kubectl, and the cluster file of a StatefulSet.

import { stringify } from 'yaml';
import { fullQuotaIn } from '../../../../../src/platforms/kubernetes/actions/quota.js';
import { explainKubectl, parseApiAnswer } from '../../../../../src/platforms/kubernetes/api/kubectl.js';
import { apiRouteOf, parseKubeconfig } from '../../../../../src/platforms/kubernetes/api/kubeconfig.js';
import { parsePluginLogin } from '../../../../../src/platforms/kubernetes/api/login-plugin.js';
import { podSchema, statefulSetSchema } from '../../../../../src/platforms/kubernetes/api/objects.js';
import { whyForwardEnded } from '../../../../../src/platforms/kubernetes/api/port-forward.js';
import { parseSetFile } from '../../../../../src/platforms/kubernetes/cluster-file.js';
import { podsOf } from '../../../../../src/platforms/kubernetes/discover/find-set.js';
import { setObstacles } from '../../../../../src/platforms/kubernetes/observe/set-obstacles.js';
import { podState } from '../../../../../src/platforms/kubernetes/observe/pod-state.js';
import { podObject, setObject, viewOf } from '../../../../support/kubernetes-objects.js';
import { linesOf, type Parser, reporting } from '../parser.js';
import { keptPodProblems } from '../../../../../src/platforms/kubernetes/examine/kept-pods.js';
import { setHosts } from '../../../../../src/platforms/kubernetes/observe/set-hosts.js';

const view = viewOf();
const kubernetes = { context: 'test', namespace: 'default', statefulSet: 'zk', dnsSeconds: 30 };
const file = { schema: 'succession.cluster/1', name: 'zk', platform: 'kubernetes', kubernetes } as const;
const cluster = {
  ...file,
  found: { uid: 'set', container: 'zookeeper', pods: podsOf(view, []), servers: null },
};

const ports = { clientPort: 2181, quorumPort: 2888, electionPort: 3888 };
const paths = { configuration: '/c', dataDirectory: '/d', dataLogDirectory: '/d', workingDirectory: '/' };
const servers = { ...ports, ...paths, version: '3.9.3', settings: {}, cacheSeconds: 30 };
const withServers = { ...cluster, found: { ...cluster.found, servers } };

export const kubernetesParsers: readonly Parser[] = [
  {
    name: 'a StatefulSet',
    files: ['platforms/kubernetes/api/kubectl'],
    seeds: [JSON.stringify(setObject({}, 'r2'))],
    parse: (text) => {
      const answer = parseApiAnswer(text, statefulSetSchema);
      if (answer.kind === 'failed') return answer;
      const changed = { ...view, set: answer.value };
      return [setObstacles(cluster, changed), podsOf(changed, [])];
    },
  },
  {
    name: 'a pod',
    files: [],
    seeds: [JSON.stringify(podObject('zk-0'))],
    parse: (text) => {
      const answer = parseApiAnswer(text, podSchema);
      return answer.kind === 'failed'
        ? answer
        : podState({ ...view, pods: new Map([['zk-0', answer.value]]) }, 'zk-0', 'zookeeper');
    },
  },
  {
    name: 'errors of kubectl',
    files: [],
    seeds: [
      'Error from server (NotFound): pods "zk-1" not found\n',
      'exceeded quota: q, requested: cpu=500m, used: cpu=2, limited: cpu=2',
      'E1230 03:50:41.1 error forwarding port 2181: connection refused\n',
    ],
    parse: (text) => [explainKubectl(text), whyForwardEnded(text), fullQuotaIn(text)?.name],
  },
  {
    name: 'a kubeconfig, and the answer of its login plugin',
    files: ['platforms/kubernetes/api/kubeconfig', 'platforms/kubernetes/api/login-plugin'],
    seeds: [
      '{"clusters":[{"name":"a","cluster":{"server":"https://api.test/k8s/c-1"}}],"users":[{"name":"a","user":{}}]}',
      '{"status":{"token":"abc","expirationTimestamp":"2026-12-30T03:38:07Z"}}',
    ],
    parse: (text) => [apiRouteOf(parseKubeconfig(text)), parsePluginLogin(text, 0)],
  },
  {
    name: 'the processes of a container',
    files: ['platforms/kubernetes/observe/new-pod-need'],
    seeds: [linesOf('mayKill=yes', 'keeper=supervisord')],
    parse: (text) => keptPodProblems({ ...setHosts(withServers), ...reporting(text) }, view, 'zk-0'),
  },
  {
    name: 'cluster file of Kubernetes',
    files: ['platforms/kubernetes/cluster-file'],
    seeds: [stringify(file)],
    parse: (text) => parseSetFile(text, 'succession.yaml'),
  },
];
