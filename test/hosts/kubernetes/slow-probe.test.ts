// The readiness probe passes long after the server listens, and the chart's disruption budget allows one missing pod.
// @module-tag sweep

import { describe, expect, test } from 'vitest';
import { onChartRequests, whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { expectStatus, installRelease, labOfFile } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();

describe.skipIf(lacking !== null)(
  `with a slow readiness probe${lacking === null ? '' : ` (${lacking})`}`,
  () => {
    const lab = labOfFile();

    test('one pod grows to three', async () => {
      const zk = await installRelease(lab(), 'grow', 'restart', { replicas: 1, readinessDelay: 45 });
      const { cluster } = await zk.status();
      await zk.write('/before', 20, ['zk-0']);

      const run = zk.begin('apply', '--replicas', '3', '--yes', '--confirm', cluster);
      onChartRequests(run.child, (size) => void zk.helm({ ...size, updateStrategy: 'OnDelete' }));

      expectStatus(await run.end, 0);
      expect(await zk.count('/before')).toEqual([20, 20, 20]);
    });
  },
);
