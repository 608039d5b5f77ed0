/** A map that keeps at least the `size` newest entries, and at most twice as many. */
export class RecentMap<Key, Value> {
  #newer = new Map<Key, Value>();
  #older = new Map<Key, Value>();
  readonly #size: number;

  constructor(size: number) {
    this.#size = size;
  }

  set(key: Key, value: Value): void {
    if (this.#newer.size >= this.#size) [this.#older, this.#newer] = [this.#newer, new Map<Key, Value>()];
    this.#newer.set(key, value);
  }

  /** Removes the entry, and returns its value. */
  take(key: Key): Value | undefined {
    const value = this.#newer.get(key) ?? this.#older.get(key);
    if (value === undefined) return undefined;
    this.#newer.delete(key);
    this.#older.delete(key);
    return value;
  }
}
