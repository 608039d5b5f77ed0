// Which proxy the environment names for a URL.
//
// The variables on a bastion are written for curl, so most rules are those of curl. Three differ, and scripts rely on them:
// `HTTP_PROXY` counts in upper case too, a proxy without a port has that of its scheme and not 1080, and a SOCKS proxy in
// `all_proxy` is ignored. The packages for this choice take `proxy:3128` for a TLS proxy, and know no address blocks in `no_proxy`.

import { BlockList, isIP } from 'node:net';

export type ProxyChoice =
  | { readonly kind: 'direct' }
  /** `url` can have a login: show only its origin. */
  | { readonly kind: 'proxy'; readonly url: URL }
  | { readonly kind: 'unusable'; readonly variable: string };

/** The proxy for `target`. A variable in lower case wins over the one in upper case. */
export function proxyFor(target: URL, environment: NodeJS.ProcessEnv): ProxyChoice {
  const valueOf = (name: string): string => environment[name] || environment[name.toUpperCase()] || '';
  const variable = target.protocol === 'https:' ? 'https_proxy' : 'http_proxy';
  const text = valueOf(variable) || valueOf('all_proxy');
  const exceptions =
    valueOf('no_proxy')
      .toLowerCase()
      .match(/[^\s,]+/g) ?? [];
  if (text === '' || exceptions.some((entry) => names(entry, target))) return { kind: 'direct' };
  const url = text.includes('://') ? text : `http://${text}`;
  if (/^https?:/i.test(url) && URL.canParse(url)) return { kind: 'proxy', url: new URL(url) };
  return valueOf(variable) === '' ? { kind: 'direct' } : { kind: 'unusable', variable };
}

/** An entry is `*`, a domain with its subdomains, an address, or a block such as `10.0.0.0/8`. */
function names(entry: string, { hostname, host: withPort }: URL): boolean {
  if (entry === '*' || entry === withPort) return true;
  const host = hostname.replaceAll(/^\[|[\].]$/g, '');
  const version = isIP(host);
  if (version === 0) return `.${host}`.endsWith(`.${entry.replaceAll(/^\*?\.|\.$/g, '')}`);
  const [family, allBits] = version === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
  const [, base = '', bits = allBits] = /^\[?([^/\]]*)\]?(?:\/(\d+))?$/.exec(entry) ?? [];
  if (isIP(base) !== version || Number(bits) > allBits) return false;
  const block = new BlockList();
  block.addSubnet(base, Number(bits), family);
  return block.check(host, family);
}
