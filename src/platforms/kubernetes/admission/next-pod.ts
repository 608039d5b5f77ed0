// The pod that the StatefulSet will create. Source: `newStatefulSetPod` in stateful_set_utils.go of Kubernetes.

import * as z from 'zod';
import type { Address } from '../../../model/ensemble.js';
import { type ApiAnswer, apiPath, type ApiReach, askApi } from '../api/kubectl.js';
import type { StatefulSet } from '../api/objects.js';
import { ordinalOf } from '../api/read-set.js';

/** With all fields, because admission can judge each. */
const wholeSetSchema = z.object({
  spec: z.object({
    serviceName: z.string().optional(),
    template: z.object({
      metadata: z.looseObject({ labels: z.record(z.string(), z.string()).optional() }).optional(),
      spec: z.looseObject({ volumes: z.array(z.looseObject({ name: z.string() })).default([]) }),
    }),
  }),
});

/** Returns the function that gives the next pod with a name. Read-only. */
export async function readNextPods(
  api: ApiReach,
  { metadata: { name, uid }, spec, status }: StatefulSet,
): Promise<ApiAnswer<(address: Address) => object>> {
  const answer = await askApi(
    api,
    'get',
    apiPath(api.place, `statefulsets/${name}`, 'apis/apps/v1'),
    wholeSetSchema,
  );
  if (answer.kind === 'failed') return answer;
  const { template, serviceName } = answer.value.spec;
  const claims = spec.volumeClaimTemplates.map(({ metadata }) => metadata.name);
  const podFor = (address: Address): object => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: address,
      generateName: `${name}-`,
      annotations: template.metadata?.['annotations'],
      labels: {
        ...template.metadata?.labels,
        'statefulset.kubernetes.io/pod-name': address,
        'apps.kubernetes.io/pod-index': String(ordinalOf(address)),
        'controller-revision-hash': status.updateRevision,
      },
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name, uid, controller: true }],
    },
    spec: {
      ...template.spec,
      hostname: address,
      subdomain: serviceName,
      volumes: [
        ...claims.map((claim) => ({
          name: claim,
          persistentVolumeClaim: { claimName: `${claim}-${address}` },
        })),
        ...template.spec.volumes.filter((volume) => !claims.includes(volume.name)),
      ],
    },
  });
  return { kind: 'answered', value: podFor };
}
