// Small edits of parsed JSON. A value of an unexpected shape stays as it is, so that today's schema reports
// it with its place.

export type JsonObject = Readonly<Record<string, unknown>>;
export type Edit = (value: unknown) => unknown;

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Renames keys of an object, then edits values by their new keys. */
export function object(
  renamed: Readonly<Record<string, string>>,
  edits: Readonly<Record<string, Edit>> = {},
): Edit {
  const [names, changes] = [new Map(Object.entries(renamed)), new Map(Object.entries(edits))];
  return (value) => {
    if (!isObject(value)) return value;
    const entries = Object.entries(value).map(([former, field]) => {
      const key = names.get(former) ?? former;
      const edit = changes.get(key);
      return [key, edit === undefined ? field : edit(field)];
    });
    return Object.fromEntries(entries) as unknown;
  };
}

/** Edits each item of an array. */
export function each(edit: Edit): Edit {
  return (value) => (Array.isArray(value) ? value.map(edit) : value);
}

/** Replaces one word. */
export function word(former: string, present: string): Edit {
  return (value) => (value === former ? present : value);
}

/** Empty for any other value: `String` throws for an object with a key `toString`. */
export function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
