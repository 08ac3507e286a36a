// @ts-check
// Finds a candidate among long lists. Only the field holds what was typed, so it is neither stored nor sent.

import { t } from "../ui/i18n.mjs";
import { html } from "../ui/page.mjs";

/** @import { Asked, ShownList } from "./list-forms.mjs" */

/** @param {Asked} asked */
const fieldId = ({ number }) => `search-${number}`;

const { compare } = new Intl.Collator("en", { sensitivity: "base" });

/** Writes a text in capitals, where "ß" is "SS" and the dotless "ı" is "I". @param {string} text */
const capitals = (text) => text.toUpperCase().normalize();

/** @type {Record<string, string>} */
const DIGRAPHS = { Ä: "AE", Ö: "OE", Ü: "UE", Æ: "AE", Ø: "OE", Œ: "OE", Å: "AA" };

/** Spells capitals out as on a plain keyboard, where "MÜLLER" is "MUELLER". @param {string} text */
const spelledOut = (text) => text.replace(/[À-Œ]/g, (letter) => DIGRAPHS[letter] ?? letter);

/** Tells whether the text has the word, whatever its case and accents. @param {string} text @param {string} word */
function contains(text, word) {
  for (let end = word.length; end <= text.length; end++)
    if (compare(text.slice(end - word.length, end), word) === 0) return true;
  return false;
}

/** Returns the words that the voter is looking for. @param {Asked} asked */
export function searchWords(asked) {
  const field = /** @type {HTMLInputElement | null} */ (document.getElementById(fieldId(asked)));
  return capitals(field?.value ?? "").match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}

/**
 * Returns the list's people whose name, together with the list's, has all the words in any order.
 * @param {Asked} asked @param {ShownList} list @param {string[]} words
 */
export function matchesOn({ question }, { name, people }, words) {
  return people.filter((person) => {
    const text = capitals(`${question.options[person]} ${name}`);
    return words.every((word) => contains(text, word) || spelledOut(text).includes(spelledOut(word)));
  });
}

/** @param {Asked} asked @param {number | undefined} matchCount How many people match, once something is typed. */
export function searchField(asked, matchCount) {
  const id = fieldId(asked);
  /** Keeps Enter from sending the ballot on. @param {KeyboardEvent} event */
  const onKey = (event) => {
    if (event.key === "Enter") event.preventDefault();
  };
  return html`<div class="field">
    <label for=${id}>${t("vote.search")}</label>
    <input class="input" id=${id} type="search" autocomplete="off" spellcheck="false"
      @input=${() => asked.onChange(asked.marks)} @keydown=${onKey} />
    <p class="hint" role="status">${matchCount === undefined ? "" : t("vote.search.found", { number: matchCount })}</p>
  </div>`;
}
