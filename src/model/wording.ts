// Values as text.

/** `a`, `a and b`, `a, b and c`. */
export function formatList(items: readonly string[]): string {
  const last = items.at(-1) ?? 'none';
  return items.length < 2 ? last : `${items.slice(0, -1).join(', ')} and ${last}`;
}

/** `a, b and 3 more`. */
export function firstOf(names: readonly string[], most: number = 10): string {
  const named = names.slice(0, most).join(', ');
  return names.length > most ? `${named} and ${names.length - most} more` : named;
}

/** A first word such as `zk1`, `zoo.cfg` or `maxClientCnxns` is a name, and keeps its spelling. */
export function capital(text: string): string {
  if (/^\S*(?:\d|[a-z][A-Z]|\w[./_]\w)/.test(text)) return text;
  return text.slice(0, 1).toUpperCase() + text.slice(1);
}

/** The sentence as a part of a longer text. */
export function withoutFullStop(text: string): string {
  return text.replace(/\.$/, '');
}

/** `1 host`, `2 hosts`. */
export function countWords(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** `64 MB`, `1.5 GB`, in the units of 1024 that Java and `df -h` use. */
export function bytesWords(bytes: number): string {
  const megabytes = bytes / 1024 ** 2;
  if (bytes > 0 && megabytes < 0.5) return `${Math.ceil(bytes / 1024)} kB`;
  return megabytes < 1024 ? `${Math.round(megabytes)} MB` : `${Number((megabytes / 1024).toFixed(1))} GB`;
}

/** Whole and half seconds: `1.5 s`. */
export function secondsWords(ms: number): string {
  return `${Number((ms / 1000).toFixed(1))} s`;
}

/** `2026-11-23 06:31:44 UTC`. */
export function moment(iso: string): string {
  return `${iso.slice(0, 10)} ${clock(iso)} UTC`;
}

/** `06:31:44`. */
export function clock(iso: string): string {
  return iso.slice(11, 19);
}

/** `06:31:44`, from ms since the epoch. */
export function clockTime(ms: number): string {
  // oxlint-disable-next-line no-restricted-globals -- converts only, reads no clock
  return clock(new Date(ms).toISOString());
}
