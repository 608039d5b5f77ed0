import { type LedgerFigures, windowFigures } from '../../src/clients/write-probe/ledger-figures.js';
import { readLedger } from '../../src/clients/write-probe/ledger.js';

/** Measures one window of a ledger. Throws when the file can't be read. */
export async function measureLedger(
  file: string,
  window: { readonly fromMs: number; readonly toMs: number },
): Promise<LedgerFigures> {
  const figures = windowFigures(window);
  for await (const entry of readLedger(file)) figures.add(entry);
  return figures.read();
}
