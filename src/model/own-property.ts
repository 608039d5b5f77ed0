/**
 * The value of a key from a host or a file. Such a key can name a property that all objects have, such as
 * `constructor`.
 */
export function ownProperty<Value>(values: Readonly<Record<string, Value>>, key: string): Value | undefined {
  return Object.hasOwn(values, key) ? values[key] : undefined;
}
