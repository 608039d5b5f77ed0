// The result of a search for hard-coded addresses as a document.

import { countWords } from '../../model/wording.js';
import type { AddressAudit } from '../../platforms/contract/address-audit.js';
import { findingList } from '../plan/findings.js';
import { type Document, list, paragraph, section } from '../text/document.js';

/** Whether nothing would break, and everything was searched. */
export function isClean({ findings }: AddressAudit): boolean {
  return findings.every((finding) => finding.severity === 'info');
}

export function auditDocument(audit: AddressAudit): Document {
  return {
    title: `Hard-coded addresses in ${audit.cluster}`,
    blocks: [paragraph(summary(audit))],
    sections: [
      ...section(
        'Findings',
        findingList(audit.findings, ({ subject }) => subject),
      ),
      ...section('Searched places', list(audit.searched)),
    ],
  };
}

function summary({ addresses, findings }: AddressAudit): string {
  const unread = findings.filter((finding) => finding.rule === 'not-searched').length;
  const broken = findings.filter((finding) => finding.severity === 'warning').length - unread;
  const found = broken === 0 ? 'Nothing breaks' : `${countWords(broken, 'place')} would break`;
  return `${found} when ${addresses.join(', ')} ${addresses.length === 1 ? 'goes' : 'go'} away.${
    unread === 0 ? '' : ` ${countWords(unread, 'place')} could not be searched.`
  }`;
}
