// Each job on each style of image, with real Docker, Docker Compose and Podman.
// @module-tag sweep

import { test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { runJobs } from '../../support/existing-ensembles/container-jobs.js';
import { images } from '../../support/existing-ensembles/images.js';

const ofAll = ['restart', 'rebuild', 'rebuild a stopped member', 'upgrade', 'recover'] as const;
const writtenOnce = ['grow', ...ofAll, 'recover stopped members', 'replace'] as const;
const writtenAgain = ['refuse other files', ...ofAll] as const;

test.skipIf(whyNoHosts() !== null).for([
  ['official', 'Compose with published ports', [...writtenOnce, 'find a volume without a name']],
  ['bitnami', 'Compose', writtenOnce],
  ['confluent', 'Compose', [...writtenAgain, 'recover stopped members', 'refuse a wrong start']],
  ['official', 'unit', [...writtenAgain, 'refuse a wrong file of variables']],
  ['bitnami', 'Podman', writtenOnce],
] as const)('%s style, %s', ([style, by, jobs], { annotate }) =>
  runJobs({ image: images[style], by }, jobs, annotate),
);

test.skipIf(whyNoHosts() !== null)('a command of the operator creates a wrong container', ({ annotate }) =>
  runJobs(
    { image: images.official, by: 'Compose with published ports' },
    ['stop what the command has started', 'start no empty volume'],
    annotate,
  ),
);
