// Lets a million equal values take the memory of one. Pure.

/** The result returns the first value that it has got with the same JSON. */
export function firstEqual<Value>(): (value: Value) => Value {
  const known = new Map<string, Value>();
  return (value) => {
    const key = JSON.stringify(value);
    const first = known.get(key) ?? value;
    known.set(key, first);
    return first;
  };
}
