import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/** The links `[name]: path 'title'` of a page by their names, and whether the file has a test with that title. */
export async function linkedTests(page: string): Promise<ReadonlyMap<string, boolean>> {
  const links = (await readFile(page, 'utf8')).matchAll(/^\[(.+)\]: (\S+\.test\.ts)\s+(['"])(.+)\3$/gm);
  const tests = new Map<string, boolean>();
  for (const [, name = '', path = '', , title = ''] of links) {
    const text = await readFile(join(dirname(page), path), 'utf8');
    tests.set(name, text.includes(`'${title}',`) || text.includes(`"${title}",`));
  }
  return tests;
}
