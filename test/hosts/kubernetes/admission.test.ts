// Quotas and policies that are newer than the pods, on a real cluster.
// @module-tag sweep

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import * as z from 'zod';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { expectStatus, installRelease, labOfFile, soon } from '../../support/kubernetes-release.js';

describe.skipIf(whyNoKubernetes() !== null)('the return of a pod is proved before its stop', () => {
  const lab = labOfFile();
  const install = async (namespace: string) => {
    const zk = await installRelease(lab(), namespace, 'rebuild');
    onTestFinished(async () => {
      await zk.remove();
    });
    await zk.write('/before', 20);
    return {
      ...zk,
      recover: ['recover', '--from-disk', 'zk-0', '--confirm', (await zk.status()).cluster],
      says: async (status: number, ...args: string[]) => expectStatus(await zk.run(...args), status),
      quota: async (hard: string) => {
        await zk.kubectl('delete', 'quota', '--all');
        await zk.kubectl('create', 'quota', 'q', `--hard=${hard}`);
        await expect.poll(() => zk.kubectl('get', 'quota', '-o', 'yaml'), soon).toContain('used:');
      },
      /** The Role loses the rules that have this word. */
      revoke: async (word: string) => {
        const text = await zk.kubectl('get', 'role', 'rebuild', '-o', 'jsonpath={.rules}');
        const all = z.array(z.unknown()).parse(JSON.parse(text));
        const rules = all.filter((rule) => !JSON.stringify(rule).includes(word));
        await zk.kubectl('patch', 'role', 'rebuild', '-p', JSON.stringify({ rules }));
      },
    };
  };

  test('quotas, also with the Roles of 0.3.0', async () => {
    const zk = await install('quotas');
    const uids = await zk.uids();
    await zk.quota('limits.memory=10Gi');
    expect(await zk.says(5, 'apply', '--restart', '--new-pods', '--yes')).toContain(
      'must specify limits.memory',
    );
    await zk.quota('count/pods=4');
    expect(await zk.says(5, ...zk.recover)).toContain('count/pods=6');

    await zk.revoke('resourcequotas');
    expect(await zk.says(4, ...zk.recover)).toMatch(/not proved.*raise its count\/pods by 2/);
    expect(await zk.uids()).toEqual(uids);
    await zk.quota('count/pods=6');
    await zk.says(0, 'resume', '--yes');
    expect(await zk.count('/before')).toEqual([20, 20, 20]);

    await zk.revoke('patch');
    expect(await zk.says(0, 'plan', '--restart', '--new-pods')).toContain('not proved');
    await zk.expectAsInstalled();
  });

  test('a policy demands a label, and the quota has room for only the members', async () => {
    const zk = await install('policy');
    const [apiVersion, metadata] = ['admissionregistration.k8s.io/v1', { name: 'labels' }];
    const matchConstraints = {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'policy' } },
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    };
    const validations = [{ expression: 'has(object.metadata.labels) && has(object.metadata.labels.app)' }];
    const items = [
      { apiVersion, metadata, kind: 'ValidatingAdmissionPolicy', spec: { matchConstraints, validations } },
      {
        apiVersion,
        metadata,
        kind: 'ValidatingAdmissionPolicyBinding',
        spec: { policyName: 'labels', validationActions: ['Deny'] },
      },
    ];
    await lab().admin(
      ['kubectl', 'create', '-f', '-'],
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    );
    await zk.quota('pods=3');
    const rebuild = ['apply', '--rebuild', await zk.follower(), '--yes'];
    expect(await zk.says(5, ...rebuild)).toMatch(/would be refused.*denied request.*kubernetes\.secondPod/);

    appendFileSync(
      join(zk.home, '../succession.yaml'),
      '  secondPod: { labels: { app: repair }, resources: { requests: { cpu: 0.1 } } }\n',
    );
    expect(await zk.says(0, ...rebuild)).not.toContain('not proved');
    expect(await zk.count('/before')).toEqual([20, 20, 20]);
    await zk.expectAsInstalled();
  });
});
