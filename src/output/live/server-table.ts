// The servers of a stage as a table, on the terminal and on the dashboard.

import type { EnsemblePicture, PictureServer } from '../dashboard/ensemble-picture.js';
import { type Block, type Inline, span, table } from '../text/document.js';

export function serverTable({ servers }: EnsemblePicture): Block {
  return table(
    ['id', 'address', 'role', 'epoch', 'server list', 'in this stage'],
    servers.map((server) => [
      server.id,
      server.address,
      roleCell(server),
      server.epoch ?? '-',
      server.list ?? '-',
      serverChangeWords(server),
    ]),
  );
}

function roleCell({ role, missing, change }: PictureServer): Inline {
  if (missing) return span('bad', 'missing');
  if (role === 'leader') return span('strong', role);
  if (role !== 'silent') return role;
  return change === 'outgoing' ? 'stopped' : 'not serving';
}

function serverChangeWords({ change, idBefore, busy }: PictureServer): string {
  return [
    change === 'stays' ? '' : change,
    idBefore === null ? '' : `id was ${idBefore}`,
    busy ? 'step under way' : '',
  ]
    .filter((part) => part !== '')
    .join(', ');
}
