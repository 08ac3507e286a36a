// @ts-check
// A text that was being edited while somebody was erased from it must not bring the name back.

/** What replaces a name, in each language. */
const MARK =
  /(\[(?:erased|gelöscht|effacé|borrado|cancellato|gewist|usunięto|apagado|silindi|видалено|已删除|محذوف)\])/;
/** No space ends a name in the other scripts. */
const LETTER = String.raw`[\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{sc=Arabic}\d]`;

/**
 * The edit without the erased names, as if it had been typed over the `saved` value. Null if that value differs in any
 * other way, so that a person must decide.
 * @param {import("../parts/autosave.mjs").Edit} edit @param {unknown} saved
 */
export function afterErasure({ value, base }, saved) {
  const names = erasedNames(textOf(base), textOf(saved));
  const fits = JSON.stringify(redacted(base, names)) === JSON.stringify(saved);
  return names.length && fits ? { value: redacted(value, names), base: saved } : null;
}

/** @param {unknown} value A text, or rows of texts. */
const textOf = (value) => (Array.isArray(value) ? value.flatMap(Object.values).join("\0") : String(value));

/** What stood in the place of each mark, the longest first. @param {string} before @param {string} after */
function erasedNames(before, after) {
  const pieces = after.split(MARK);
  const names = [];
  let start = pieces[0].length;
  for (let place = 1; place < pieces.length; place += 2) {
    const following = pieces[place + 1];
    const isLast = place + 2 === pieces.length;
    const end = isLast ? before.length - following.length : before.indexOf(following, start + 1);
    if (end <= start) return [];
    names.push({ name: before.slice(start, end), mark: pieces[place] });
    start = end + following.length;
  }
  return names.sort((first, second) => second.name.length - first.name.length);
}

/** @param {unknown} value @param {{name: string, mark: string}[]} names */
function redacted(value, names) {
  /** @param {string} text */
  const replaced = (text) => names.reduce((left, { name, mark }) => left.replace(asWord(name), `$1${mark}`), text);
  return JSON.parse(JSON.stringify(value), (_, item) => (typeof item === "string" ? replaced(item) : item));
}

/** @param {string} name */
const asWord = (name) =>
  new RegExp(`(^|(?!${LETTER})[^])${name.replace(/[.*+?^${}()|[\]\\]/g, "\\$&")}(?!${LETTER})`, "gu");
