/** The items without `false`: `compact([isDown && 'it is down'])`. */
export function compact<Item>(items: readonly (Item | false)[]): readonly Item[] {
  return items.flatMap((item) => (item === false ? [] : [item]));
}
