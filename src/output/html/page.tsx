// An HTML file that needs nothing else: no script, no request, no form.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { ComponentChildren, JSX } from 'preact';
import { type Document, plainText, type Section, table } from '../text/document.js';
import { Blocks } from './blocks.js';
import { Badge, type BadgeProps } from './parts.js';
import { renderHtml } from './render.js';

interface FileParts {
  readonly document: Document;
  /** The title on the page, below the badge. */
  readonly title: string;
  readonly badge: BadgeProps;
  readonly about: string;
  /** Comes before the blocks of the document, and stands beside them on a wide screen. */
  readonly first?: JSX.Element;
  readonly pictures: Readonly<Partial<Record<NonNullable<Section['picture']>, JSX.Element | null>>>;
  /** What people sign on paper. */
  readonly signed: string;
  readonly foot: ComponentChildren;
}

const style = ['theme.css', 'parts.css', 'charts.css', 'ensemble.css', 'document.css']
  .map((name) => readFileSync(new URL(name, import.meta.url), 'utf8'))
  .join('');
const styleHash = createHash('sha256').update(style).digest('base64');
const policy = `default-src 'none'; style-src 'sha256-${styleHash}'; base-uri 'none'; form-action 'none'`;

/** The whole file, ending in a line break. */
export function pageHtml(parts: FileParts): string {
  return `<!doctype html>\n${renderHtml(<PageElement {...parts} />)}\n`;
}

function PageElement({
  document,
  title,
  badge,
  about,
  first,
  pictures,
  signed,
  foot,
}: FileParts): JSX.Element {
  const { sections = [] } = document;
  return (
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta http-equiv="Content-Security-Policy" content={policy} />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="referrer" content="no-referrer" />
        <title>{plainText(document.title ?? title)}</title>
        <style dangerouslySetInnerHTML={{ __html: style }} />
      </head>
      <body>
        <header>
          <p class="soft">
            <Badge {...badge} /> {about}
          </p>
          <h1>{title}</h1>
        </header>
        <main>
          <div class="lead">
            {first}
            <div>
              <Blocks blocks={document.blocks} />
            </div>
          </div>
          {sections
            .filter((part) => part.isReference !== true)
            .map((part, index) => (
              <SectionElement key={index} section={part} picture={part.picture && pictures[part.picture]} />
            ))}
          <section class="paper">
            <h2>{signed}</h2>
            <Blocks blocks={[signatures]} />
          </section>
          {sections
            .filter((part) => part.isReference === true)
            .map((part, index) => (
              <ReferenceElement key={index} section={part} />
            ))}
        </main>
        <footer>{foot}</footer>
      </body>
    </html>
  );
}

/** Only on paper. */
const signatures = table(
  ['role', 'name', 'date and signature'],
  ['Operator', 'Owner of the cluster', 'Change board'].map((role) => [role, '', '']),
);

function SectionElement({
  section: { title, blocks, picture: shown },
  picture,
}: {
  readonly section: Section;
  readonly picture: JSX.Element | null | undefined;
}): JSX.Element {
  const isBeside = shown === 'ensemble';
  return (
    <section>
      <h2>{plainText(title)}</h2>
      <div class={isBeside ? 'beside' : undefined}>
        {!isBeside && picture}
        <Blocks blocks={blocks} />
        {isBeside && picture}
      </div>
    </section>
  );
}

function ReferenceElement({ section: { title, blocks } }: { readonly section: Section }): JSX.Element {
  return (
    <details class="reference">
      <summary>
        <h2>{plainText(title)}</h2>
      </summary>
      <Blocks blocks={blocks} />
    </details>
  );
}
