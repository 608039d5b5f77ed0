import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  jsonOf,
  missing,
  publishedSchema,
  releases,
  samplePath,
  sampleText,
  scratchFolder,
  succession,
  valuesOf,
} from './samples.js';

test.each(releases.filter((release) => existsSync(samplePath(release, 'backup.tar.gz'))))(
  'the archive of %s is whole, and `verify` reports what that release has reported',
  async (release) => {
    const { status, out, err } = await succession(
      scratchFolder(),
      'verify',
      samplePath(release, 'backup.tar.gz'),
      '-o',
      'json',
    );
    expect(status, err).toBe(0);
    expect(publishedSchema('backup-verification').parse(jsonOf(out))).toMatchObject({ verdict: 'whole' });
    const now = jsonOf(out.replaceAll(`${samplePath(release)}/`, ''));
    expect(missing(valuesOf(jsonOf(sampleText(release, 'backup-verification.json'))), valuesOf(now))).toEqual(
      [],
    );
  },
);
