// What the operator should know about the connections of this process. A module without imports, because each command loads it.

/** A port that this machine could not connect to, and that a tunnel has reached. */
export interface TunnelNotice {
  readonly host: string;
  readonly port: number;
}

let listener: ((notice: TunnelNotice) => void) | null = null;

/** `next` is called once, for the first tunnel from now on. */
export function onFirstTunnel(next: (notice: TunnelNotice) => void): void {
  listener = next;
}

/** Tells the listener, unless it has heard of a tunnel before. */
export function announceTunnel(notice: TunnelNotice): void {
  const tell = listener;
  listener = null;
  tell?.(notice);
}
