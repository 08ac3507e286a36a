// @ts-check
// Finds the member whom somebody names: by number, by address, by name, or as a list shows them.

const LABELS = ["number", "email", "name", "number name", "name email", "number email", "number name email"];

/** Without case, accents, order, and the marks that stand between the parts of a label. @param {string} text */
function wordsOf(text) {
  const plain = text.normalize("NFKD").replace(/[\u0300-\u036f]/g, "");
  return (plain.toUpperCase().match(/[^\s·,;<>()]+/g) ?? []).sort().join(" ");
}

/**
 * All whom the text names. A number or an address comes before a name. A part of a name is not enough.
 * @template {{number?: string | null, name?: string | null, email?: string | null}} Member
 * @param {Member[]} members @param {string} text @returns {Member[]}
 */
export function called(members, text) {
  const wanted = wordsOf(text);
  for (const fields of wanted ? LABELS.map((label) => label.split(" ")) : []) {
    const found = members.filter(
      (member) => wordsOf(fields.map((field) => member[/** @type {keyof Member} */ (field)]).join(" ")) === wanted,
    );
    if (found.length) return found;
  }
  return [];
}
