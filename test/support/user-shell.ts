// Programs as a user's shell runs them: without the variables and the PATH that `npm test` has added.

import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

const added =
  /^(?:npm_(?!config_)|npm_config_(?:local_prefix|global_prefix|prefix|engine_strict|save_exact|allow_)|INIT_CWD)/;

/** The environment of a user whose state and cache are in `folder`. */
export function userEnvironment(folder: string): NodeJS.ProcessEnv {
  // npm finds the packages that the set-up has downloaded, but npx leaves nothing in the user's cache.
  const cache = execFileSync('npm', ['config', 'get', 'cache'], { encoding: 'utf8' }).trim();
  mkdirSync(join(cache, '_cacache'), { recursive: true });
  mkdirSync(join(folder, 'cache'));
  symlinkSync(join(cache, '_cacache'), join(folder, 'cache/_cacache'));
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !added.test(name))),
    PATH: process.env['PATH']?.replaceAll(/[^:]*node_modules[^:]*:/g, ''),
    SUCCESSION_HOME: join(folder, 'home'),
    XDG_STATE_HOME: join(folder, 'state'),
    npm_config_cache: join(folder, 'cache'),
    npm_config_prefer_offline: 'true',
    npm_config_audit: 'false',
  };
}
