// The panel of the agents: a square for each.

import type { JSX } from 'preact';
import type { AgentsProgress } from '../../src/engine/contract/task-data-dcos.js';
import { Blocks } from '../../src/output/html/blocks.js';
import { taskProgressText } from '../../src/output/live/task-progress-text.js';
import { list, paragraph } from '../../src/output/text/document.js';

/** With more agents, a square stands for several. */
const MAX_CELLS = 400;

/** The panel. */
export function AgentsPanel({
  grid,
  children,
}: {
  readonly grid: AgentsProgress;
  /** While the agents are being updated, the panel stands beside the ensemble, with the latest events. */
  readonly children?: JSX.Element;
}): JSX.Element {
  const { total, atWork, faults } = grid;
  const each = Math.max(1, Math.ceil(total / MAX_CELLS));
  const cells = Math.ceil(total / each);
  const done = Math.floor(grid.done / each);
  const work = Math.ceil(atWork.length / each);
  const failed = Math.min(Math.ceil(faults.length / each), cells);
  const kind = (index: number): string =>
    index < done ? 'done' : index < done + work ? 'work' : index >= cells - failed ? 'failed' : 'ahead';
  const progress = `${taskProgressText(grid, 0)}.`;
  return (
    <section class={`panel ${children ? 'now' : 'wide'}`} aria-labelledby="agents-title">
      <h2 id="agents-title">Agents</h2>
      <div class="cells" aria-hidden="true">
        {Array.from({ length: cells }, (_, index) => (
          <span key={index} class={`cell ${kind(index)}`} />
        ))}
      </div>
      <Blocks
        blocks={[
          paragraph(each === 1 ? progress : `${progress} A square stands for ${each} agents.`),
          list(faults.map(({ agent, seen }) => `${agent}: ${seen}`)),
        ]}
      />
      {children}
    </section>
  );
}
