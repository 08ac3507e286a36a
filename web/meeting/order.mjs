// @ts-check
// The order in which pages list a meeting's business. The nodes put votes that were held before those that need none.

/**
 * By the numbers of the invitation, as in the minutes. An amendment stands with its motion, and anything else from the
 * floor stays behind the item after which it came up.
 * @template {{id: string, number?: number | null, amends?: string | null}} Item
 * @param {Item[]} items As the nodes list them.
 */
export function inNumberedOrder(items) {
  const numbers = new Map(items.map(({ id, number }) => [id, number]));
  const lastNumbered = items.findLastIndex(({ number }) => number);
  let place = 0;
  const placed = items.map((item, at) => {
    place = item.number ?? numbers.get(item.amends ?? "") ?? (at > lastNumbered ? Number.MAX_SAFE_INTEGER : place);
    return { item, place };
  });
  return placed.sort((first, second) => first.place - second.place).map(({ item }) => item);
}
